package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.internal.actuator.ClusterReporter;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.Balancers;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.internal.serviceregistry.HealthPathCheck;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.serviceregistry.GossipServiceRegistry;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the node's actuator endpoint, info contributor and health checks.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = GossipDiscoveryAutoConfiguration.class,
        beforeName = {
            "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityHealthContributorAutoConfiguration",
            "org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration"
        })
@ConditionalOnClass({Endpoint.class, InfoContributor.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(NodeLifecycle.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipActuatorAutoConfiguration {

    /** An application replaces the endpoint with a bean of this name, which may have any type. */
    @Bean("gossip.endpoint")
    @ConditionalOnMissingBean(name = "gossip.endpoint")
    @ConditionalOnAvailableEndpoint
    GossipEndpoint gossipEndpoint(
            NodeLifecycle node,
            ObjectProvider<GossipServiceRegistry> registry,
            ApplicationRouting routing,
            ObjectProvider<Balancers> balancers) {
        return new GossipEndpoint(new ClusterReporter(
                node, registry.getIfAvailable(), routing, Optional.ofNullable(balancers.getIfAvailable())));
    }

    @Bean("gossip.targetsWebExtension")
    @ConditionalOnMissingBean
    @ConditionalOnBean(GossipEndpoint.class)
    TargetsWebExtension gossipTargetsWebExtension(GossipEndpoint endpoint) {
        return new TargetsWebExtension(endpoint);
    }

    @Bean("gossip.openEndpointWarning")
    @ConditionalOnMissingBean
    OpenEndpointWarning gossipOpenEndpointWarning(NodeLifecycle node, ApplicationContext context) {
        return new OpenEndpointWarning(node, context);
    }

    @Bean("gossip.infoContributor")
    @ConditionalOnMissingBean(name = "gossip.infoContributor")
    @ConditionalOnEnabledInfoContributor("gossip")
    GossipInfoContributor gossipInfoContributor(NodeLifecycle node) {
        return new GossipInfoContributor(node);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
    static class HealthConfiguration {
        @Bean
        @ConditionalOnMissingBean(name = "gossipHealthIndicator")
        @ConditionalOnEnabledHealthIndicator("gossip")
        GossipHealthIndicator gossipHealthIndicator(
                NodeLifecycle node, StartupJoin join, HealthPathCheck pathCheck, GossipDiscoveryProperties properties) {
            return new GossipHealthIndicator(
                    node,
                    join,
                    pathCheck,
                    new Status(properties.health().isolatedStatus().strip()));
        }

        /**
         * Replaces Spring Boot's readiness indicator, which backs off because this bean has the
         * same name.
         */
        @Bean
        @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
        @Conditional(OnReadySeedsCondition.class)
        JoinReadinessIndicator readinessStateHealthIndicator(
                ApplicationAvailability availability, StartupJoin join, ObjectProvider<HealthEndpointGroups> groups) {
            return new JoinReadinessIndicator(availability, join, groups);
        }
    }
}
