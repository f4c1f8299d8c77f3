package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All members that this node knows, itself included. Records each change, so that {@code Swim} can
 * pass it on.
 */
public final class MemberList {
    /** Maximum number of members. Rumors about further ones are rejected. */
    public static final int CAPACITY = 20_000;

    private final RandomGenerator random;
    private final JoinProgress join;
    private final RejoinHandler rejoinHandler;
    private final Map<Address, TrackedMember> byAddress = new LinkedHashMap<>();
    private final List<TrackedMember> live = new ArrayList<>(); // without this node

    private final FormerMembers former;
    private final Queue<MemberChange> changes = new ArrayDeque<>();
    private final TrackedMember self;
    private long viewHash;

    /** The part of the {@link MetadataLimit} that the members use. */
    long limitedBytes;

    /** Creates an empty list. {@link LocalMember#start} adds this node. */
    public MemberList(SwimContext context, NodeId self) {
        this.former = new FormerMembers(context);
        this.random = context.random();
        this.join = new JoinProgress(context, this);
        this.rejoinHandler = new RejoinHandler(context, this);
        this.self = new TrackedMember(self, MemberStatus.ALIVE, 1);
    }

    public TrackedMember self() {
        return self;
    }

    public @Nullable TrackedMember get(Address address) {
        return byAddress.get(address);
    }

    /** Returns the member with exactly this id, or null if its address is unknown or belongs to another generation. */
    public @Nullable TrackedMember get(NodeId id) {
        TrackedMember member = get(id.address());
        return member != null && member.id().equals(id) ? member : null;
    }

    /** Returns the member if its id matches exactly and it is ALIVE or SUSPECT, else null. */
    public @Nullable TrackedMember getLive(NodeId id) {
        TrackedMember member = get(id);
        return member != null && member.isLive() ? member : null;
    }

    /** All members, this node first, then in the order in which they became known. */
    public Collection<TrackedMember> all() {
        return Collections.unmodifiableCollection(byAddress.values());
    }

    /** All ALIVE and SUSPECT members except this node, in no particular order. */
    public List<TrackedMember> live() {
        return Collections.unmodifiableList(live);
    }

    /** Number of ALIVE and SUSPECT members, this node included. */
    public int clusterSize() {
        return live.size() + 1;
    }

    /** Hash of all live members and their metadata. Nodes that agree have equal hashes. */
    public long viewHash() {
        return viewHash;
    }

    /** Returns the tracker of this node's progress in joining the cluster. */
    public JoinProgress join() {
        return join;
    }

    /** Handles the return of this node after it was out of touch with the cluster. */
    public RejoinHandler rejoinHandler() {
        return rejoinHandler;
    }

    /**
     * Returns the members that were removed from this list without leaving gracefully, and so may
     * still be running behind a network partition.
     */
    public FormerMembers former() {
        return former;
    }

    /** Returns up to {@code count} distinct live members that match, chosen at random. */
    public List<TrackedMember> sample(int count, Predicate<TrackedMember> matches) {
        List<TrackedMember> sample = new ArrayList<>(count);
        // A partial Fisher-Yates shuffle in place.
        for (int i = 0; i < live.size() && sample.size() < count; i++) {
            swap(i, i + random.nextInt(live.size() - i));
            if (matches.test(live.get(i))) {
                sample.add(live.get(i));
            }
        }
        return sample;
    }

    /** Removes and returns the oldest change that was not handled yet, or null. */
    public @Nullable MemberChange nextChange() {
        return changes.poll();
    }

    boolean isFull() {
        return byAddress.size() >= CAPACITY;
    }

    private void include(TrackedMember member, int sign) {
        viewHash += sign * member.hash();
        limitedBytes += (long) sign * MetadataLimit.counted(member.heapBytes());
    }

    void add(TrackedMember member, Rumor cause, boolean mustGossip) {
        byAddress.put(member.address(), member);
        former.remove(member.address());
        include(member, 1);
        updateLive(member);
        changes.add(new MemberChange(member, null, member.snapshot(), cause, mustGossip));
    }

    /**
     * Changes a member and queues a {@link MemberChange} to inform the rest of the protocol.
     *
     * @param cause the rumor that led to the change, or null if there is none
     * @param mustGossip whether to pass that rumor on to other nodes
     * @param change the code that modifies {@code member}
     */
    void update(TrackedMember member, @Nullable Rumor cause, boolean mustGossip, Runnable change) {
        MemberSnapshot before = member.snapshot();
        include(member, -1);
        change.run();
        member.snapshot = null;
        include(member, 1);
        updateLive(member);
        if (before.metadata() == null && member.metadata() != null) {
            join.memberArrived();
        }
        changes.add(new MemberChange(member, before, member.snapshot(), cause, mustGossip));
    }

    void remove(TrackedMember member) {
        if (!byAddress.remove(member.address(), member)) {
            return;
        }
        include(member, -1);
        removeLive(member);
        if (member.status() != MemberStatus.LEFT) {
            former.add(member.id());
        }
        changes.add(new MemberChange(member, member.snapshot(), null, null, false));
    }

    private void updateLive(TrackedMember member) {
        if (!member.isLive()) {
            removeLive(member);
        } else if (member.liveIndex < 0 && member != self) {
            member.liveIndex = live.size();
            live.add(member);
        }
    }

    private void removeLive(TrackedMember member) {
        if (member.liveIndex >= 0) {
            swap(member.liveIndex, live.size() - 1);
            live.remove(live.size() - 1);
            member.liveIndex = -1;
        }
    }

    private void swap(int a, int b) {
        Collections.swap(live, a, b);
        live.get(a).liveIndex = a;
        live.get(b).liveIndex = b;
    }
}
