package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.node.Network;
import io.gossipdiscovery.seeds.SeedSource;
import io.gossipdiscovery.spring.discovery.DiscoveryEvents;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.network.LoopbackWarning;
import io.gossipdiscovery.spring.node.ConfigMapping;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.node.StartupJoin;
import io.gossipdiscovery.spring.registration.ApplicationInstance;
import io.gossipdiscovery.spring.registration.Drain;
import io.gossipdiscovery.spring.registration.GossipAutoServiceRegistration;
import io.gossipdiscovery.spring.registration.GossipRegistration;
import io.gossipdiscovery.spring.registration.GossipServiceRegistry;
import io.gossipdiscovery.spring.registration.RegistrationCustomizer;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.swim.runtime.SwimListener;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/**
 * Configures the node, service registration and the discovery client. A child application context
 * uses the node of its parent.
 *
 * <p>The registration beans are {@code @Fallback} beans. If the application also uses another
 * registry, such as Eureka, injection by type prefers that registry.
 */
@AutoConfiguration(
        before = {
            ServiceRegistryAutoConfiguration.class,
            AutoServiceRegistrationAutoConfiguration.class,
            SimpleDiscoveryClientAutoConfiguration.class,
            CommonsClientAutoConfiguration.class
        })
@ConditionalOnGossipDiscoveryEnabled
@EnableConfigurationProperties(GossipDiscoveryProperties.class)
public final class GossipDiscoveryAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    GossipConfig gossipConfig(
            GossipDiscoveryProperties properties,
            ObjectProvider<InetUtilsProperties> inetUtils,
            Environment environment) {
        LoopbackWarning.check(properties, environment);
        return ConfigMapping.toConfig(
                properties, inetUtils.getIfAvailable(InetUtilsProperties::new));
    }

    @Bean
    @ConditionalOnMissingBean
    GossipNode gossipNode(
            GossipConfig config,
            GossipDiscoveryProperties properties,
            ObjectProvider<Network> network,
            ObjectProvider<SeedSource> seeds,
            ObjectProvider<SwimListener> listeners) {
        return new GossipNode(
                config,
                network.getIfAvailable(() -> Network.SOCKETS),
                seeds.orderedStream().toList(),
                properties.shutdown().grace(),
                listeners.orderedStream().toList());
    }

    @Bean
    @ConditionalOnMissingBean
    StartupJoin gossipStartupJoin(GossipNode node, GossipDiscoveryProperties properties) {
        return new StartupJoin(node, properties.join());
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnBooleanProperty(
            name = "spring.cloud.service-registry.enabled",
            matchIfMissing = true)
    GossipServiceRegistry gossipServiceRegistry(GossipNode node) {
        return new GossipServiceRegistry(node);
    }

    @Bean
    @ConditionalOnMissingBean
    Drain gossipDrain(
            GossipNode node, GossipDiscoveryProperties properties, Environment environment) {
        return new Drain(node, properties.shutdown().drain(), environment);
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnGossipRegistration
    GossipRegistration gossipRegistration(
            GossipDiscoveryProperties properties, GossipConfig config, Environment environment) {
        return new GossipRegistration(ApplicationInstance.create(properties, config, environment));
    }

    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnGossipRegistration
    GossipAutoServiceRegistration gossipAutoServiceRegistration(
            ApplicationContext context,
            GossipDiscoveryProperties properties,
            GossipServiceRegistry registry,
            GossipRegistration registration,
            ObjectProvider<RegistrationCustomizer> customizers) {
        return new GossipAutoServiceRegistration(
                context, properties, registry, registration, customizers.orderedStream().toList());
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBooleanProperty(
            name = "spring.cloud.discovery.blocking.enabled",
            matchIfMissing = true)
    GossipDiscoveryClient gossipDiscoveryClient(
            GossipNode node,
            GossipDiscoveryProperties properties,
            ObjectProvider<InstanceFilter> filters) {
        return new GossipDiscoveryClient(
                node, properties.order(), filters.orderedStream().toList());
    }

    @Bean
    @ConditionalOnMissingBean
    DiscoveryEvents gossipDiscoveryEvents(
            GossipNode node,
            ApplicationEventPublisher publisher,
            ObjectProvider<InstanceFilter> filters) {
        return new DiscoveryEvents(node, publisher, filters.orderedStream().toList());
    }

    /**
     * Without auto-registration, publishes the {@link InstanceRegisteredEvent} that Spring Cloud
     * waits for before it considers discovery initialized.
     */
    @Bean
    @ConditionalOnMissingBean(AutoServiceRegistration.class)
    SmartInitializingSingleton gossipDiscoveryReady(
            ApplicationEventPublisher publisher, GossipDiscoveryProperties properties) {
        return () -> publisher.publishEvent(new InstanceRegisteredEvent<>(this, properties));
    }
}
