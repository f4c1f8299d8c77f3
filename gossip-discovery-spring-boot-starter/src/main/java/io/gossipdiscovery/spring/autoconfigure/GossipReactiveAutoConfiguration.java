package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.FailoverHeader;
import io.gossipdiscovery.spring.internal.loadbalancer.IncomingRequest;
import io.gossipdiscovery.spring.internal.loadbalancer.ShadowedRouteWarning;
import io.gossipdiscovery.spring.internal.loadbalancer.WebClientCancellation;
import io.gossipdiscovery.spring.internal.loadbalancer.WebFluxGatewayFilter;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerRetryPolicy;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.gateway.discovery.DiscoveryLocatorProperties;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

/**
 * Configures the reactive discovery client, and the calls of WebClient and the WebFlux gateway.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = {GossipLoadBalancerAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class},
        before = {ReactiveCommonsClientAutoConfiguration.class, ReactorLoadBalancerClientAutoConfiguration.class})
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
    @ConditionalOnClass(LoadBalancerClientFactory.class)
    @ConditionalOnBean(ConnectionCheck.class)
    static class Client {
        @Bean("gossip.webClientFilter")
        @ConditionalOnProperty(
                name = "spring.cloud.loadbalancer.retry.enabled",
                havingValue = "false",
                matchIfMissing = true)
        @ConditionalOnMissingBean(LoadBalancedExchangeFilterFunction.class)
        WebClientCancellation.Filter gossipWebClientFilter(
                LoadBalancerClientFactory loadBalancers,
                ObjectProvider<LoadBalancerClientRequestTransformer> transformers) {
            return new WebClientCancellation.Filter(
                    loadBalancers, transformers.orderedStream().toList());
        }

        @Bean("gossip.springRetryWebClientFilter")
        @ConditionalOnProperty(name = "spring.cloud.loadbalancer.retry.enabled", havingValue = "true")
        @ConditionalOnMissingBean(LoadBalancedExchangeFilterFunction.class)
        WebClientCancellation.RetryableFilter springRetryWebClientFilter(
                LoadBalancerRetryPolicy.Factory policies,
                LoadBalancerClientFactory loadBalancers,
                ObjectProvider<LoadBalancerClientRequestTransformer> transformers) {
            return new WebClientCancellation.RetryableFilter(
                    policies, loadBalancers, transformers.orderedStream().toList());
        }

        @Bean("gossip.webClientFailoverHeader")
        @ConditionalOnMissingBean
        FailoverHeader.ForWebClient gossipWebClientFailoverHeader() {
            return new FailoverHeader.ForWebClient();
        }

        @Bean("gossip.incomingRequestFilter")
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        @ConditionalOnMissingBean
        IncomingRequest.WebFluxFilter gossipIncomingRequestFilter() {
            return new IncomingRequest.WebFluxFilter();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = GlobalFilter.class, name = "reactor.netty.http.client.HttpClient")
    @ConditionalOnBean(ConnectionCheck.class)
    static class Gateway {
        @Bean("gossip.webFluxGatewayFilter")
        @ConditionalOnMissingBean
        WebFluxGatewayFilter gossipWebFluxGatewayFilter() {
            return new WebFluxGatewayFilter();
        }

        @Bean("gossip.shadowedRouteWarning")
        @ConditionalOnMissingBean
        ShadowedRouteWarning gossipShadowedRouteWarning(
                ObjectProvider<RouteLocator> routes, ObjectProvider<DiscoveryLocatorProperties> locator) {
            return new ShadowedRouteWarning(routes, locator);
        }
    }
}
