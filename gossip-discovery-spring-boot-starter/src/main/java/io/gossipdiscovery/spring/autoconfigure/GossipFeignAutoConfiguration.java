package io.gossipdiscovery.spring.autoconfigure;

import feign.Capability;
import io.gossipdiscovery.spring.internal.loadbalancer.CallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientRetry;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.FeignCallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingFeignCapability;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingLoadBalancerClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Lets Feign clients retry on another instance if they cannot connect, and writes the headers for
 * other sites and for lanes.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = GossipLoadBalancerAutoConfiguration.class)
@ConditionalOnClass(Capability.class)
@ConditionalOnBean(ConnectionCheck.class)
public final class GossipFeignAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LoadBalancerFeignRequestTransformer.class)
    static class Header {
        @Bean("gossip.feignHeaders")
        @ConditionalOnMissingBean
        FeignCallHeaders gossipFeignHeaders(CallHeaders headers) {
            return new FeignCallHeaders(headers);
        }
    }

    /**
     * Backs off if the application chooses instances with a {@code LoadBalancerClient} of its own.
     */
    @Bean("gossip.retryingFeignCapability")
    @ConditionalOnBean(RetryingLoadBalancerClient.class)
    @ConditionalOnMissingBean
    RetryingFeignCapability retryingFeignCapability(ClientRetry clientRetry) {
        return new RetryingFeignCapability(clientRetry);
    }
}
