package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.FallbackDiscoveryClient;
import io.gossipdiscovery.spring.internal.node.SwitchedOffNode;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.internal.serviceregistry.OwnInstance;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * Sends load-balanced calls to the fallback address if {@code gossip.discovery.enabled} is false.
 * No node runs then, and Spring Cloud's own load balancer makes the calls. The beans that
 * applications inject still exist, so that every application can be switched off.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        // Runs later, so that Spring Cloud sees no registry. It then omits the endpoint
        // serviceregistry, which would accept a status that has no effect.
        after = ServiceRegistryAutoConfiguration.class,
        before = {CommonsClientAutoConfiguration.class, ReactiveCommonsClientAutoConfiguration.class})
@ConditionalOnDiscoveryEnabled
@Conditional(OnOnlyFallbackCondition.class)
public final class GossipFallbackAutoConfiguration {

    @Bean("gossip.fallbackDiscoveryClient")
    @Fallback
    @ConditionalOnMissingBean
    FallbackDiscoveryClient gossipFallbackDiscoveryClient(Environment environment) {
        String template = environment.getProperty(FallbackTemplate.PROPERTY);
        FallbackDiscoveryClient client = new FallbackDiscoveryClient(template);
        LoggerFactory.getLogger(FallbackDiscoveryClient.class)
                .warn(
                        "Gossip is switched off (gossip.discovery.enabled), so load-balanced calls go to {}. Instance filters and statuses such as OUT_OF_SERVICE no longer apply.",
                        template);
        return client;
    }

    @Bean("gossip.switchedOffNode")
    @ConditionalOnMissingBean(GossipNode.class)
    SwitchedOffNode gossipSwitchedOffNode(Environment environment) {
        return new SwitchedOffNode(Binder.get(environment)
                .bind("gossip.discovery.cluster", String.class)
                .orElse("default")
                .strip());
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    GossipRegistration gossipRegistration(ApplicationContext context, GossipServiceRegistry registry) {
        GossipRegistration registration = OwnInstance.withoutNode(context);
        registry.register(registration); // so that the application can still set its status
        return registration;
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean
    GossipServiceRegistry gossipServiceRegistry(GossipNode node) {
        return new GossipServiceRegistry(node);
    }

    /** Spring Cloud's {@code auto-registration.fail-fast} requires a bean of this type. */
    @Bean("gossip.switchedOffAutoRegistration")
    @Fallback
    @ConditionalOnMissingBean
    AutoServiceRegistration gossipSwitchedOffAutoRegistration() {
        return new AutoServiceRegistration() {};
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnReactiveDiscoveryEnabled
    static class Reactive {
        @Bean("gossip.reactiveFallbackDiscoveryClient")
        @ConditionalOnMissingBean
        GossipReactiveDiscoveryClient gossipReactiveFallbackDiscoveryClient(FallbackDiscoveryClient client) {
            return new GossipReactiveDiscoveryClient(client);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    static class HealthConfiguration {
        /** Spring Boot does not start if a health group names an indicator that is missing. */
        @Bean
        @ConditionalOnMissingBean(name = "gossipHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("gossip")
        HealthIndicator gossipHealthIndicator() {
            return () -> Health.unknown().withDetail("enabled", false).build();
        }
    }
}
