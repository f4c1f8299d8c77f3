package io.gossipdiscovery.node;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.runtime.ProbeReport;
import io.gossipdiscovery.swim.runtime.SwimListener;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Detects and logs problems that an operator must fix: unreachable addresses and too much metadata.
 *
 * <p>If this node gets replies to its probes but is never probed itself, its advertised address is
 * probably wrong or blocked. Replies still arrive because they go to the probe's source address.
 */
final class Warnings implements SwimListener {
    /**
     * If this node gets this many probe replies without ever being probed itself, it warns that its
     * advertised address is unreachable.
     */
    private static final int MAX_REPLIES = 10;

    /**
     * How long the health report lists a local service as unreachable after another node reported
     * that it cannot connect to it. Does not affect load balancing.
     */
    private static final Duration REMEMBERED = Duration.ofMinutes(10);

    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private final NodeView view;
    private final Threads threads;

    /**
     * For each service instance of this node, when another node last reported a failed connection
     * to it.
     */
    private final Map<Instance.Key, Instant> reported = new ConcurrentHashMap<>();

    private int replies;
    private boolean isReached;
    private volatile boolean isUnreached;
    private boolean ignoresMetadata;

    Warnings(NodeView view, Threads threads) {
        this.view = view;
        this.threads = threads;
    }

    /** Returns whether other nodes seem unable to reach the advertised address. */
    boolean isUnreached() {
        return isUnreached;
    }

    /** Returns this node's service instances to which other nodes recently could not connect. */
    List<Instance> unreachableInstances() {
        Instant first = Instant.now().minus(REMEMBERED);
        reported.values().removeIf(time -> time.isBefore(first));
        return registered().filter(instance -> reported.containsKey(instance.key())).toList();
    }

    private Stream<Instance> registered() {
        return view.member(view.self().address()).stream()
                .flatMap(member -> member.instances().stream());
    }

    @Override
    public void probedBy(NodeId member) {
        isReached = true;
        if (isUnreached) {
            isUnreached = false;
            threads.log(() -> log.info("Other nodes can reach {} now", view.self().address()));
        }
    }

    @Override
    public void probeEnded(ProbeReport report) {
        if (!isReached && report.isAnswered() && ++replies == MAX_REPLIES) {
            isUnreached = true;
            threads.warn(
                    "Other nodes cannot reach this node at {}. Set advertise.address and"
                            + " advertise.port to where they can, and open the port for UDP and"
                            + " TCP.",
                    view.self().address());
        }
    }

    @Override
    public void instanceUnreachable(NodeId caller, String host, int port) {
        List<Instance> known = unreachableInstances();
        for (Instance instance : registered().toList()) {
            if (instance.status() == InstanceStatus.UP
                    && instance.host().equals(host)
                    && instance.port() == port) {
                reported.put(instance.key(), Instant.now());
                if (!known.contains(instance)) {
                    threads.warn(
                            "Node {} cannot connect to {} at {}:{}, although this application is"
                                    + " running. Check that this is the address that callers should"
                                    + " use (gossip.discovery.registration.host and port), and that"
                                    + " no firewall blocks it.",
                            caller.address(),
                            instance.service(),
                            host,
                            port);
                }
            }
        }
    }

    @Override
    public void packetRejected(Address about, Rejection reason) {
        if (reason == Rejection.METADATA_LIMIT && !ignoresMetadata) {
            ignoresMetadata = true;
            threads.warn(
                    "The metadata of all nodes together needs too much memory. This node ignores"
                            + " new metadata of {} and may not find its services. Register less"
                            + " metadata. Further cases are only counted"
                            + " (rejected.metadata_limit)",
                    about);
        }
    }
}
