package io.gossipdiscovery.spring.bus;

import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.internal.events.NodeSubscriptions;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.bus.BusAutoConfiguration;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.BusStreamAutoConfiguration;
import org.springframework.cloud.bus.ConditionalOnBusEnabled;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Makes Spring Cloud Bus send its events through gossip instead of a message broker.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = GossipDiscoveryAutoConfiguration.class,
        before = {BusStreamAutoConfiguration.class, BusAutoConfiguration.class})
@ConditionalOnBusEnabled
public final class GossipBusAutoConfiguration {

    @Bean("gossip.busBridge")
    @ConditionalOnMissingBean(BusBridge.class)
    GossipBusBridge gossipBusBridge(
            ObjectProvider<NodeLifecycle> node,
            BusProperties properties,
            ConfigurableListableBeanFactory beans,
            BusConsumer consumer,
            ServiceMatcher self,
            Environment environment) {
        return new GossipBusBridge(
                node.getIfAvailable(),
                properties.getDestination(),
                new BusEventCodec(BusEventTypes.find(beans), self, environment),
                consumer);
    }

    @Bean("gossip.busSubscriptions")
    @ConditionalOnBean({NodeLifecycle.class, GossipBusBridge.class})
    @ConditionalOnMissingBean(name = "gossip.busSubscriptions")
    NodeSubscriptions gossipBusSubscriptions(GossipNode node, GossipBusBridge bridge) {
        return new NodeSubscriptions(node, SmartLifecycle.DEFAULT_PHASE, bridge::subscribe);
    }
}
