package io.gossipdiscovery.spring.internal.cache;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.spring.internal.node.DaemonThreads;
import io.gossipdiscovery.spring.node.GossipNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Publishes evictions as events. If the node refuses them, because there are too many or because it
 * does not run, keeps them and tries again. Thread-safe.
 */
final class EvictionSender {
    /** Name of the event. */
    static final String EVENT = "gossip-discovery.eviction";

    /**
     * Maximum number of waiting evictions. At the limit, they are replaced by clearing their
     * caches.
     */
    private static final int MAX_WAITING = 10_000;

    private static final long RETRY_MILLIS = 50;

    private static final Logger log = LoggerFactory.getLogger(SharedCaches.class);

    private final GossipNode node;
    private final Set<Eviction> waiting = new LinkedHashSet<>();
    private final ScheduledExecutorService retries = DaemonThreads.named("gossip-eviction-retries");
    private boolean isRetryPlanned;
    private boolean isStopped;
    private boolean hasWarned;

    EvictionSender(GossipNode node) {
        this.node = node;
    }

    synchronized void send(Eviction eviction) {
        if (waiting.size() >= MAX_WAITING) {
            List<String> caches = waiting.stream().map(Eviction::cache).distinct().toList();
            waiting.clear();
            caches.forEach(cache -> waiting.add(new Eviction(cache, null)));
        }
        if (!waiting.contains(new Eviction(eviction.cache(), null))) {
            waiting.add(eviction.sendable());
        }
        if (isStopped && !flush()) {
            warn();
        } else if (!isRetryPlanned) {
            flushOrRetryLater();
        }
    }

    /** Sends the evictions that were made before the node started. */
    synchronized void start() {
        isStopped = false;
        hasWarned = false;
        flushOrRetryLater();
    }

    /**
     * Waits until the node has accepted all evictions, at most for its grace time. Otherwise warns.
     */
    synchronized void stop() {
        long endNanos = System.nanoTime() + node.grace().toNanos();
        try {
            while (!flush() && node.isRunning() && endNanos - System.nanoTime() > 0) {
                wait(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        isStopped = true;
        if (!waiting.isEmpty()) {
            warn();
        }
    }

    void close() {
        retries.shutdownNow();
    }

    private synchronized void flushOrRetryLater() {
        isRetryPlanned = false;
        if (!flush() && node.isRunning()) {
            retries.schedule(this::flushOrRetryLater, RETRY_MILLIS, TimeUnit.MILLISECONDS);
            isRetryPlanned = true;
        }
    }

    /** Returns whether the node has accepted all waiting evictions. */
    private boolean flush() {
        GossipDiscovery running = node.running().orElse(null);
        try {
            for (Iterator<Eviction> next = waiting.iterator();
                    running != null && next.hasNext();
                    next.remove()) {
                running.messaging().publish(EVENT, next.next().toBytes());
            }
        } catch (IllegalStateException e) {
            // refused, so the rest still waits
        }
        return waiting.isEmpty();
    }

    private void warn() {
        if (!hasWarned) {
            hasWarned = true;
            log.warn(
                    "This application is stopping, and cannot send its last evictions from the cache '{}'. Other instances may keep old values",
                    waiting.iterator().next().cache());
        }
    }
}
