package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.registry.PortState.Verdict;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.gossipdiscovery.model.Holding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decides which failed probes a bridge believes. A firewall in front of the bridge looks like the
 * end of all its clients, so the first failure of a port makes the bridge probe others at once. It
 * believes the failure only if it reaches at least as many ports as it has lost.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
final class PortProbeEvaluator {
    /** The number of other ports that are probed at once if one begins to fail. */
    private static final int WITNESSES = 32;

    private final Collection<Lease> leases;
    private final Consumer<Lease> probeNow;

    /** The number of times that a port has begun to fail. */
    private long newFailures;

    private boolean hasOpenCases;
    private boolean suspectsItself;

    /**
     * Creates the evaluator for the clients of one bridge.
     *
     * @param leases a live view
     */
    PortProbeEvaluator(Collection<Lease> leases, Consumer<Lease> probeNow) {
        this.leases = leases;
        this.probeNow = probeNow;
    }

    /**
     * Records the result of a probe, and returns the leases whose ports are now confirmed to have
     * failed.
     */
    List<Lease> probed(Lease lease, Result result, long nowNanos) {
        PortState port = lease.port;
        if (result == Result.ACCEPTED) {
            port.accepted();
            port.acceptedAfter = newFailures;
            return hasOpenCases ? decide() : List.of();
        }
        boolean wasFailing = port.isFailing();
        port.failed(result, nowNanos);
        if (!wasFailing && port.isFailing()) {
            newFailures++;
            leases.stream().filter(it -> it.port.isWorking()).limit(WITNESSES).forEach(probeNow);
        }
        return port.isFailing() ? decide() : List.of();
    }

    private List<Lease> decide() {
        List<Lease> failing = new ArrayList<>();
        int working = 0;
        int reached = 0;
        boolean hasUnreached = false;
        for (Lease it : leases) {
            if (it.port.isFailing()) {
                failing.add(it);
            } else if (it.port.isWorking()) {
                working++;
                reached += it.port.acceptedAfter == newFailures ? 1 : 0;
            } else {
                hasUnreached |= it.port.verdict == Verdict.NONE && it.instance().canBeProbed();
            }
        }
        hasOpenCases = !failing.isEmpty();
        // Ignore clients that closed their connection just as their port began to refuse. They have
        // really stopped, because a firewall would not cause both.
        int lost = (int) failing.stream().filter(it -> !it.port.hasDisconnected()).count();
        int unknown = Math.max(0, Math.min(WITNESSES, working) - reached);
        // A single failure is accepted without a working port to compare with, unless ports that
        // were never reachable suggest a firewall.
        boolean isCredible = lost + unknown <= Math.max(hasUnreached ? 0 : 1, reached);
        suspectsItself = lost > Math.max(1, working);

        List<Lease> judged = new ArrayList<>();
        for (Lease it : failing) {
            Verdict evidence = it.port.evidence();
            // If the port refuses connections and the heartbeats are missing too, the client has
            // really stopped.
            boolean hasEnded =
                    evidence == Verdict.REFUSED && it.holding != Holding.ELSEWHERE && reached > 0;
            if (evidence != Verdict.NONE && (isCredible || hasEnded)) {
                it.port.verdict = evidence;
                judged.add(it);
            } else if (suspectsItself || !isCredible && unknown == 0) {
                // Discard the failure. Otherwise, it would be confirmed as soon as the first other
                // port recovers.
                it.port.excuse();
            }
        }
        return judged;
    }

    /**
     * Returns whether so many ports fail that the bridge assumes a fault in its own network and
     * ignores the failures.
     */
    boolean suspectsItself() {
        return suspectsItself && leases.stream().anyMatch(it -> it.port.isFailing());
    }
}
