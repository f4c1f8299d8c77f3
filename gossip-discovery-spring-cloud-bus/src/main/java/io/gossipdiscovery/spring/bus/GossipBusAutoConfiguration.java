package io.gossipdiscovery.spring.bus;

import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.events.NodeSubscriptions;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.cloud.bus.BusAutoConfiguration;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.BusStreamAutoConfiguration;
import org.springframework.cloud.bus.ConditionalOnBusEnabled;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.messaging.converter.MessageConverter;

import tools.jackson.databind.json.JsonMapper;

/** Connects Spring Cloud Bus with the node. */
@AutoConfiguration(
        after = GossipDiscoveryAutoConfiguration.class,
        before = {BusStreamAutoConfiguration.class, BusAutoConfiguration.class})
@ConditionalOnBusEnabled
public final class GossipBusAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(BusBridge.class)
    GossipBusBridge gossipBusBridge(
            ObjectProvider<GossipNode> node,
            BusProperties properties,
            JsonMapper json,
            @Qualifier("busJsonConverter") MessageConverter converter,
            BusConsumer consumer,
            Environment environment) {
        return new GossipBusBridge(
                node.getIfAvailable(),
                properties.getDestination(),
                json,
                new CheckingConverter(converter, environment),
                consumer);
    }

    @Bean
    @ConditionalOnMissingBean(name = "gossipBusMixins")
    JsonMapperBuilderCustomizer gossipBusMixins() {
        return builder ->
                builder.addMixIn(RemoteApplicationEvent.class, EventMixins.Event.class)
                        .addMixIn(
                                AckRemoteApplicationEvent.class, EventMixins.Acknowledgement.class);
    }

    @Bean
    @ConditionalOnBean({GossipNode.class, GossipBusBridge.class})
    @ConditionalOnMissingBean(name = "gossipBusSubscriptions")
    NodeSubscriptions gossipBusSubscriptions(GossipNode node, GossipBusBridge bridge) {
        return new NodeSubscriptions(node, SmartLifecycle.DEFAULT_PHASE, bridge::subscribe);
    }
}
