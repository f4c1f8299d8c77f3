package io.gossipdiscovery.spring.internal.migration;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Router;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.node.DaemonThreads;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.context.SmartLifecycle;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/**
 * What the discovery clients of an application with two registries share. Does nothing unless one
 * of them merges lists. Thread-safe.
 */
public final class Migration implements SmartLifecycle, AutoCloseable {
    /** Maximum number of services in {@link #twins}. At the limit, it is cleared. */
    private static final int MAX_SERVICES = 4096;

    private final Map<String, Twins> twins = new ConcurrentHashMap<>();
    private final GossipNode node;
    private final Router listing;
    private final SeenInstances seen = new SeenInstances();
    private final ExecutorService thread = DaemonThreads.named("gossip-migration");
    private volatile boolean isUsed;
    private boolean isRunning;
    private @Nullable Subscription watcher;

    public Migration(GossipNode node, ApplicationRouting routing) {
        this.node = node;
        this.listing = routing.client().router().withInstancesWithoutPort();
    }

    /**
     * Returns where a call to an instance counts. One from another registry's list counts under the
     * address that gossip has for it.
     */
    public Target targetOf(ServiceInstance instance) {
        return twinOf(instance)
                .map(twin -> Target.of(twin.instance()))
                .orElseGet(
                        () ->
                                new Target(
                                        Objects.requireNonNullElse(instance.getServiceId(), ""),
                                        instance.getHost(),
                                        instance.getPort()));
    }

    /** Returns the entry of gossip for an instance from another registry's list. */
    private Optional<CatalogEntry> twinOf(ServiceInstance instance) {
        if (!isUsed
                || instance instanceof GossipServiceInstance
                || instance.getServiceId() == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(twins(node.catalog(), instance.getServiceId()).of(instance));
    }

    /**
     * Returns the lists for one reader.
     *
     * @param kept how long a load balancer keeps an answer of the other registry. Null for other
     *     readers
     */
    MergedLists newLists(boolean prefersGossip, @Nullable Duration kept) {
        isUsed = true;
        watch();
        return new MergedLists(
                this,
                new Merge(seen, prefersGossip, kept != null),
                kept == null ? Duration.ZERO : kept);
    }

    /** Returns {@code orders} for the name with the own site, which no other registry knows. */
    String nameInOtherRegistry(String service) {
        Optional<String> home = node.catalog().home();
        return home.isPresent() && home.equals(Site.siteOf(service))
                ? Site.withoutSite(service)
                : service;
    }

    Twins awaitTwins(String service) {
        return twins(node.awaitCatalog(), service);
    }

    private Twins twins(Catalog catalog, String service) {
        Route route = listing.route(catalog, service, 0);
        Twins last = twins.get(service);
        if (last != null && last.route == route) {
            return last;
        }
        if (twins.size() >= MAX_SERVICES) {
            twins.clear();
        }
        Twins next = new Twins(route);
        twins.put(service, next);
        return next;
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        watch();
    }

    private synchronized void watch() {
        GossipDiscovery running = node.running().orElse(null);
        if (isRunning && isUsed && watcher == null && running != null) {
            long startNanos = System.nanoTime();
            watcher =
                    running.watch(
                            running::members,
                            members -> seen.update(members, startNanos, System.nanoTime()),
                            thread);
        }
    }

    @Override
    public synchronized void stop() {
        isRunning = false;
        if (watcher != null) {
            watcher.close();
            watcher = null;
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }

    /** Starts directly after the node. */
    @Override
    public int getPhase() {
        return GossipNode.PHASE + 1;
    }
}
