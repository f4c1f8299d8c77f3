package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.CallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientRetry;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.IncomingRequest;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingWebClientFilter;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingWebFluxGateway;
import io.gossipdiscovery.spring.internal.loadbalancer.ShadowedRouteWarning;
import io.gossipdiscovery.spring.internal.loadbalancer.SpringRetryWebClientFilter;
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
        @Bean("gossip.retryingWebClientFilter")
        @ConditionalOnProperty(
                name = "spring.cloud.loadbalancer.retry.enabled",
                havingValue = "false",
                matchIfMissing = true)
        @ConditionalOnMissingBean(LoadBalancedExchangeFilterFunction.class)
        RetryingWebClientFilter retryingWebClientFilter(
                LoadBalancerClientFactory loadBalancers,
                ObjectProvider<LoadBalancerClientRequestTransformer> transformers,
                CallHeaders.ForWebClient headers,
                ObjectProvider<ClientRetry> clientRetry) {
            return new RetryingWebClientFilter(
                    loadBalancers, transformers.orderedStream().toList(), headers, clientRetry.getIfAvailable());
        }

        @Bean("gossip.springRetryWebClientFilter")
        @ConditionalOnProperty(name = "spring.cloud.loadbalancer.retry.enabled", havingValue = "true")
        @ConditionalOnMissingBean(LoadBalancedExchangeFilterFunction.class)
        SpringRetryWebClientFilter springRetryWebClientFilter(
                LoadBalancerRetryPolicy.Factory policies,
                LoadBalancerClientFactory loadBalancers,
                ObjectProvider<LoadBalancerClientRequestTransformer> transformers,
                CallHeaders.ForWebClient headers) {
            return new SpringRetryWebClientFilter(
                    policies, loadBalancers, transformers.orderedStream().toList(), headers);
        }

        @Bean("gossip.webClientHeaders")
        @ConditionalOnMissingBean
        CallHeaders.ForWebClient gossipWebClientHeaders(CallHeaders headers) {
            return new CallHeaders.ForWebClient(headers);
        }

        @Bean("gossip.incomingRequestFilter")
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        @ConditionalOnMissingBean
        IncomingRequest.Filter gossipIncomingRequestFilter() {
            return new IncomingRequest.Filter();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = GlobalFilter.class, name = "reactor.netty.http.client.HttpClient")
    @ConditionalOnBean(ConnectionCheck.class)
    static class Gateway {
        @Bean("gossip.webFluxGatewayFilter")
        @ConditionalOnMissingBean
        WebFluxGatewayFilter gossipWebFluxGatewayFilter(CallHeaders headers) {
            return new WebFluxGatewayFilter(headers);
        }

        @Bean("gossip.shadowedRouteWarning")
        @ConditionalOnMissingBean
        ShadowedRouteWarning gossipShadowedRouteWarning(
                ObjectProvider<RouteLocator> routes, ObjectProvider<DiscoveryLocatorProperties> locator) {
            return new ShadowedRouteWarning(routes, locator);
        }

        @Bean("gossip.retryingWebFluxGateway")
        @ConditionalOnBean(ClientRetry.class)
        static RetryingWebFluxGateway retryingWebFluxGateway() {
            return new RetryingWebFluxGateway();
        }
    }
}
