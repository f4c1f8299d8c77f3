package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.internal.choice.RunningCalls;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.loadbalancer.CallOutcomes;
import io.gossipdiscovery.spring.internal.loadbalancer.CallableInstances;
import io.gossipdiscovery.spring.internal.loadbalancer.ConnectionCheck;
import io.gossipdiscovery.spring.internal.loadbalancer.LoadBalancerDefaults;
import io.gossipdiscovery.spring.internal.loadbalancer.Resender;
import io.gossipdiscovery.spring.internal.loadbalancer.ResendingLoadBalancerClient;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.spi.CallSecurity;
import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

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
    CallTargets gossipCallTargets(
            ObjectProvider<CallSecurity> security, ObjectProvider<RegistryMerger> merger) {
        return new CallTargets(security.getIfAvailable(), merger.getIfAvailable());
    }

    @Bean
    @ConditionalOnMissingBean
    CallableInstances callableInstances(
            GossipNode node,
            ApplicationRouting routing,
            CallOutcomes outcomes,
            Environment environment,
            CallTargets targets) {
        return new CallableInstances(
                node,
                routing,
                outcomes,
                LoadBalancerDefaults.replacedCacheTime(environment),
                targets);
    }

    /** Lets HTTP clients send a safe request to another instance if they cannot connect. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnProperty(
            name = "gossip.discovery.load-balancer.resend",
            havingValue = "true",
            matchIfMissing = true)
    Resender resender() {
        return new Resender();
    }

    @Bean
    @ConditionalOnMissingBean
    RunningCalls gossipRunningCalls(GossipNode node, ApplicationRouting routing) {
        return new RunningCalls(node, routing.balancer());
    }

    @Bean
    @ConditionalOnMissingBean
    CallOutcomes callOutcomes(
            GossipNode node,
            ApplicationRouting routing,
            RunningCalls calls,
            ObjectProvider<Resender> resender,
            CallTargets targets,
            ObjectProvider<SslBundles> bundles) {
        return new CallOutcomes(
                node,
                routing.history(),
                calls,
                resender.getIfAvailable(Resender::new),
                targets,
                new ConnectionCheck(bundles.getIfUnique(), targets.security()));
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
