package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.lane.Lanes;
import io.gossipdiscovery.spring.internal.loadbalancer.CallHeaders;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientRetry;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.FallbackCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.RetrySwitch;
import io.gossipdiscovery.spring.internal.loadbalancer.RetryingLoadBalancerClient;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;

/**
 * Makes Spring Cloud LoadBalancer avoid instances whose recent calls failed or were slow. It also
 * retries a safe request, such as a GET, on another instance if the first one has gone.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = {GossipDiscoveryAutoConfiguration.class, LoadBalancerAutoConfiguration.class},
        before = BlockingLoadBalancerClientAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({GossipNode.class, LoadBalancerClientFactory.class})
@ConditionalOnGossipDiscoveryEnabled
@LoadBalancerClients(defaultConfiguration = GossipLoadBalancerClientConfiguration.class)
public final class GossipLoadBalancerAutoConfiguration {

    /**
     * Lets HTTP clients retry a GET, HEAD or OPTIONS request on another instance if their instance
     * has gone.
     */
    @Bean("gossip.clientRetry")
    @ConditionalOnMissingBean
    @ConditionalOnProperty(name = "gossip.discovery.load-balancer.retry", havingValue = "true", matchIfMissing = true)
    ClientRetry clientRetry(GossipDiscoveryProperties properties, LoadBalancerClientsProperties springProperties) {
        return new ClientRetry(RetrySwitch.of(properties.loadBalancer().retry(), springProperties));
    }

    @Bean("gossip.connectionCheck")
    @ConditionalOnMissingBean
    ConnectionCheck gossipConnectionCheck(ObjectProvider<SslBundles> bundles) {
        return new ConnectionCheck(bundles.getIfUnique());
    }

    @Bean("gossip.fallbackCheck")
    @ConditionalOnMissingBean
    FallbackCheck gossipFallbackCheck(NodeLifecycle node, ObjectProvider<DiscoveryClient> clients) {
        return new FallbackCheck(node, clients, FallbackCheck.PAUSE);
    }

    @Bean("gossip.callHeaders")
    @ConditionalOnClass(name = "org.springframework.http.HttpHeaders")
    @ConditionalOnMissingBean
    CallHeaders gossipCallHeaders(Lanes lanes) {
        return new CallHeaders(lanes);
    }

    @Bean("gossip.restClientHeaders")
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    @ConditionalOnMissingBean
    CallHeaders.ForRestClient gossipRestClientHeaders(CallHeaders headers) {
        return new CallHeaders.ForRestClient(headers);
    }

    @Bean("gossip.retryingLoadBalancerClient")
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    @ConditionalOnBean(ClientRetry.class)
    @ConditionalOnMissingBean(LoadBalancerClient.class)
    RetryingLoadBalancerClient retryingLoadBalancerClient(
            LoadBalancerClientFactory loadBalancers, ClientRetry clientRetry) {
        return new RetryingLoadBalancerClient(loadBalancers, clientRetry);
    }
}
