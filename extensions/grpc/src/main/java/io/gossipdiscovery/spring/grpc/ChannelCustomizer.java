package io.gossipdiscovery.spring.grpc;

import io.gossipdiscovery.grpc.internal.InstanceSource;
import io.gossipdiscovery.routing.Router;
import io.gossipdiscovery.spring.node.GossipNode;
import io.grpc.ManagedChannelBuilder;

import org.springframework.context.SmartLifecycle;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/** Gives each channel the node of its application context, and the new one after a restart. */
final class ChannelCustomizer<T extends ManagedChannelBuilder<T>>
        implements GrpcChannelBuilderCustomizer<T>, SmartLifecycle {
    private final InstanceSource source;
    private volatile boolean running;

    ChannelCustomizer(GossipNode node, Router router) {
        source = new InstanceSource(node::awaitCatalog, node::running, router);
    }

    @Override
    public void customize(String target, T builder) {
        source.addTo(builder);
    }

    @Override
    public void start() {
        running = true;
        source.nodeStarted();
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Starts directly after the node. */
    @Override
    public int getPhase() {
        return GossipNode.PHASE + 1;
    }
}
