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
     * The value of {@code PortProbeEvaluator.newFailures} at the last successful probe of this
     * port. If the two are still equal, the bridge has reached this port since another port last
     * started to fail.
     */
    long acceptedAfter;

    private boolean hasWorked;

    /**
     * Whether the port should already be open, so that failed probes count even before the first
     * successful probe. Set by {@link #expectOpen}, and cleared by the client's next heartbeat.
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
     * Returns whether the client's connection to the bridge closed at about the time that its port
     * began to refuse connections. That indicates a stopped process rather than a firewall.
     */
    boolean hasDisconnected() {
        return failure == Result.REFUSED
                && disconnectedNanos != null
                && Math.abs(disconnectedNanos - failingSinceNanos) < SAME_MOMENT_NANOS;
    }

    /**
     * Returns the failure that this port's probes indicate, if any, without considering whether the
     * bridge's own network is at fault.
     */
    Verdict evidence() {
        if (failure == Result.REFUSED && failures > 0) {
            return Verdict.REFUSED;
        }
        return failures >= TcpProbe.MAX_SILENT ? Verdict.SILENT : Verdict.NONE;
    }

    /**
     * Makes failed probes count even before a probe has succeeded. This is for a client taken over
     * from a stopped bridge, which has been running for a while and should have its port open.
     */
    void expectOpen() {
        isExpectedOpen = true;
    }

    void accepted() {
        hasWorked = true;
        failure = null;
        failures = 0;
        // A port that had only timed out is considered healthy again. A port that had refused
        // connections may now belong to another process, so that verdict stays until the client
        // sends a heartbeat.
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

    /**
     * Resets the count of failed probes. Called if the bridge's own network is their likely cause.
     */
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
