package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.loadbalancer.CallOutcomes;
import io.gossipdiscovery.spring.loadbalancer.OutlierEjection;
import io.gossipdiscovery.spring.loadbalancer.Resender;
import io.gossipdiscovery.spring.loadbalancer.ResendingLoadBalancerClient;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;

/**
 * Adds outlier ejection to Spring Cloud LoadBalancer, and sends a safe request to another instance
 * if the client cannot connect.
 */
@AutoConfiguration(
        after = {GossipDiscoveryAutoConfiguration.class, LoadBalancerAutoConfiguration.class},
        before = BlockingLoadBalancerClientAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({GossipNode.class, LoadBalancerClientFactory.class})
@ConditionalOnGossipDiscoveryEnabled
@LoadBalancerClients(defaultConfiguration = GossipLoadBalancerClientConfiguration.class)
public final class GossipLoadBalancerAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    OutlierEjection outlierEjection(GossipDiscoveryProperties properties) {
        return new OutlierEjection(properties.loadBalancer().ejectionTime());
    }

    /** Lets HTTP clients send a safe request to another instance if they cannot connect. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnBooleanProperty(
            name = "gossip.discovery.load-balancer.resend",
            matchIfMissing = true)
    Resender resender() {
        return new Resender();
    }

    @Bean
    @ConditionalOnMissingBean
    CallOutcomes callOutcomes(
            GossipNode node,
            OutlierEjection ejection,
            ObjectProvider<Resender> resender,
            ObjectProvider<SslBundles> bundles) {
        return new CallOutcomes(
                node, ejection, resender.getIfAvailable(Resender::new), bundles.getIfUnique());
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    @ConditionalOnBean(Resender.class)
    @ConditionalOnMissingBean(LoadBalancerClient.class)
    ResendingLoadBalancerClient resendingLoadBalancerClient(
            LoadBalancerClientFactory loadBalancers, Resender resender) {
        return new ResendingLoadBalancerClient(loadBalancers, resender);
    }
}
