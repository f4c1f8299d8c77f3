package io.gossipdiscovery.spring.grpc;

import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.node.GossipNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/**
 * Lets the channels of Spring gRPC have a target such as {@code gossip:///orders}. While gossip is
 * switched off, such a channel can be created, but its calls fail.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        afterName = {
            "io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration",
            "io.gossipdiscovery.spring.autoconfigure.GossipFallbackAutoConfiguration"
        })
@ConditionalOnClass({GossipNode.class, GrpcChannelBuilderCustomizer.class})
@ConditionalOnBean(GossipNode.class)
public final class GossipGrpcClientAutoConfiguration {
    @Bean("gossip.grpcChannelCustomizer")
    @ConditionalOnMissingBean
    ChannelCustomizer<?> gossipGrpcChannelCustomizer(
            GossipNode node,
            ObjectProvider<GossipDiscoveryClient> client,
            ObjectProvider<InstanceFilter> filters,
            Environment environment) {
        GossipDiscoveryClient filtered = client.getIfUnique(
                () -> new GossipDiscoveryClient(node, 0, filters.orderedStream().toList()));
        return new ChannelCustomizer<>(node, filtered.filter(), environment);
    }
}
