package io.gossipdiscovery.spring.internal.cache;

import io.gossipdiscovery.messaging.EventQueue;
import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Broadcasts evictions of the configured caches to all instances. If this instance may have missed
 * an eviction, it clears these caches.
 */
public final class SharedCaches implements AutoCloseable {
    private final GossipNode node;
    private final EvictionSender sender;
    private final Map<String, CacheGroup> groups = new HashMap<>();

    /**
     * Creates the component that shares cache evictions with other instances through the given
     * node.
     *
     * @param names names of the caches whose evictions reach all instances
     */
    public SharedCaches(GossipNode node, Collection<String> names) {
        this.node = node;
        sender = new EvictionSender(node);
        names.forEach(name -> groups.put(name, new CacheGroup(name, sender::send)));
    }

    /**
     * Subscribes to the evictions of other instances. Clears the caches, because earlier evictions
     * may have been missed. Closing the subscriptions sends the evictions that still wait.
     */
    public List<Subscription> subscribe(Messaging messaging) {
        EventQueue queue = messaging.newEventQueue("evictions");
        queue.subscribe(EvictionSender.EVENT, this::receive);
        queue.onEventsLost(lost -> groups.values().forEach(group -> group.evictHere(null)));
        groups.values().forEach(CacheGroup::clearNow);
        sender.start();
        return List.of(sender::stop, queue);
    }

    /** Wraps a cache that is listed in {@code shared-evictions}. Returns others unchanged. */
    Cache share(Object manager, Cache cache) {
        CacheGroup group = groups.get(cache.getName());
        if (group == null) {
            return cache;
        }
        Cache target = cache;
        boolean isTransactionAware = false;
        while (target instanceof TransactionAwareCacheDecorator decorator) {
            isTransactionAware |=
                    !(decorator instanceof SharedCache shared) || shared.isTransactionAware();
            target = decorator.getTargetCache();
        }
        group.add(manager, target);
        return new SharedCache(group, target, isTransactionAware);
    }

    /**
     * Clears the named caches on all instances, after a cache manager has reset or removed them.
     */
    void cleared(Collection<String> names) {
        for (String name : names) {
            CacheGroup group = groups.get(name);
            if (group != null) {
                group.changes.add(null);
                group.evictOnOthers(null);
            }
        }
    }

    private void receive(UserEvent event) {
        if (node.running().filter(it -> it.self().equals(event.publisher())).isPresent()) {
            return;
        }
        Eviction eviction = Eviction.read(event.payload());
        CacheGroup group = groups.get(eviction.cache());
        if (group != null) {
            group.evictHere(eviction.key());
        }
    }

    @Override
    public void close() {
        sender.close();
        groups.values().forEach(CacheGroup::close);
    }
}
