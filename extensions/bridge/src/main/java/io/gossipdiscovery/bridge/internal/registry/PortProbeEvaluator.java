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
     * A counter that increases each time a client's port starts to fail. A successful probe saves
     * the current value in the state of its port. If the saved value is still current, that port
     * has been reached since the latest failure began.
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
        // Ports that have accepted a connection since the latest port began to fail show that the
        // bridge's network works. Trust the failures if there are at least as many of these ports
        // as unexplained failures. Cross-checks of other ports that have not succeeded yet
        // ("unknown") count as failures here. A single failure needs no such proof, unless some
        // ports have never been reachable, which suggests a firewall.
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
