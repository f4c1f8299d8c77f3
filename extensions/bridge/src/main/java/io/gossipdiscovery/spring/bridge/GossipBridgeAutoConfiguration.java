package io.gossipdiscovery.spring.bridge;

import io.gossipdiscovery.spring.autoconfigure.ConditionalOnGossipDiscoveryEnabled;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Runs a bridge if one of its ports is set. A child context uses the bridge of its parent.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        afterName = "io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration")
@ConditionalOnClass(GossipNode.class)
@ConditionalOnGossipDiscoveryEnabled
@Conditional(OnBridgeCondition.class)
@ConditionalOnBean(GossipNode.class)
public final class GossipBridgeAutoConfiguration {
    @Bean("gossip.bridge")
    @ConditionalOnMissingBean
    GossipBridge gossipBridge(NodeLifecycle node, Environment environment) {
        return new GossipBridge(node, new BridgeProperties(environment));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static final class Meters {
        @Bean("gossip.bridgeMeters")
        @ConditionalOnMissingBean
        BridgeMeters gossipBridgeMeters(GossipBridge bridge) {
            return new BridgeMeters(bridge);
        }
    }
}
