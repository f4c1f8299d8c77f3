package io.gossipdiscovery.internal.join;

import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.diagnostics.JoinStatus.State;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides whether this node has joined its cluster. Everything that waits for the join reads this
 * answer. It has no clock and does no I/O. One thread updates it, and any thread may read it.
 */
public final class JoinTracker {

    private final Supplier<List<Member>> members;
    private final Supplier<List<SeedLookup>> seeds;
    private final boolean hasConfiguredSeeds;

    /**
     * The join state according to the protocol. It is never {@code ALONE}, because {@link #status} derives that state
     * from the seeds.
     */
    private volatile State progress = State.JOINING;

    /**
     * Creates the tracker of a node that is starting.
     *
     * @param members supplies the members that the application sees, this node first
     * @param hasConfiguredSeeds whether the settings name seeds. Further seed sources do not count
     */
    public JoinTracker(Supplier<List<Member>> members, Supplier<List<SeedLookup>> seeds, boolean hasConfiguredSeeds) {
        this.members = members;
        this.seeds = seeds;
        this.hasConfiguredSeeds = hasConfiguredSeeds;
    }

    /**
     * Records the progress of the protocol. Call this after publishing the members, so that the catalog is complete
     * when the application sees that the node has joined.
     *
     * @param expectsMembers whether the protocol has just started and expects further members. This is also true after
     *     an internal restart, which does not return the state to {@code JOINING}, because the old catalog stays valid
     * @return whether this node has joined
     */
    public boolean update(boolean expectsMembers, boolean hasViewOfPeer) {
        if (hasViewOfPeer) {
            progress = State.JOINED;
        } else if (!expectsMembers || progress == State.JOINED) {
            progress = State.SEARCHING;
        }
        return progress == State.JOINED;
    }

    boolean hasJoined() {
        return progress == State.JOINED;
    }

    /** Returns whether the node knows another live member. */
    boolean hasPeer() {
        return members.get().stream().skip(1).anyMatch(it -> it.status().isLive());
    }

    public JoinStatus status() {
        State state = progress; // read first, so that the members are at least as recent
        List<Member> known = members.get();
        if (known.isEmpty()) {
            return new JoinStatus(State.JOINING, true); // the protocol has not started yet
        }
        Address self = known.get(0).id().address();
        List<SeedLookup> lookups = seeds.get();
        boolean isAlone = state != State.JOINING && hasNoOtherSeed(lookups, self) && !hasPeer();
        boolean lacksSeed = !self.isLoopback() && lookups.stream().anyMatch(it -> isMissing(it, known));
        return new JoinStatus(isAlone ? State.ALONE : state, lacksSeed);
    }

    /**
     * Returns whether this node has no seeds other than itself. Returns false if a lookup is pending, or if seeds are
     * configured but none has resolved to an address, because one may still resolve later.
     */
    private boolean hasNoOtherSeed(List<SeedLookup> lookups, Address self) {
        List<Address> found =
                lookups.stream().flatMap(it -> it.addresses().stream()).toList();
        return lookups.stream().noneMatch(SeedLookup::isPending)
                && (found.isEmpty() ? !hasConfiguredSeeds : found.stream().allMatch(self::equals));
    }

    private static boolean isMissing(SeedLookup seed, List<Member> members) {
        return seed.addresses().isEmpty()
                || !seed.missingGroups(it -> isLive(it, members)).isEmpty();
    }

    private static boolean isLive(Address address, List<Member> members) {
        return members.stream()
                .anyMatch(it -> it.id().address().equals(address) && it.status().isLive());
    }
}
