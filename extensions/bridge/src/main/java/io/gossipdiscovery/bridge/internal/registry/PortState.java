package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/**
 * What the probes of one client's port have shown. {@link PortProbeEvaluator} decides whether to believe
 * a failure.
 *
 * <p>A failure counts only after a probe has worked. The bridge may be unable to reach a client
 * that callers reach, and Spring registers a moment before its web server listens.
 */
final class PortState {
    /** A process has ended if its port refuses within this time of the end of its connection. */
    private static final long SAME_MOMENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The failure that the bridge believes. */
    enum Verdict {
        NONE,
        REFUSED,
        SILENT
    }

    Verdict verdict = Verdict.NONE;

    /** The number of ports that had begun to fail when this one last accepted a connection. */
    long acceptedAfter;

    private boolean hasWorked;

    /** Whether a failure counts although no probe has worked, until the client speaks. */
    private boolean isExpectedOpen;

    /** How the latest probe has failed, or null if it has not. */
    private @Nullable Result failure;

    /** The number of such failures in a row that no fault of the bridge explains. */
    private int failures;

    private long failingSinceNanos;
    private @Nullable Long disconnectedNanos;

    boolean hasWorked() {
        return hasWorked;
    }

    boolean isWorking() {
        return hasWorked && failure == null && verdict == Verdict.NONE;
    }

    /** Returns whether the probes fail, and the bridge has not believed that yet. */
    boolean isFailing() {
        return failure != null && verdict == Verdict.NONE;
    }

    /**
     * Returns whether the client closed its connection to the bridge as its port began to refuse.
     */
    boolean hasDisconnected() {
        return failure == Result.REFUSED
                && disconnectedNanos != null
                && Math.abs(disconnectedNanos - failingSinceNanos) < SAME_MOMENT_NANOS;
    }

    /** Returns the verdict that the probes of this port alone would give. */
    Verdict evidence() {
        if (failure == Result.REFUSED && failures > 0) {
            return Verdict.REFUSED;
        }
        return failures >= TcpProbe.MAX_SILENT ? Verdict.SILENT : Verdict.NONE;
    }

    /** Records that the client comes from a bridge that has ended, so it is not just starting. */
    void expectOpen() {
        isExpectedOpen = true;
    }

    void accepted() {
        hasWorked = true;
        failure = null;
        failures = 0;
        // After a refusal, another process may have the port. Only the client can tell.
        if (verdict == Verdict.SILENT) {
            verdict = Verdict.NONE;
        }
    }

    void failed(Result result, long nowNanos) {
        if (hasWorked || isExpectedOpen) {
            failingSinceNanos = failure == null ? nowNanos : failingSinceNanos;
            failures = result == failure ? failures + 1 : 1;
            failure = result;
        }
    }

    /** Forgets the failures so far, because a fault of the bridge explains them. */
    void excuse() {
        failures = 0;
    }

    /** Records that the connection on which the client sent its heartbeats has closed. */
    void disconnected(long nowNanos) {
        if (!hasDisconnected()) {
            disconnectedNanos = nowNanos;
        }
    }

    /** Records a heartbeat. It refutes a verdict, and then only a probe that works counts again. */
    void heard() {
        disconnectedNanos = null;
        isExpectedOpen = false;
        if (verdict != Verdict.NONE || !hasWorked) {
            verdict = Verdict.NONE;
            hasWorked = false;
            failure = null;
            failures = 0;
        }
    }
}
