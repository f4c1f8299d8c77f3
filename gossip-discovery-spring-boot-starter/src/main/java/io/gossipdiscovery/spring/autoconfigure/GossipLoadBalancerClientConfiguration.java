package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.loadbalancer.BalancerNodeAdapter;
import io.gossipdiscovery.spring.internal.loadbalancer.CallReporter;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.FallbackCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.InstanceLookup;
import io.gossipdiscovery.spring.internal.loadbalancer.LoadBalancerDefaults;
import io.gossipdiscovery.spring.internal.loadbalancer.LoadBalancerPostProcessor;
import io.gossipdiscovery.spring.internal.monitoring.CallRecorder;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

/**
 * Configures the child context that Spring Cloud LoadBalancer creates for each called service. Its
 * beans look up the instances, choose one for each call, and record the outcomes.
 *
 * @since 0.1.0
 */
@Configuration(proxyBeanMethods = false)
public final class GossipLoadBalancerClientConfiguration {

    @Bean("gossip.loadBalancerPostProcessor")
    static LoadBalancerPostProcessor gossipLoadBalancerPostProcessor(
            Environment environment, ConfigurableListableBeanFactory beans) {
        return new LoadBalancerPostProcessor(serviceOf(environment), beans);
    }

    @Bean("gossip.serviceCaller")
    ServiceBalancer gossipServiceBalancer(
            Environment environment,
            ApplicationRouting routing,
            GossipDiscoveryProperties properties,
            NodeLifecycle node) {
        return routing.newBalancer(serviceOf(environment), properties.loadBalancer(), node);
    }

    @Bean("gossip.instanceLookup")
    InstanceLookup gossipInstanceLookup(
            NodeLifecycle node,
            ApplicationRouting routing,
            ServiceBalancer balancer,
            ObjectProvider<RegistryMerger> merger,
            ApplicationContext context) {
        return new InstanceLookup(
                node,
                routing.client(),
                balancer,
                merger.getIfAvailable(),
                LoadBalancerDefaults.replacedCacheTime(parentOf(context).getEnvironment()));
    }

    @Bean("gossip.callableReactiveDiscoveryClient")
    @Primary
    @ConditionalOnBean(ReactiveDiscoveryClient.class)
    ReactiveDiscoveryClient callableReactiveDiscoveryClient(ApplicationContext context, InstanceLookup lookup) {
        return lookup.wrap(parentOf(context).getBean(ReactiveDiscoveryClient.class));
    }

    @Bean("gossip.callableDiscoveryClient")
    @Primary
    @ConditionalOnBean(DiscoveryClient.class)
    DiscoveryClient callableDiscoveryClient(ApplicationContext context, InstanceLookup lookup) {
        return lookup.wrap(parentOf(context).getBean(DiscoveryClient.class));
    }

    @Bean("gossip.callReporter")
    CallReporter gossipCallReporter(
            NodeLifecycle node, ServiceBalancer balancer, ConnectionCheck check, FallbackCheck fallbackCheck) {
        return new CallReporter(balancer, new BalancerNodeAdapter(node, balancer, check), fallbackCheck);
    }

    @Bean("gossip.callRecorder")
    @ConditionalOnBean(MissingServiceTracker.class)
    CallRecorder callRecorder(ServiceBalancer balancer, MissingServiceTracker called) {
        return new CallRecorder(balancer, called);
    }

    /** Replaces Spring's cache, which would return stopped instances. */
    @Bean("gossip.supplierCache")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    LoadBalancerCacheManager supplierCache(InstanceLookup lookup) {
        return lookup.cache;
    }

    /** Registers the meters of the load-balanced service. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MeterConfiguration {
        @Bean("gossip.calledServiceMeters")
        @ConditionalOnBean({GossipMeters.class, MeterRegistry.class, DiscoveryClient.class})
        MeterBinder calledServiceMeters(
                GossipMeters meters, MeterRegistry registry, DiscoveryClient client, ServiceBalancer balancer) {
            // Spring Boot applies only the binders of the application's own context.
            MeterBinder binder = meters.ofCalledService(balancer, client);
            binder.bindTo(registry);
            return binder;
        }
    }

    private static String serviceOf(Environment environment) {
        return Objects.requireNonNull(LoadBalancerClientFactory.getName(environment));
    }

    private static ApplicationContext parentOf(ApplicationContext context) {
        return Objects.requireNonNull(context.getParent(), "the load balancer's context has a parent");
    }
}
