package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/**
 * The results of probing one Eureka client's port. {@link PortProbeEvaluator} decides whether a
 * failure is confirmed.
 *
 * <p>Failures normally count only after a probe has succeeded, because the bridge may be unable to
 * reach a client that callers can reach, and because Spring registers shortly before its web server
 * listens.
 */
final class PortState {
    /**
     * If a client's port starts refusing within this time of its connection closing, its process is
     * assumed to have stopped.
     */
    private static final long SAME_MOMENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The kind of port failure that the bridge has confirmed, if any. */
    enum Verdict {
        NONE,
        REFUSED,
        SILENT
    }

    Verdict verdict = Verdict.NONE;

    /**
     * The value of the evaluator's failure counter when this port last accepted a connection. It
     * shows whether the port has worked since another one began to fail.
     */
    long acceptedAfter;

    private boolean hasWorked;

    /**
     * Whether failed probes count even though none has succeeded yet. This is reset when the client
     * makes contact.
     */
    private boolean isExpectedOpen;

    /** How the latest probe has failed, or null if it has not. */
    private @Nullable Result failure;

    /**
     * The number of consecutive failed probes that cannot be attributed to the bridge's own
     * network.
     */
    private int failures;

    private long failingSinceNanos;
    private @Nullable Long disconnectedNanos;

    boolean hasWorked() {
        return hasWorked;
    }

    boolean isWorking() {
        return hasWorked && failure == null && verdict == Verdict.NONE;
    }

    /** Returns whether probes are failing, but the failure is not confirmed yet. */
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

    /**
     * Records that the client was taken over from a stopped bridge. It is not just starting, so its
     * port should already be open.
     */
    void expectOpen() {
        isExpectedOpen = true;
    }

    void accepted() {
        hasWorked = true;
        failure = null;
        failures = 0;
        // A successful probe clears only a timeout. After a refused connection, another process may
        // have taken the port, so the client itself must make contact.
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

    /**
     * Records a heartbeat. This clears a confirmed failure, and further failures are ignored until
     * a probe has succeeded again.
     */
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
