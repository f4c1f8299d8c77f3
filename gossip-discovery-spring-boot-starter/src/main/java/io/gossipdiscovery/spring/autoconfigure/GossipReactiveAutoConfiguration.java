package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.ShadowedRouteWarning;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

/**
 * Configures the reactive discovery client, and a check of the routes that the WebFlux gateway derives from it.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = {GossipDiscoveryAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class},
        before = ReactiveCommonsClientAutoConfiguration.class)
@ConditionalOnClass({Flux.class, WebClient.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipReactiveAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnProperty(
            name = "spring.cloud.discovery.reactive.enabled",
            havingValue = "true",
            matchIfMissing = true)
    GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(ApplicationRouting routing) {
        return new GossipReactiveDiscoveryClient(routing.client());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = GlobalFilter.class, name = "reactor.netty.http.client.HttpClient")
    static class Gateway {

        @Bean("gossip.shadowedRouteWarning")
        @ConditionalOnMissingBean
        ShadowedRouteWarning gossipShadowedRouteWarning(
                ObjectProvider<RouteLocator> routes, ObjectProvider<DiscoveryLocatorProperties> locator) {
            return new ShadowedRouteWarning(routes, locator);
        }
    }
}
