package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.OwnRoutesFirst;
import io.gossipdiscovery.spring.internal.properties.ConditionalOnSwitches;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.gateway.discovery.DiscoveryClientRouteDefinitionLocator;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.util.StringUtils;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

/**
 * Configures the reactive discovery client, and the precedence of the routes that the WebFlux gateway derives from it.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = {GossipDiscoveryAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class},
        afterName = "org.springframework.cloud.gateway.discovery.GatewayDiscoveryClientAutoConfiguration",
        before = ReactiveCommonsClientAutoConfiguration.class,
        beforeName = "org.springframework.cloud.gateway.config.GatewayAutoConfiguration")
@ConditionalOnClass({Flux.class, WebClient.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipReactiveAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSwitches("spring.cloud.discovery.reactive.enabled")
    GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(ApplicationRouting routing) {
        return new GossipReactiveDiscoveryClient(routing.client());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = GlobalFilter.class, name = "reactor.netty.http.client.HttpClient")
    static class Gateway {

        /** The gateway defines this bean only if it is missing. */
        @Bean
        @Primary
        @ConditionalOnMissingBean(name = "cachedCompositeRouteLocator")
        @ConditionalOnBean({DiscoveryClientRouteDefinitionLocator.class, DiscoveryLocatorProperties.class})
        RouteLocator cachedCompositeRouteLocator(
                List<RouteLocator> sources, DiscoveryLocatorProperties locator, ReactiveDiscoveryClient client) {
            String given = locator.getRouteIdPrefix();
            String prefix =
                    StringUtils.hasText(given) ? given : client.getClass().getSimpleName() + "_";
            return new OwnRoutesFirst(sources, prefix).routes();
        }
    }
}
