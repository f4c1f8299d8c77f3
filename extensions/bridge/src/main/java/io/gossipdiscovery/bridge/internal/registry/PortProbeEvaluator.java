package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.registry.PortState.Verdict;
import io.gossipdiscovery.internal.shared.TcpProbe.Result;
import io.gossipdiscovery.model.Holding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decides whether a failed port probe means that a Eureka client has stopped. The fault may instead
 * be on the bridge's side, such as a firewall that blocks all of its probes. When a port first
 * fails, the ports of other clients are therefore probed for comparison. The failure is confirmed
 * only if at least as many ports are reachable as are failing.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
final class PortProbeEvaluator {
    /**
     * The number of other Eureka clients that are probed immediately when one client's port becomes
     * unreachable. The results show whether this node's own network is at fault.
     */
    private static final int WITNESSES = 32;

    private final Collection<Lease> leases;
    private final Consumer<Lease> probeNow;

    /**
     * Counts how often any client's port has started to fail. It serves as a logical clock: each
     * successful probe is stamped with the current count, which later shows whether the probe
     * succeeded before or after the latest failure began.
     */
    private long newFailures;

    private boolean hasOpenCases;
    private boolean suspectsItself;

    /**
     * Creates the evaluator for the clients of one bridge.
     *
     * @param leases the registry's leases, as a collection that reflects later changes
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
        // Count the failures that a firewall could explain. A client that closed its connection
        // just as its port began to refuse is not counted, because it has really stopped.
        int unexplained = (int) failing.stream().filter(it -> !it.port.hasDisconnected()).count();
        int unknown = Math.max(0, Math.min(WITNESSES, working) - reached);
        // Blame the clients only if the bridge's own network seems to work. The evidence for that
        // is the ports that have accepted a connection since the latest failure began ("reached").
        // They must be at least as many as the failures counted above, plus the ports whose result
        // is still missing ("unknown"). A single failure needs no such evidence, unless a port that
        // was never reachable suggests a firewall.
        boolean isCredible = unexplained + unknown <= Math.max(hasUnreached ? 0 : 1, reached);
        suspectsItself = unexplained > Math.max(1, working);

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
                // The bridge's own network is probably at fault, so reset this port's failure
                // count. Otherwise, the client would be declared unreachable as soon as other ports
                // recover.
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
