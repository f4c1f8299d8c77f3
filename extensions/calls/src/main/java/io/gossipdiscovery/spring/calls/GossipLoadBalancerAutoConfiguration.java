package io.gossipdiscovery.spring.calls;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.BalancerMeters;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.FallbackCheck;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * Configures this module's load balancer, which avoids instances whose recent calls failed or were slow. It applies
 * only if {@code gossip.discovery.load-balancer.enabled} is true.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = {GossipDiscoveryAutoConfiguration.class, LoadBalancerAutoConfiguration.class})
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({GossipNode.class, LoadBalancerClientFactory.class})
@ConditionalOnGossipDiscoveryEnabled
@Conditional(OnLoadBalancerCondition.class)
@LoadBalancerClients(defaultConfiguration = GossipLoadBalancerClientConfiguration.class)
public final class GossipLoadBalancerAutoConfiguration {

    @Bean("gossip.serviceBalancers")
    @ConditionalOnMissingBean
    ServiceBalancers gossipServiceBalancers(ApplicationRouting routing) {
        return new ServiceBalancers(routing);
    }

    @Bean("gossip.fallbackCheck")
    @ConditionalOnMissingBean
    FallbackCheck gossipFallbackCheck(NodeLifecycle node, ObjectProvider<DiscoveryClient> clients) {
        return new FallbackCheck(node, clients, FallbackCheck.PAUSE);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Meters {

        @Bean("gossip.balancerMeters")
        @ConditionalOnMissingBean
        BalancerMeters gossipBalancerMeters() {
            return new BalancerMeters();
        }
    }
}
