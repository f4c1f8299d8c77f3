package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.runtime.Timers;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Counts how often a member has failed and come back. If that happens too often, the member counts
 * as flapping.
 *
 * @param returns number of times it came back from DEAD or from a pause, or restarted without a
 *     graceful leave
 * @param limit the member is flapping once {@code returns} reaches this number
 * @param services the services that the member ran when it last failed
 * @param end timer that clears the count; each return restarts it
 */
record FlapHistory(int returns, int limit, List<String> services, Timers.Timer end) {
    /**
     * Once a member has been running for this time since its last return, it counts as stable
     * again, and its earlier returns are forgotten.
     */
    static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(60);

    boolean isFlapping() {
        return returns >= limit;
    }
}
