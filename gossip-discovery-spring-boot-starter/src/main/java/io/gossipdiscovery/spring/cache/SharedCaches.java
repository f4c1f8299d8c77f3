package io.gossipdiscovery.spring.cache;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.node.Messaging;
import io.gossipdiscovery.spring.events.EventThread;
import io.gossipdiscovery.spring.node.DaemonThreads;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Broadcasts evictions of the configured caches to all instances. If this instance may have missed
 * an eviction, it clears these caches.
 */
public final class SharedCaches implements AutoCloseable {
    private static final String EVENT = "gossip-discovery.eviction";

    /** If an eviction cannot be sent, peers are told to clear that cache after this delay. */
    private static final long RETRY_MILLIS = 1_000;

    private final GossipNode node;
    private final Set<String> names;
    private final Map<Cache, SharedCache> caches = new ConcurrentHashMap<>();
    private final Set<String> unsent = ConcurrentHashMap.newKeySet();
    private final EventThread received = new EventThread("gossip-evictions");
    private final ScheduledExecutorService retries = DaemonThreads.named("gossip-eviction-retries");

    /**
     * Creates the component that shares cache evictions with other instances through the given
     * node.
     *
     * @param names names of the caches whose evictions reach all instances
     */
    public SharedCaches(GossipNode node, Collection<String> names) {
        this.node = node;
        this.names = Set.copyOf(names);
    }

    /**
     * Subscribes to the evictions of other instances. Clears the caches, because earlier evictions
     * may have been missed.
     */
    public List<Subscription> subscribe(Messaging messaging) {
        List<Subscription> subscriptions =
                List.of(
                        messaging.subscribe(EVENT, received.run(this::receive)),
                        messaging.onEventsLost(received.run(lost -> clear())));
        clear();
        return subscriptions;
    }

    /**
     * Wraps a cache listed in {@code shared-evictions}; returns others unchanged. The wrapper
     * defers writes and evictions until the transaction commits, so peers do not reload stale data.
     */
    Cache share(Cache cache) {
        if (!names.contains(cache.getName())) {
            return cache;
        }
        Cache local = cache;
        while (local instanceof TransactionAwareCacheDecorator decorator) {
            local = decorator.getTargetCache();
        }
        SharedCache shared =
                caches.computeIfAbsent(local, it -> new SharedCache(it, this::sendToOthers));
        return new TransactionAwareCacheDecorator(new SharedCacheUse(shared)) {
            @Override
            public Cache getTargetCache() {
                return shared.local(); // Spring Boot selects cache metrics by this cache's type
            }
        };
    }

    private void sendToOthers(Eviction eviction) {
        try {
            node.discovery().messaging().publish(EVENT, eviction.toBytes());
        } catch (IllegalStateException e) { // rate limit exceeded, or the node is stopped
            if (unsent.add(eviction.cache())) {
                retries.schedule(
                        () -> clearOnOthers(eviction.cache()), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void clearOnOthers(String cache) {
        unsent.remove(cache);
        sendToOthers(new Eviction(cache, null));
    }

    private void receive(UserEvent event) {
        if (node.running().filter(it -> it.self().equals(event.publisher())).isPresent()) {
            return;
        }
        Eviction eviction = Eviction.read(event.payload());
        for (SharedCache cache : caches.values()) {
            if (!cache.local().getName().equals(eviction.cache())) {
                continue;
            }
            if (eviction.key() == null) {
                cache.clear();
            } else {
                cache.evict(eviction.key());
            }
        }
    }

    private void clear() {
        caches.values().forEach(SharedCache::clear);
    }

    @Override
    public void close() {
        retries.shutdownNow();
    }
}
