package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.loadbalancer.Resender;
import io.gossipdiscovery.spring.loadbalancer.ResendingMvcGateway;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.function.support.RouterFunctionMapping;

/** Lets Spring Cloud Gateway on WebMVC retry on another instance if it cannot connect. */
@AutoConfiguration(after = GossipLoadBalancerAutoConfiguration.class)
@ConditionalOnClass(
        name = "org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration")
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(Resender.class)
public final class GossipMvcGatewayAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    ResendingMvcGateway resendingMvcGateway(RouterFunctionMapping routes, Resender resender) {
        return new ResendingMvcGateway(routes, resender);
    }
}
