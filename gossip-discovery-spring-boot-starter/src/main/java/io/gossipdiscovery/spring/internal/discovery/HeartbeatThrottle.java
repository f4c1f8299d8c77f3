package io.gossipdiscovery.spring.internal.discovery;

import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Decides when a change of the catalog causes a heartbeat event. A gateway rebuilds all its routes
 * for each one, so a pause follows a heartbeat, and the changes in that pause share the next one. A
 * service that had no instance at the last heartbeat does not wait, because it has no route yet.
 * Thread-safe.
 */
final class HeartbeatThrottle {
    private final Supplier<Set<String>> services;
    private final Executor afterPause;
    private final Runnable heartbeat;

    private Set<String> published = Set.of();
    private boolean isPausing;
    private boolean isPostponed;

    /**
     * Creates a throttle that lets the first change pass.
     *
     * @param services returns the names of the services that have instances
     * @param afterPause runs a task when a pause has ended
     */
    HeartbeatThrottle(Supplier<Set<String>> services, Executor afterPause, Runnable heartbeat) {
        this.services = services;
        this.afterPause = afterPause;
        this.heartbeat = heartbeat;
    }

    synchronized void changed() {
        Set<String> current = services.get();
        isPostponed = isPausing && published.containsAll(current);
        if (isPostponed) {
            return;
        }
        published = current;
        heartbeat.run();
        if (!isPausing) {
            afterPause.execute(this::pauseEnded);
            isPausing = true;
        }
    }

    private synchronized void pauseEnded() {
        isPausing = false;
        if (isPostponed) {
            changed();
        }
    }
}
