package io.gossipdiscovery.grpc.internal;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Supplies a gRPC name resolver with the instances that a node knows. It is passed to each channel
 * as a resolver argument, because gRPC's resolver registry is shared by all applications in a JVM.
 * Thread-safe.
 */
public final class InstanceSource {
    static final NameResolver.Args.Key<InstanceSource> KEY = NameResolver.Args.Key.create("gossip-discovery");

    private final Function<String, Catalog> catalog;
    private final Supplier<Optional<GossipDiscovery>> node;
    private final Router router;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

    /**
     * Creates a source for any number of channels.
     *
     * @param catalog returns the catalog in which to look up a service, and may block while the
     *     node joins
     * @param node returns the running node, and does not block
     */
    public InstanceSource(
            Function<String, Catalog> catalog, Supplier<Optional<GossipDiscovery>> node, Predicate<Instance> filter) {
        this.catalog = catalog;
        this.node = node;
        // Exclude instances without a gRPC port before the router ranks them. Otherwise, it could
        // select a healthy HTTP-only instance and drop a draining instance that does serve gRPC.
        this.router =
                Router.create().withFilter(filter).withInstancesWithoutPort().withFilter(it -> GrpcPort.of(it) > 0);
    }

    /** Makes a channel use this source, if its target is {@code gossip:///service}. */
    public void addTo(ManagedChannelBuilder<?> builder) {
        builder.setNameResolverArg(KEY, this);
    }

    /**
     * Makes the channels resolve their targets again after the application's node has started or
     * restarted.
     */
    public void nodeStarted() {
        listeners.forEach(Runnable::run);
    }

    Subscription onNodeStarted(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    Optional<GossipDiscovery> node() {
        return node.get();
    }

    /**
     * Returns the current selection of a service. This may block, and propagates exceptions thrown
     * by filters.
     */
    Selection select(String service) {
        return router.select(catalog.apply(service), service);
    }
}
