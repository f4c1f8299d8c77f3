package io.gossipdiscovery.bench.interfaces;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Restarts five members of a service in each second, until it is stopped. */
final class Rollout {
    private static final long PAUSE_NANOS = 50_000_000;

    private final CompletableFuture<Integer> changes;
    private volatile boolean isStopped;

    Rollout(StandIns standIns, String service) {
        changes = CompletableFuture.supplyAsync(
                () -> {
                    int count = 0;
                    while (!isStopped || count % StandIn.CHANGES_PER_RESTART != 0) {
                        standIns.change(service, count++);
                        LockSupport.parkNanos(PAUSE_NANOS);
                    }
                    return count;
                },
                task -> new Thread(task, "rollout").start());
    }

    /** Completes the current restart, and returns the number of changes. */
    int stop() {
        isStopped = true;
        return changes.join();
    }
}
