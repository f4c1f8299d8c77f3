package io.gossipdiscovery.model;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A member of the cluster, as this node knows it at one moment. Immutable.
 *
 * @param incarnation a counter that the member raises to refute a suspicion
 * @param metadata what the member says about itself, or empty until this node has received it
 * @param isFlapping whether it failed and came back several times
 * @param isAvoided whether callers should avoid it: it is flapping, or it has not refuted a
 *     suspicion in the time that a healthy member needs
 */
public record Member(
        NodeId id,
        MemberStatus status,
        long incarnation,
        Optional<NodeMetadata> metadata,
        boolean isFlapping,
        boolean isAvoided) {

    /** Creates a member that callers avoid unless it is ALIVE. */
    public Member(
            NodeId id, MemberStatus status, long incarnation, Optional<NodeMetadata> metadata) {
        this(id, status, incarnation, metadata, false, status != MemberStatus.ALIVE);
    }

    /**
     * Returns a name for people: that of its first instance, such as {@code stock-7}, or its
     * address if its instances are not known.
     */
    public String name() {
        return firstInstance().map(Instance::name).orElseGet(() -> id.address().toString());
    }

    /** Returns the instance that the member registered first. */
    public Optional<Instance> firstInstance() {
        List<Instance> instances = instances();
        return instances.isEmpty() ? Optional.empty() : Optional.of(instances.get(0));
    }

    /** Returns a copy without labels and further instances, which needs little memory. */
    Member withFirstInstance() {
        if (metadata.isEmpty() || metadata.get().labels().isEmpty() && instances().size() <= 1) {
            return this;
        }
        Optional<NodeMetadata> first =
                metadata.map(
                        all ->
                                new NodeMetadata(
                                        all.version(),
                                        Collections.emptySortedMap(),
                                        firstInstance().stream().toList()));
        return new Member(id, status, incarnation, first, isFlapping, isAvoided);
    }

    /** Returns its instances, or an empty list until this node has received them. */
    public List<Instance> instances() {
        return metadata.map(NodeMetadata::instances).orElse(List.of());
    }

    /** Returns the status for callers: SUSPECT if they should avoid the live member. */
    public MemberStatus callerStatus() {
        if (!status.isLive()) {
            return status;
        }
        return isAvoided ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
    }

    /** Returns whether the catalog lists its services: it is live, and its metadata is known. */
    public boolean isVisible() {
        return status.isLive() && metadata.isPresent();
    }
}
