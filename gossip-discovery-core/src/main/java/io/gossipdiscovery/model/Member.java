package io.gossipdiscovery.model;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A member of the cluster, as this node knows it at one moment. Immutable.
 *
 * @param incarnation a counter that the member raises to refute a suspicion
 * @param metadata what the member says about itself, or empty until this node has received it
 * @param isFlapping whether the member failed and came back several times
 * @param isAvoided whether callers should prefer other members, because this one is flapping or has
 *     not refuted a suspicion promptly
 */
public record Member(
        NodeId id,
        MemberStatus status,
        long incarnation,
        Optional<NodeMetadata> metadata,
        boolean isFlapping,
        boolean isAvoided) {

    /**
     * Creates a member with no record of repeated failures. Load balancers avoid it unless it is
     * ALIVE.
     */
    public Member(
            NodeId id, MemberStatus status, long incarnation, Optional<NodeMetadata> metadata) {
        this(id, status, incarnation, metadata, false, status != MemberStatus.ALIVE);
    }

    /**
     * Returns a display name: the name of the first instance, such as {@code stock-7}, or the
     * member's address if no instance is known.
     */
    public String name() {
        return firstInstance().map(Instance::name).orElseGet(() -> id.address().toString());
    }

    /** Returns the instance that the member registered first. */
    public Optional<Instance> firstInstance() {
        List<Instance> instances = instances();
        return instances.isEmpty() ? Optional.empty() : Optional.of(instances.get(0));
    }

    /** Returns this member with only its first instance and no labels, to save memory. */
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

    /** Returns the member's instances, or an empty list until its metadata has arrived. */
    public List<Instance> instances() {
        return metadata.isPresent() ? metadata.get().instances() : List.of();
    }

    /**
     * Returns the status for load balancing. DEAD and LEFT are returned unchanged. Any other member
     * counts as SUSPECT if {@link #isAvoided} is true, and otherwise as ALIVE.
     */
    public MemberStatus callerStatus() {
        if (!status.isLive()) {
            return status;
        }
        return isAvoided ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
    }

    /** Returns whether this member is live and has metadata, so the catalog lists its services. */
    public boolean isVisible() {
        return status.isLive() && metadata.isPresent();
    }
}
