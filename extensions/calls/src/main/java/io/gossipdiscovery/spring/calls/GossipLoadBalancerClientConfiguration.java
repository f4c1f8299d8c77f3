package io.gossipdiscovery.spring.calls;

import io.gossipdiscovery.spring.calls.internal.loadbalancer.BalancedService;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.BalancerMeters;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.FallbackCheck;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancer;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.SupplierChains;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.internal.loadbalancer.OnServiceNameCondition;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Adds this module's load balancer to the child context that Spring Cloud LoadBalancer creates for each called
 * service.
 *
 * @since 0.1.0
 */
@Configuration(proxyBeanMethods = false)
@Conditional(OnServiceNameCondition.class)
public final class GossipLoadBalancerClientConfiguration {

    @Bean("gossip.serviceBalancer")
    ServiceBalancer gossipServiceBalancer(
            Environment environment,
            ServiceBalancers balancers,
            GossipDiscoveryProperties properties,
            NodeLifecycle node) {
        return balancers.newBalancer(
                Objects.requireNonNull(LoadBalancerClientFactory.getName(environment)),
                properties.loadBalancer(),
                node);
    }

    @Bean("gossip.balancedService")
    CalledService gossipBalancedService(
            NodeLifecycle node,
            ServiceBalancer balancer,
            FallbackCheck fallbackCheck,
            ConfigurableApplicationContext context) {
        return new BalancedService(node, balancer, new SupplierChains(balancer, context), fallbackCheck).called();
    }

    /** Registers the meters of the load-balanced service. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MeterConfiguration {
        @Bean("gossip.serviceBalancerMeters")
        @ConditionalOnBean({GossipMeters.class, MeterRegistry.class})
        InitializingBean gossipServiceBalancerMeters(
                GossipMeters ofNode, BalancerMeters meters, MeterRegistry registry, ServiceBalancer balancer) {
            return () -> ofNode.tagsOf(balancer.service()).ifPresent(tags -> meters.bind(balancer, tags, registry));
        }

        @Bean("gossip.callableInstancesMeter")
        @ConditionalOnBean({GossipMeters.class, MeterRegistry.class, DiscoveryClient.class})
        InitializingBean gossipCallableInstancesMeter(
                GossipMeters meters, MeterRegistry registry, DiscoveryClient client, ServiceBalancer balancer) {
            return () -> meters.bindCallable(balancer.service(), client, balancer::countCallable, registry);
        }
    }
}
