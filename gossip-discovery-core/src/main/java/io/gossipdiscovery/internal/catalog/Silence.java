package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The calls to one instance since it last served one. A status from 502 to 504 does not end a silence, because it may
 * come from a proxy, but it clears the evidence of the calls before it. Guarded by its {@link ServiceAnswers}.
 */
final class Silence {
    final Target target;

    /** When the first call started that the instance has not served. */
    final long unservedNanos;

    /** Whether a call has failed, or was answered with a status from 502 to 504. */
    boolean hasFailed;

    /** The calls since the last answer of any status. They wait, have failed or were cancelled. */
    int calls;

    long firstCallNanos;
    long lastCallNanos;

    /** The counters of the whole service before the first and at the last of these calls. */
    long serviceCallsBefore;

    long serviceAnswersBefore;
    long serviceCallsAtLast;

    int timeouts;
    int failedConnections;

    /** How the latest connection has failed. */
    @Nullable
    Failure connectionFailure;

    /** When the first call started that has caused no probe yet, or null if there is none. */
    @Nullable
    Long unprobedNanos;

    /** The entry whose member is being probed, until that replies. */
    @Nullable
    CatalogEntry probed;

    boolean isNodeSilent;

    /** Since when the evidence has sufficed to pass over the instance, or null if it does not now. */
    @Nullable
    Long unresponsiveNanos;

    boolean wasUnresponsive;

    /** Since when the catalog has listed the instance as up, as far as this silence goes back. */
    long upNanos;

    Silence(Target target, long nowNanos) {
        this.target = target;
        unservedNanos = nowNanos;
        upNanos = nowNanos;
    }

    void clearCalls() {
        calls = 0;
        timeouts = 0;
        failedConnections = 0;
        connectionFailure = null;
        unresponsiveNanos = null;
    }
}
