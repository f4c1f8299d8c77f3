package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's record of a service instance that has stopped, crashed or been deregistered. Immutable.
 *
 * @param node the node that registered the instance. Another process may have its address now
 * @param instance what that node last registered
 * @param cause how the instance ended
 * @param at when the instance ended, or when the node that keeps this record found out
 * @param evidence why the node was declared dead if {@code cause} is DIED, otherwise null
 */
public record TerminatedInstance(
        NodeId node,
        Instance instance,
        Cause cause,
        Instant at,
        @Nullable FailureEvidence evidence) {

    /**
     * Returns whether the instance crashed, meaning that its node died or restarted without a
     * graceful shutdown while the instance was not DRAINING.
     */
    public boolean isCrash() {
        return (cause == Cause.DIED || cause == Cause.REPLACED) && instance.status() != InstanceStatus.DRAINING;
    }

    /** Returns whether a crashed process is known to have ended. Otherwise, only its silence is known. */
    public boolean hasCertainlyEnded() {
        return cause == Cause.REPLACED || evidence == FailureEvidence.CONNECTION_REFUSED;
    }

    /** Returns whether the instance crashed before it had become ready. The starter ends a failed start in that way. */
    public boolean isFailedStart() {
        return isCrash() && instance.status() == InstanceStatus.STARTING;
    }

    /**
     * Returns the instances of a service that have died, and that neither the catalog still has nor
     * a later process has replaced. They are shown beside the running ones.
     *
     * @param ended the terminated instances of the service, oldest first
     */
    public static List<TerminatedInstance> dead(List<TerminatedInstance> ended, List<CatalogEntry> listed) {
        List<TerminatedInstance> dead = new ArrayList<>();
        for (TerminatedInstance it : ended) {
            dead.removeIf(earlier -> !earlier.node.equals(it.node) && earlier.sharesAddress(it.node, it.instance));
            if (it.cause == Cause.DIED || it.cause == Cause.REPLACED) {
                dead.add(it);
            }
        }
        Set<String> hosts = dead.stream().map(it -> it.instance.host()).collect(Collectors.toSet());
        Set<Address> nodes = dead.stream().map(it -> it.node.address()).collect(Collectors.toSet());
        listed.stream()
                .filter(it -> hosts.contains(it.instance().host())
                        || nodes.contains(it.node().address()))
                .forEach(it -> dead.removeIf(gone -> gone.sharesAddress(it.node(), it.instance())));
        // Each process that has started after a crash replaces one instance, once it is healthy. If it crashes too,
        // only its own crash remains.
        Stream.concat(
                        listed.stream()
                                .filter(it -> !dead.isEmpty() && Router.isHealthy(List.of(it)))
                                .map(CatalogEntry::node),
                        dead.stream().map(TerminatedInstance::node))
                .map(NodeId::started)
                .sorted()
                .toList()
                .forEach(start -> dead.stream()
                        .filter(it -> it.at.isBefore(start))
                        .reduce((earlier, later) -> later)
                        .ifPresent(dead::remove));
        return dead;
    }

    private boolean sharesAddress(NodeId otherNode, Instance other) {
        return node.address().equals(otherNode.address())
                || other.port() != 0
                        && other.port() == instance.port()
                        && other.host().equals(instance.host());
    }

    /** The reason why an instance is no longer registered. Later versions may add causes. */
    public enum Cause {
        /**
         * The instance was deregistered while its node kept running. If that node is an agent, its program may have
         * either stopped or crashed.
         */
        DEREGISTERED,
        /** The node left the cluster in an orderly way. */
        LEFT,
        /** The node was declared dead. */
        DIED,
        /**
         * A new process started at the node's address before the old one was declared dead, as
         * happens when it restarts quickly after a crash.
         */
        REPLACED,
        /**
         * This node did not observe why the instance stopped. The instance's node disappeared while this node was
         * paused.
         */
        UNKNOWN
    }
}
