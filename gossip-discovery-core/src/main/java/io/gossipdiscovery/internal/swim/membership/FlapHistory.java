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
 * @param applications the applications that the member ran when it last failed
 * @param end timer that clears the count; each return restarts it
 */
record FlapHistory(int returns, int limit, List<String> applications, Timers.Timer end) {
    /**
     * How long a member must keep running after its last failure to count as stable again. Its
     * earlier failures are then forgotten.
     */
    static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(60);

    boolean isFlapping() {
        return returns >= limit;
    }
}
