package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.loadbalancer.CallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.MvcGatewayCallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingLoadBalancerClient;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingMvcGateway;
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
 * Lets Spring Cloud Gateway on WebMVC retry a safe request, such as a GET, on another instance if
 * it cannot connect. It also writes the headers for other sites and for lanes.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = GossipLoadBalancerAutoConfiguration.class,
        afterName = "org.springframework.cloud.gateway.server.mvc.GatewayServerMvcAutoConfiguration")
@ConditionalOnClass(name = "org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange")
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(ConnectionCheck.class)
public final class GossipMvcGatewayAutoConfiguration {
    @Bean("gossip.mvcGatewayHeaders")
    @ConditionalOnMissingBean
    MvcGatewayCallHeaders gossipMvcGatewayHeaders(CallHeaders headers) {
        return new MvcGatewayCallHeaders(headers);
    }

    /**
     * Adds connection retries to the gateway's default {@link ProxyExchange}. Backs off if the
     * application defines its own, or its own {@code LoadBalancerClient}.
     */
    @Bean("gossip.retryingMvcGateway")
    @ConditionalOnBean(value = RetryingLoadBalancerClient.class, name = "restClientProxyExchange")
    @ConditionalOnMissingBean
    @Primary
    RetryingMvcGateway retryingMvcGateway(
            @Qualifier("restClientProxyExchange") ProxyExchange sender, CallHeaders headers) {
        return new RetryingMvcGateway(sender, headers);
    }
}
