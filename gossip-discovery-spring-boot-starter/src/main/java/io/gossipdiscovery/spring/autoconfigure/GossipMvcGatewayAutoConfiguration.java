package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.loadbalancer.CallOutcomes;
import io.gossipdiscovery.spring.internal.loadbalancer.Resender;
import io.gossipdiscovery.spring.internal.loadbalancer.ResendingMvcGateway;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Lets Spring Cloud Gateway on WebMVC send a safe request to another instance if it cannot connect.
 * Does nothing if the application has its own {@link ProxyExchange}.
 */
@AutoConfiguration(
        after = GossipLoadBalancerAutoConfiguration.class,
        afterName =
                "org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration")
@ConditionalOnClass(ProxyExchange.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(value = Resender.class, name = "restClientProxyExchange")
public final class GossipMvcGatewayAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    @Primary
    ResendingMvcGateway resendingMvcGateway(
            @Qualifier("restClientProxyExchange") ProxyExchange sender, CallOutcomes outcomes) {
        return new ResendingMvcGateway(sender, outcomes);
    }
}
