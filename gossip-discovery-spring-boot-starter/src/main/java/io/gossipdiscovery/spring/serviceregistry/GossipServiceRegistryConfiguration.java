package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.spring.internal.node.ClientNode;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.internal.properties.ConditionalOnSwitches;
import io.gossipdiscovery.spring.internal.properties.LeftoverProperties;
import io.gossipdiscovery.spring.internal.properties.OldRegistryOptOutCheck;
import io.gossipdiscovery.spring.internal.serviceregistry.HealthPathCheck;
import io.gossipdiscovery.spring.internal.serviceregistry.OwnInstance;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * The beans of service registration. {@code GossipDiscoveryAutoConfiguration} imports this class, so applications need not.
 *
 * <p>The registration beans are {@code @Fallback} beans. If the application also uses another registry, such as Eureka,
 * injection by type prefers that registry.
 *
 * @since 0.1.0
 */
@UnstableApi
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(ClientNode.class)
public final class GossipServiceRegistryConfiguration {
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnSwitches("spring.cloud.service-registry.enabled")
    GossipServiceRegistry gossipServiceRegistry(NodeLifecycle node) {
        return new GossipServiceRegistry(node);
    }

    @Bean("gossip.drain")
    @ConditionalOnMissingBean
    ShutdownDrain gossipDrain(
            NodeLifecycle node,
            ObjectProvider<GossipServiceRegistry> registries,
            GossipDiscoveryProperties properties,
            Environment environment) {
        // Without a registry bean, the application can still register instances with the node itself.
        GossipServiceRegistry registry = registries.getIfAvailable(() -> new GossipServiceRegistry(node));
        return new ShutdownDrain(node, registry, properties.shutdown().drain(), environment, null);
    }

    @Bean("gossip.failedStart")
    @ConditionalOnMissingBean
    FailedStart gossipFailedStart(NodeLifecycle node) {
        return new FailedStart(node);
    }

    @Bean("gossip.ownInstance")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    OwnInstance gossipOwnInstance(
            ApplicationContext context, NodeLifecycle node, ObjectProvider<RegistrationCustomizer> customizers) {
        return new OwnInstance(context, node, () -> customizers.orderedStream().toList());
    }

    /**
     * Describes this application even if it does not register itself, so that code which injects
     * the bean still starts. As with other registries, only Spring Cloud's own switches remove it.
     */
    @Bean
    @Fallback
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @ConditionalOnSwitches({
        "spring.cloud.service-registry.enabled",
        "spring.cloud.service-registry.auto-registration.enabled"
    })
    GossipRegistration gossipRegistration(
            GossipDiscoveryProperties properties, OwnInstance own, NodeLifecycle node, ApplicationContext context) {
        if (context.getBeanNamesForType(GossipAutoServiceRegistration.class).length == 0) {
            return own.createUnregistered(properties);
        }
        Environment environment = context.getEnvironment();
        OldRegistryOptOutCheck.REGISTRATION.check(environment, node.isLoopback());
        OldRegistryOptOutCheck.INITIAL_STATUS.check(environment, node.isLoopback());
        GossipRegistration registration = own.createRegistration(properties);
        LeftoverProperties.check(environment, registration.isSecure());
        return registration;
    }

    @Bean
    @Fallback
    @ConditionalOnGossipRegistration
    GossipAutoServiceRegistration gossipAutoServiceRegistration(
            ApplicationContext context,
            GossipDiscoveryProperties properties,
            GossipServiceRegistry registry,
            GossipRegistration registration,
            OwnInstance own,
            HealthPathCheck pathCheck) {
        return new GossipAutoServiceRegistration(context, properties, registry, registration, own, pathCheck);
    }

    @Bean("gossip.healthPathCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    HealthPathCheck gossipHealthPathCheck(
            ConfigurableApplicationContext context, NodeLifecycle node, GossipDiscoveryProperties properties) {
        return new HealthPathCheck(context, node, properties.registration().healthCheckPath());
    }

    @Bean("gossip.statusFileCheck")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @ConditionalOnGossipRegistration
    StatusFileCheck gossipStatusFileCheck(
            GossipAutoServiceRegistration registration, NodeLifecycle node, GossipDiscoveryProperties properties) {
        return new StatusFileCheck(registration, node, properties.registration().statusFile());
    }

    /**
     * Drains the instances of a child context at shutdown. The context that owns the node uses the
     * bean {@code gossip.drain} instead.
     */
    @Bean("gossip.childDrain")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @ConditionalOnGossipRegistration
    ShutdownDrain gossipChildDrain(
            NodeLifecycle node,
            GossipServiceRegistry registry,
            GossipDiscoveryProperties properties,
            Environment environment,
            GossipAutoServiceRegistration registration) {
        return new ShutdownDrain(node, registry, properties.shutdown().drain(), environment, registration);
    }

    @Bean("gossip.unlistedWarning")
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @ConditionalOnGossipRegistration
    UnlistedWarning gossipUnlistedWarning(GossipAutoServiceRegistration registration, StartupJoin join) {
        return new UnlistedWarning(registration, join, UnlistedWarning.LIMIT);
    }

    /**
     * Without auto-registration, publishes the {@link InstanceRegisteredEvent} that Spring Cloud
     * waits for before it considers discovery initialized.
     */
    @Bean("gossip.discoveryReady")
    @ConditionalOnMissingBean(AutoServiceRegistration.class)
    SmartInitializingSingleton gossipDiscoveryReady(
            ApplicationEventPublisher publisher, GossipDiscoveryProperties properties) {
        return () -> publisher.publishEvent(new InstanceRegisteredEvent<>(this, properties));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.context.environment.EnvironmentChangeEvent")
    static class RefreshConfiguration {
        @Bean("gossip.propertiesRefreshListener")
        @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
        PropertiesRefreshListener gossipPropertiesRefreshListener(
                ObjectProvider<GossipAutoServiceRegistration> registration, Environment environment) {
            return new PropertiesRefreshListener(registration.getIfAvailable(), environment);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({Endpoint.class, HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    @ConditionalOnGossipRegistration
    static class HealthGroupConfiguration {
        @Bean("gossip.healthGroupCheck")
        @ConditionalOnMissingBean
        HealthGroupCheck gossipHealthGroupCheck(
                GossipAutoServiceRegistration registration,
                ObjectProvider<HealthEndpoint> endpoint,
                ObjectProvider<HealthEndpointGroups> groups,
                NodeLifecycle node,
                GossipDiscoveryProperties properties) {
            return new HealthGroupCheck(
                    registration,
                    node::announceFailingIndicators,
                    endpoint,
                    groups,
                    properties.registration().healthGroup(),
                    properties.registration().healthCheckInterval());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.context.restart.PauseHandler", value = Endpoint.class)
    @ConditionalOnGossipRegistration
    static class PauseConfiguration {
        @Bean("gossip.pauseHandler")
        @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
        GossipPauseHandler gossipPauseHandler(GossipAutoServiceRegistration registration) {
            return new GossipPauseHandler(registration);
        }
    }
}
