package io.gossipdiscovery.sites.internal.exports;

import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sites.internal.link.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node knows enough of its cluster to send the list of instances to other
 * sites. Until then, polls get an error, which makes the polling site keep the instances that it
 * has. An incomplete list would make it remove running instances. Not thread-safe.
 */
final class ExportReadiness {
    private final ClusterNode node;
    private final List<String> exported;

    /**
     * This node's id at the time it became ready to export, or null while it is not ready. If the
     * node's id changes, readiness is checked again.
     */
    private @Nullable NodeId learnedAs;

    private long learnedNanos;
    private boolean isCutOff;
    private List<Member> counted = List.of();

    /**
     * For each service name, the number of UP instances on members that do not reply to this node.
     */
    private Map<String, Long> unseen = Map.of();

    /**
     * Creates the readiness state for a node that has just started.
     *
     * @param exported the services that any link of the node exports
     */
    ExportReadiness(ClusterNode node, List<String> exported) {
        this.node = node;
        this.exported = exported;
    }

    /**
     * Returns whether this node's member list is complete enough to export services to other sites.
     * There is no timeout after which an incomplete list is accepted.
     */
    boolean isReady(long nowNanos) {
        if (!node.isWorking()
                || node.isIsolated()
                || isCutOff()
                || learnedAs != null && isNew(nowNanos) && isOnIsland()) {
            learnedAs = null;
        } else if (!node.self().equals(learnedAs)) {
            learnedAs = !node.joinStatus().isJoining() && knowsMembers() ? node.self() : null;
            learnedNanos = nowNanos;
        }
        return learnedAs != null;
    }

    /**
     * Returns whether all peers have stopped replying, in which case this node may be at fault. It
     * then stops exporting until a peer replies again, and other sites keep the instances that they
     * already know.
     */
    private boolean isCutOff() {
        List<Member> peers = node.members().stream().skip(1).toList();
        if (peers.stream().anyMatch(it -> it.status().isLive() && !it.isUnresponsive())) {
            isCutOff = false;
        } else if (peers.stream().anyMatch(it -> it.status() != MemberStatus.LEFT)) {
            isCutOff = !isSiteOfOneNode();
        }
        return isCutOff;
    }

    private boolean knowsMembers() {
        List<Member> live =
                node.members().stream().filter(it -> it.status().isLive()).toList();
        return live.stream().allMatch(Member::isVisible)
                && !isOnIsland()
                && (live.size() > 1 || node.joinStatus().isWholeCluster() || isSiteOfOneNode());
    }

    /**
     * Returns whether this node seems to be separated from the applications of its cluster, for
     * example by a wrong key or a firewall. Such a node sees no instance of any exported service.
     * In addition, its member list lacks a seed or has no live application.
     *
     * <p>Any member without links to other sites counts as an application. A new member may not
     * have announced its links yet, so this check is repeated while {@link #isNew} is true.
     */
    private boolean isOnIsland() {
        return !node.self().address().isLoopback()
                && !exported.isEmpty()
                && (node.joinStatus().lacksSeed()
                        || node.members().stream()
                                .noneMatch(
                                        it -> it.status().isLive() && it.links().isEmpty()))
                && exported.stream()
                        .flatMap(it -> node.catalog().all(it).stream())
                        .noneMatch(CatalogEntry::isRegistered);
    }

    /**
     * Returns whether this site seems to be a single-node setup, in which having no peers is
     * normal. That is assumed if this node has a loopback address and registers at least one
     * instance that is not imported from another site.
     */
    private boolean isSiteOfOneNode() {
        return node.self().address().isLoopback()
                && Stream.concat(node.members().get(0).instances().stream(), node.externalInstances().all().stream())
                        .anyMatch(it -> it.site().isEmpty());
    }

    /**
     * Returns whether most instances of the exported services are on members that do not reply to
     * this node. That suggests that this node is on the smaller side of a network partition. A node
     * on the larger side may be able to export a more complete list.
     */
    boolean isInMinority(ExportedServices.Export export) {
        if (node.members() != counted) {
            counted = node.members();
            unseen = counted.stream()
                    .filter(it -> it.isSilent() || it.isUnresponsive())
                    .flatMap(ExportReadiness::runningBeside)
                    .filter(it -> it.status() == InstanceStatus.UP)
                    .collect(Collectors.groupingBy(it -> it.key().service(), Collectors.counting()));
        }
        return export.services().stream()
                        .mapToLong(it -> unseen.getOrDefault(it, 0L))
                        .sum()
                > export.callable();
    }

    private static Stream<Instance> runningBeside(Member member) {
        return Stream.concat(
                member.instances().stream(),
                member.externalInstances().stream()
                        .filter(it -> it.state() == ExternalState.BESIDE && !it.isDeregistered())
                        .map(ExternalInstance::instance));
    }

    /**
     * Returns whether this node joined so recently that its member list may still be incomplete.
     * For example, after this node or its seed has restarted, the other members need a few seconds
     * to reconnect.
     */
    boolean isNew(long nowNanos) {
        return nowNanos - learnedNanos < ReadinessTracker.REUNION_NANOS;
    }

    /**
     * Returns the time in nanoseconds at which this node last became ready to export. If two calls
     * return different values, readiness was interrupted between them, for example by a network
     * partition.
     */
    long period() {
        return learnedNanos;
    }
}
