package io.gossipdiscovery.grpc;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.grpc.internal.GossipPolicyProvider;
import io.gossipdiscovery.grpc.internal.InstanceSource;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannelBuilder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds gRPC channels that find their servers through a node. Thread-safe.
 *
 * <pre>{@code
 * ManagedChannel orders = GossipChannels.newBuilder(node, "gossip:///orders", credentials).build();
 * }</pre>
 *
 * <p>A channel calls only instances that register a gRPC port. That is the metadata {@code
 * gRPC_port}, or the instance's port if the metadata {@code scheme} is {@code grpc} or {@code
 * grpcs}. If there is no such instance, calls fail with {@code UNAVAILABLE}.
 *
 * <p>Only the credentials decide about TLS. The server's certificate must have the name of the
 * service as a DNS name: {@code ledger} for {@code gossip:///ledger}.
 *
 * <p>Only a channel from this builder can use {@code gossip:///}, because gRPC has one registry of resolvers, whereas
 * a JVM can have several nodes.
 *
 * @since 0.1.0
 */
@UnstableApi
public final class GossipChannels {
    private GossipChannels() {}

    /**
     * Returns a builder for a channel that balances its calls across the instances of a service,
     * using a {@link io.gossipdiscovery.calls.internal.balancer.PriorityBalancer}. To choose another policy, call
     * {@link ManagedChannelBuilder#defaultLoadBalancingPolicy} on the builder.
     *
     * @param node the node that discovers the instances. After it is closed, the channel keeps the
     *     last known instances
     * @param target {@code gossip:///service}, or any other gRPC target. If it is invalid, {@code
     *     build} throws an {@link IllegalArgumentException}
     */
    public static ManagedChannelBuilder<?> newBuilder(
            GossipDiscovery node, String target, ChannelCredentials credentials) {
        return newBuilder(node, any -> true, target, credentials);
    }

    /**
     * Returns a builder like {@link #newBuilder(GossipDiscovery, String, ChannelCredentials)}, for
     * a channel that calls only the instances which pass a filter.
     *
     * @param filter must depend on the instance only. It runs on the channel's offload executor
     *     after each change of the catalog
     */
    public static ManagedChannelBuilder<?> newBuilder(
            GossipDiscovery node, Predicate<Instance> filter, String target, ChannelCredentials credentials) {
        Optional<GossipDiscovery> running = Optional.of(node);
        ManagedChannelBuilder<?> builder = Grpc.newChannelBuilder(target, credentials);
        new InstanceSource(service -> firstView(node), () -> running, filter).addTo(builder);
        return builder.defaultLoadBalancingPolicy(GossipPolicyProvider.policyFor(target));
    }

    /**
     * Waits up to 5 s while a new node joins, so that the first call does not find an empty
     * catalog.
     */
    private static Catalog firstView(GossipDiscovery node) {
        if (node instanceof Node running) {
            running.join()
                    .await(() -> !node.isRunning() || !running.join().status().isJoining(), Duration.ZERO);
        }
        return node.catalog();
    }
}
