package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Router;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Decides when to publish a heartbeat event. One follows each interval without any, because
 * applications rely on Eureka's periodic events, for example to reload routes from a database.
 *
 * <p>A change of the catalog causes a heartbeat at once. A gateway rebuilds all its routes for each
 * one, so further changes wait for the end of the interval, unless a service may be without a route.
 *
 * <p>One thread must make all calls and run the tasks, so that the application's listeners run without a lock.
 */
final class HeartbeatThrottle {
    private final Router router;
    private final Executor afterInterval;
    private final Runnable heartbeat;

    private CatalogSnapshot seen = CatalogSnapshot.empty();
    private long count;
    private boolean isPausing;
    private boolean isPostponed;

    /**
     * Creates a throttle that lets the first change pass, and is silent until then.
     *
     * @param router selects the instances that the discovery client lists
     * @param afterInterval runs a task when an interval has passed
     */
    HeartbeatThrottle(Router router, Executor afterInterval, Runnable heartbeat) {
        this.router = router;
        this.afterInterval = afterInterval;
        this.heartbeat = heartbeat;
    }

    /** Reports a change of the catalog, whose heartbeat is postponed only if it may wait. */
    void changed(CatalogSnapshot latest, boolean mayWait) {
        isPostponed = mayWait
                && isPausing
                && latest.namesOf(latest.changedSince(seen)).stream().noneMatch(it -> mayLackRoute(it, latest));
        seen = latest;
        if (!isPostponed) {
            publish();
            isPausing = true;
        }
    }

    /**
     * Returns whether a service has instances now, but may have had none at some time since the previous change. A
     * gateway reads the instances at a moment of its own choice, and drops the route if it finds none.
     */
    private boolean mayLackRoute(String service, CatalogSnapshot latest) {
        // In a rollout, one healthy instance that has not changed settles the question without routing the service.
        if (seen.all(service).stream()
                .filter(router::isAlwaysCalled)
                .limit(3)
                .anyMatch(old -> latest.all(service).stream().anyMatch(it -> it == old))) {
            return false;
        }
        List<CatalogEntry> before = router.selectUncached(seen.all(service)).entries();
        List<CatalogEntry> now = router.selectUncached(latest.all(service)).entries();
        // A watcher skips snapshots while it is busy. Each change of an instance replaces its entry, so an entry
        // that is still the same object shows that the skipped snapshots had an instance too.
        boolean mayHaveMissedGap = latest.version() > seen.version() + 1
                && now.stream().noneMatch(it -> before.stream().anyMatch(old -> old == it));
        return !now.isEmpty() && (before.isEmpty() || mayHaveMissedGap);
    }

    private void intervalEnded(long countAtStart) {
        if (count == countAtStart) {
            isPausing = isPostponed;
            isPostponed = false;
            publish();
        }
    }

    private void publish() {
        heartbeat.run();
        long countAtStart = ++count;
        afterInterval.execute(() -> intervalEnded(countAtStart));
    }
}
