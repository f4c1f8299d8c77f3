package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.spi.TcpProbe;
import io.gossipdiscovery.spi.TcpProbe.Result;

/**
 * Decides from the probes of a client's port whether to list it. Has no clock and does no I/O.
 *
 * <p>A failure counts only after a probe has worked. The bridge may be unable to reach a client
 * that callers reach, and Spring registers a moment before its web server listens.
 */
final class PortState {
    /** What the probes say. */
    enum Verdict {
        NONE,
        REFUSED,
        SILENT
    }

    /**
     * The machines that the bridge has reached at some time.
     *
     * @param failing those on which all ports {@linkplain #isFailing fail} now
     */
    record Machines(int all, int failing) {
        /** Returns whether the bridge's own network is the likely cause. */
        boolean areMostFailing() {
            return 2 * failing > all;
        }
    }

    private Verdict verdict = Verdict.NONE;
    private boolean hasWorked;
    private int timeouts;

    /** Whether the client has spoken since its port began to refuse. */
    private boolean isHeard;

    /** Whether the client has proved a verdict wrong. Then only its lease counts. */
    private boolean isRefuted;

    Verdict verdict() {
        return verdict;
    }

    boolean hasWorked() {
        return hasWorked;
    }

    /** Returns whether the probes fail in a way that the network could explain. */
    boolean isFailing() {
        return timeouts > 0 || isRefuted || verdict == Verdict.REFUSED && isHeard;
    }

    void probed(Result result, Machines machines) {
        if (result == Result.ACCEPTED) {
            accepted();
        } else if (result == Result.LOCAL_ERROR || !hasWorked || isRefuted) {
            return;
        } else if (verdict == Verdict.REFUSED) {
            boolean isFirewall = machines.areMostFailing() && machines.failing() > 1;
            if (isHeard && (isFirewall || result == Result.NO_REPLY)) {
                refute();
            }
        } else if (result == Result.REFUSED) {
            verdict = Verdict.REFUSED;
            isHeard = false;
            timeouts = 0;
        } else {
            timeouts = machines.areMostFailing() ? 1 : Math.min(TcpProbe.MAX_SILENT, timeouts + 1);
            verdict = timeouts == TcpProbe.MAX_SILENT ? Verdict.SILENT : verdict;
        }
    }

    private void accepted() {
        hasWorked = true;
        isRefuted = false;
        timeouts = 0;
        // After a refusal, another process may have the port. Only the client can tell.
        if (verdict == Verdict.SILENT || isHeard) {
            verdict = Verdict.NONE;
        }
    }

    /** Records a heartbeat or a registration. */
    void heard() {
        isHeard = true;
        if (verdict == Verdict.SILENT) {
            refute();
        }
    }

    private void refute() {
        verdict = Verdict.NONE;
        isRefuted = true;
    }
}
