package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/**
 * The results of probing one Eureka client's port. {@link PortProbeEvaluator} decides whether a
 * failure is confirmed.
 *
 * <p>Failed probes are normally ignored until one probe has succeeded. The port may be reachable
 * for callers but not for this bridge. It may also not be open yet, because a Spring application
 * registers shortly before its web server listens.
 */
final class PortState {
    /**
     * A client's process is assumed to have stopped if two events occur within this time of each
     * other: its connection to the bridge closes, and its own port starts to refuse connections.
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
     * The value of {@code PortProbeEvaluator.newFailures} at this port's last successful probe. It
     * shows whether this port has been reached since another client's port last began to fail. If
     * so, the bridge's own network is probably not the cause of that failure.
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
     * Declares that the client's port should already be open. Normally, failed probes are ignored
     * until one has succeeded, because the client may still be starting. Call this method for a
     * client that has been running for a while, such as one taken over from a stopped bridge.
     */
    void expectOpen() {
        isExpectedOpen = true;
    }

    void accepted() {
        hasWorked = true;
        failure = null;
        failures = 0;
        // The port has accepted a connection. If it was marked SILENT because of timeouts, it now
        // counts as healthy again. If it was marked REFUSED, another process may have taken the
        // port since, so it stays REFUSED until the client sends a heartbeat.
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
     * Resets the count of failed probes. Called when the failures were probably caused by the
     * bridge's own network rather than by the client.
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
     * Records a heartbeat, which proves that the client is running. If probes had marked the
     * client's port as unreachable, they were misleading, so the mark is removed. Further failed
     * probes are then ignored until one has succeeded.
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
