package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.choice.AdaptiveChoicePostProcessor;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.loadbalancer.CallableInstances;
import io.gossipdiscovery.spring.internal.loadbalancer.GatewayAttempts;
import io.gossipdiscovery.spring.internal.loadbalancer.Resender;
import io.gossipdiscovery.spring.internal.monitoring.CallRecorder;
import io.gossipdiscovery.spring.internal.monitoring.CalledServices;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

import java.util.Objects;

/**
 * Adds discovery clients to the context that Spring Cloud LoadBalancer creates for each called
 * service. They return only the instances that the load balancer may choose.
 */
@Configuration(proxyBeanMethods = false)
public final class GossipLoadBalancerClientConfiguration {

    @Bean
    static AdaptiveChoicePostProcessor adaptiveChoice(
            Environment environment, ConfigurableListableBeanFactory beans) {
        return new AdaptiveChoicePostProcessor(
                Objects.requireNonNull(LoadBalancerClientFactory.getName(environment)), beans);
    }

    @Bean
    @Primary
    @ConditionalOnBean(ReactiveDiscoveryClient.class)
    ReactiveDiscoveryClient callableReactiveDiscoveryClient(
            ApplicationContext context, CallableInstances callable) {
        return callable.wrap(parentOf(context).getBean(ReactiveDiscoveryClient.class));
    }

    @Bean
    @Primary
    @ConditionalOnBean(DiscoveryClient.class)
    DiscoveryClient callableDiscoveryClient(
            ApplicationContext context, CallableInstances callable) {
        return callable.wrap(parentOf(context).getBean(DiscoveryClient.class));
    }

    @Bean
    @ConditionalOnBean(Resender.class)
    GatewayAttempts gatewayAttempts(
            Environment environment, LoadBalancerClientFactory loadBalancers) {
        return new GatewayAttempts(
                Objects.requireNonNull(LoadBalancerClientFactory.getName(environment)),
                loadBalancers);
    }

    @Bean
    @ConditionalOnBean(CalledServices.class)
    CallRecorder callRecorder(Environment environment, CalledServices called, CallTargets targets) {
        return new CallRecorder(
                Objects.requireNonNull(LoadBalancerClientFactory.getName(environment)),
                called,
                targets);
    }

    /**
     * Provides a cache that stores nothing. Without any cache bean, Spring Cloud LoadBalancer logs
     * a warning for each service.
     */
    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    LoadBalancerCacheManager noCache() {
        return new NoCache();
    }

    /** Registers a gauge for the number of callable instances of the load-balanced service. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MeterConfiguration {
        @Bean
        @ConditionalOnBean({GossipMeters.class, MeterRegistry.class, DiscoveryClient.class})
        Gauge callableInstancesGauge(
                GossipMeters meters,
                MeterRegistry registry,
                DiscoveryClient client,
                Environment environment) {
            String service = LoadBalancerClientFactory.getName(environment);
            return meters.bindCalledService(registry, service, client);
        }
    }

    private static ApplicationContext parentOf(ApplicationContext context) {
        return Objects.requireNonNull(
                context.getParent(), "the load balancer's context has a parent");
    }

    private static final class NoCache extends NoOpCacheManager
            implements LoadBalancerCacheManager {}
}
