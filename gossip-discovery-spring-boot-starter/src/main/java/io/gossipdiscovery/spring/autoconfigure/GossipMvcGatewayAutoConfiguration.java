package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.loadbalancer.FailoverHeader;
import io.gossipdiscovery.spring.internal.loadbalancer.ServiceBalancers;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/**
 * Marks the calls that Spring Cloud Gateway on WebMVC sends to another site.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = GossipLoadBalancerAutoConfiguration.class,
        afterName = "org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration")
@ConditionalOnClass(name = "org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange")
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(ServiceBalancers.class)
public final class GossipMvcGatewayAutoConfiguration {
    @Bean("gossip.mvcGatewayFailoverHeader")
    @ConditionalOnMissingBean
    FailoverHeader.ForMvcGateway gossipMvcGatewayFailoverHeader() {
        return new FailoverHeader.ForMvcGateway();
    }
}
