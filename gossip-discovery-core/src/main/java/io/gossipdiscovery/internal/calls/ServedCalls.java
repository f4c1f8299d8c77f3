package io.gossipdiscovery.internal.calls;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

/**
 * Tracks whether an instance serves the calls of this application. The catalog relies on that when gossip has lost the
 * instance's node. A response with a status from 502 to 504 does not count as served, because it may come from a proxy
 * in front of a lost machine. Not thread-safe.
 */
final class ServedCalls {
    /** A call that has waited for this time is not served. */
    private static final long WAITING_NANOS = SECONDS.toNanos(1);

    /** An instance counts as serving for this time after an answer, unless a later call has waited an eighth of it. */
    private static final long SERVING_NANOS = SECONDS.toNanos(2);

    /** When the instance last served a call, or null if it never has. */
    private @Nullable Long servedNanos;

    /** When the first call started that the instance has not served since, or null if there is none. */
    private @Nullable Long unservedNanos;

    /** When the first of those calls started that has caused no ping yet, or null if there is none. */
    @Nullable
    Long unprobedNanos;

    private @Nullable Long succeededNanos;
    private boolean hasFailed;

    void start(long nowNanos) {
        if (unservedNanos == null) {
            unservedNanos = nowNanos;
        }
        if (unprobedNanos == null) {
            unprobedNanos = nowNanos;
        }
    }

    void served(boolean isSuccess, long nowNanos) {
        servedNanos = nowNanos;
        succeededNanos = isSuccess ? servedNanos : succeededNanos;
        hasFailed = false;
        noCallWaits();
    }

    void failed() {
        hasFailed |= unservedNanos != null;
    }

    void noCallWaits() {
        if (!hasFailed) {
            unservedNanos = null;
            unprobedNanos = null;
        }
    }

    boolean hasSucceededSince(long nanos) {
        return succeededNanos != null && succeededNanos - nanos >= 0;
    }

    boolean isUnserved(long nowNanos) {
        return hasFailed || hasWaited(WAITING_NANOS, nowNanos);
    }

    boolean isServing(long nowNanos) {
        return servedNanos != null
                && nowNanos - servedNanos < SERVING_NANOS
                && !hasFailed
                && !hasWaited(SERVING_NANOS / 8, nowNanos);
    }

    private boolean hasWaited(long nanos, long nowNanos) {
        return unservedNanos != null && nowNanos - unservedNanos >= nanos;
    }
}
