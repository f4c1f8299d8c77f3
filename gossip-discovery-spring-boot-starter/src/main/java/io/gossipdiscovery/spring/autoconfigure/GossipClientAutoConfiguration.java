package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QueryHandler;
import io.gossipdiscovery.spring.internal.actuator.ClientEndpoint;
import io.gossipdiscovery.spring.internal.actuator.ClientHealthIndicator;
import io.gossipdiscovery.spring.internal.node.ClientNode;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.internal.properties.ClientModeCheck;
import io.gossipdiscovery.spring.internal.properties.DurationUnitCheck;
import io.gossipdiscovery.spring.internal.properties.LoadBalancerSwitch;
import io.gossipdiscovery.spring.internal.properties.UnknownPropertiesCheck;
import io.gossipdiscovery.spring.internal.serviceregistry.OwnInstance;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Configures an application that reads the catalog from a seed instead of running a node. The discovery clients and the
 * load balancer are those of a member.
 *
 * @since 0.1.0
 */
@AutoConfiguration(before = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnGossipDiscoveryEnabled
@Conditional(OnClientModeCondition.class)
public final class GossipClientAutoConfiguration {
    @Bean("gossip.clientModeCheck")
    @ConditionalOnMissingBean
    static ClientModeCheck gossipClientModeCheck() {
        return new ClientModeCheck();
    }

    @Bean("gossip.client")
    @ConditionalOnMissingBean
    ClientNode gossipClient(
            GossipDiscoveryProperties properties,
            Environment environment,
            ObjectProvider<UnknownPropertiesCheck> check,
            ObjectProvider<SeedSource> seeds) {
        check.ifAvailable(UnknownPropertiesCheck::run);
        DurationUnitCheck.run(environment);
        LoadBalancerSwitch.requireIfConfigured(environment);
        return new ClientNode(properties, seeds.orderedStream().toList());
    }

    /** Describes this application for the code that injects its registration. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    GossipRegistration gossipRegistration(ApplicationContext context) {
        return OwnInstance.withoutNode(context);
    }

    /** Publishes the event that Spring Cloud waits for before it considers discovery initialized. */
    @Bean("gossip.discoveryReady")
    @ConditionalOnMissingBean(name = "gossip.discoveryReady")
    SmartInitializingSingleton gossipDiscoveryReady(
            ApplicationContext context,
            GossipDiscoveryProperties properties,
            ClientNode client,
            ObjectProvider<UnknownPropertiesCheck> check,
            ObjectProvider<QueryHandler<?>> handlers) {
        // If the property for the seeds is misspelled, only the key shows that the cluster is elsewhere.
        if (!client.isLoopback() || properties.security().hasKey()) {
            check.ifAvailable(UnknownPropertiesCheck::requireAllKnown);
        }
        if (handlers.iterator().hasNext()) {
            throw ClientModeCheck.refusal("the exchange of events", "a QueryHandler");
        }
        return () -> context.publishEvent(new InstanceRegisteredEvent<>(this, properties));
    }

    /** Fails if the application injects it. Without this bean, events would silently stay in this application. */
    @Bean("gossip.events")
    @Lazy
    @ConditionalOnMissingBean
    GossipEvents gossipEvents() {
        throw ClientModeCheck.refusal("the exchange of events", "a bean that injects GossipEvents");
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
    static class EndpointConfiguration {
        @Bean("gossip.endpoint")
        @ConditionalOnMissingBean(name = "gossip.endpoint")
        @ConditionalOnAvailableEndpoint
        ClientEndpoint gossipEndpoint() {
            return new ClientEndpoint();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    static class HealthConfiguration {
        @Bean
        @ConditionalOnMissingBean(name = "gossipHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("gossip")
        ClientHealthIndicator gossipHealthIndicator(
                ClientNode client, StartupJoin join, GossipDiscoveryProperties properties) {
            return new ClientHealthIndicator(
                    client,
                    join,
                    new Status(properties.health().isolatedStatus().strip()));
        }
    }
}
