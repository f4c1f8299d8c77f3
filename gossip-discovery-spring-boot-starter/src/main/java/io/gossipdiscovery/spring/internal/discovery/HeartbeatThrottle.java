package io.gossipdiscovery.spring.internal.discovery;

import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Decides when to publish a heartbeat event. One follows each interval without any, because
 * applications rely on Eureka's periodic events, for example to reload routes from a database.
 *
 * <p>A change of the catalog causes a heartbeat at once. A gateway rebuilds all its routes for each
 * one, so further changes wait for the end of the interval. A service that had no instance at the
 * last heartbeat does not wait, because it has no route yet. Thread-safe.
 */
final class HeartbeatThrottle {
    private final Supplier<Set<String>> services;
    private final Executor afterInterval;
    private final Runnable heartbeat;

    private Set<String> published = Set.of();
    private long count;
    private boolean isPausing;
    private boolean isPostponed;

    /**
     * Creates a throttle that lets the first change pass, and is silent until then.
     *
     * @param services returns the names of the services that have instances
     * @param afterInterval runs a task when an interval has passed
     */
    HeartbeatThrottle(Supplier<Set<String>> services, Executor afterInterval, Runnable heartbeat) {
        this.services = services;
        this.afterInterval = afterInterval;
        this.heartbeat = heartbeat;
    }

    /** Reports a change of the catalog, whose heartbeat is postponed only if it may wait. */
    synchronized void changed(boolean mayWait) {
        isPostponed = mayWait && isPausing && published.containsAll(services.get());
        if (!isPostponed) {
            publish();
            isPausing = true;
        }
    }

    private synchronized void intervalEnded(long countAtStart) {
        if (count == countAtStart) {
            isPausing = isPostponed;
            isPostponed = false;
            publish();
        }
    }

    private void publish() {
        published = services.get();
        heartbeat.run();
        long countAtStart = ++count;
        afterInterval.execute(() -> intervalEnded(countAtStart));
    }
}
