package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.lane.CircuitBreakerIsolation;
import io.gossipdiscovery.spring.internal.lane.LaneHeaderFilters;
import io.gossipdiscovery.spring.internal.lane.Lanes;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks the lane header on each incoming request, also in an application that calls no other. It
 * keeps lane calls from opening the application's circuit breakers.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = GossipDiscoveryAutoConfiguration.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipLaneAutoConfiguration {

    @Bean("gossip.lanes")
    @ConditionalOnMissingBean
    Lanes gossipLanes(
            NodeLifecycle node,
            ApplicationRouting routing,
            GossipDiscoveryProperties properties,
            Environment environment) {
        return new Lanes(node, routing, properties, environment.getProperty("spring.application.name", ""));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlets {
        @Bean("gossip.servletLaneHeaderFilter")
        @ConditionalOnMissingBean
        LaneHeaderFilters.ForServlets gossipServletLaneHeaderFilter(ObjectProvider<Lanes> lanes) {
            return new LaneHeaderFilters.ForServlets(SingletonSupplier.of(lanes::getObject));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class WebFlux {
        @Bean("gossip.webFluxLaneHeaderFilter")
        @ConditionalOnMissingBean
        LaneHeaderFilters.ForWebFlux gossipWebFluxLaneHeaderFilter(Lanes lanes, ApplicationContext context) {
            return new LaneHeaderFilters.ForWebFlux(lanes, context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry")
    static class CircuitBreakers {
        @Bean("gossip.circuitBreakerIsolation")
        static CircuitBreakerIsolation gossipCircuitBreakerIsolation(Environment environment) {
            return new CircuitBreakerIsolation(environment.containsProperty("gossip.discovery.lane"));
        }
    }
}
