package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.loadbalancer.FailoverHeader;
import io.gossipdiscovery.spring.internal.loadbalancer.ServiceBalancers;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.context.annotation.Bean;

/**
 * Marks the calls that Feign clients send to another site.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = GossipLoadBalancerAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerFeignRequestTransformer.class)
@ConditionalOnBean(ServiceBalancers.class)
public final class GossipFeignAutoConfiguration {
    @Bean("gossip.feignFailoverHeader")
    @ConditionalOnMissingBean
    FailoverHeader.ForFeign gossipFeignFailoverHeader() {
        return new FailoverHeader.ForFeign();
    }
}
