package io.gossipdiscovery.spring.autoconfigure;

import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * Lets Spring Cloud LoadBalancer see each change of the instances at once.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = {GossipDiscoveryAutoConfiguration.class, LoadBalancerAutoConfiguration.class})
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnBean({GossipNode.class, LoadBalancerClientFactory.class})
@ConditionalOnGossipDiscoveryEnabled
@LoadBalancerClients(defaultConfiguration = GossipCalledServiceConfiguration.class)
public final class GossipCalledServicesAutoConfiguration {}
