package io.gossipdiscovery.spring.calls;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.IncomingRequest;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.WebClientCancellation;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.WebFluxGatewayFilter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerRetryPolicy;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

/**
 * Connects WebClient and the WebFlux gateway to this module's load balancer.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = GossipLoadBalancerAutoConfiguration.class,
        before = ReactorLoadBalancerClientAutoConfiguration.class)
@ConditionalOnClass({Flux.class, WebClient.class})
@ConditionalOnBean(ServiceBalancers.class)
@ConditionalOnGossipDiscoveryEnabled
public final class GossipReactiveLoadBalancerAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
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

        @Bean("gossip.incomingRequestFilter")
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        @ConditionalOnMissingBean
        IncomingRequest.WebFluxFilter gossipIncomingRequestFilter() {
            return new IncomingRequest.WebFluxFilter();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = GlobalFilter.class, name = "reactor.netty.http.client.HttpClient")
    static class Gateway {
        @Bean("gossip.webFluxGatewayFilter")
        @ConditionalOnMissingBean
        WebFluxGatewayFilter gossipWebFluxGatewayFilter() {
            return new WebFluxGatewayFilter();
        }
    }
}
