package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.actuator.GossipInfoContributor;
import io.gossipdiscovery.spring.actuator.HealthGroupWatcher;
import io.gossipdiscovery.spring.loadbalancer.OutlierEjection;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.registration.GossipAutoServiceRegistration;
import io.gossipdiscovery.spring.registration.GossipServiceRegistry;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.time.Duration;

/** Configures the node's actuator endpoint, info contributor and health checks. */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, InfoContributor.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipActuatorAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint
    GossipEndpoint gossipEndpoint(
            GossipNode node,
            ObjectProvider<GossipServiceRegistry> registry,
            ObjectProvider<OutlierEjection> ejection) {
        return new GossipEndpoint(
                node,
                registry.getIfAvailable(),
                ejection.getIfAvailable(() -> new OutlierEjection(Duration.ZERO)));
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnEnabledInfoContributor("gossip")
    GossipInfoContributor gossipInfoContributor(GossipNode node) {
        return new GossipInfoContributor(node);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    static class HealthConfiguration {
        @Bean
        @ConditionalOnMissingBean
        @ConditionalOnEnabledHealthIndicator("gossip")
        GossipHealthIndicator gossipHealthIndicator(
                GossipNode node, GossipDiscoveryProperties properties) {
            return new GossipHealthIndicator(
                    node, new Status(properties.health().isolatedStatus()));
        }

        @Bean
        @ConditionalOnMissingBean
        @ConditionalOnBean(GossipAutoServiceRegistration.class)
        @ConditionalOnProperty("gossip.discovery.registration.health-group")
        HealthGroupWatcher gossipHealthGroupWatcher(
                GossipAutoServiceRegistration registration,
                ObjectProvider<HealthEndpoint> endpoint,
                @Value("${gossip.discovery.registration.health-group}") String group) {
            return new HealthGroupWatcher(registration, endpoint.getIfAvailable(), group);
        }
    }
}
