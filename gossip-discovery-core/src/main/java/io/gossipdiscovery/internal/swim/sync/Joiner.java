package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.JOIN_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.REJOIN_INTERVAL;

import io.gossipdiscovery.internal.config.DefaultSeeds;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.FormerMembers;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Joins the cluster and heals partitions. While this node has no peers, it pings the seeds.
 * Afterwards, it periodically pings missing seeds, dead members and former members, in case they
 * are reachable.
 */
public final class Joiner extends ProtocolPart {
    /** Maximum number of seeds, and of former members, pinged in one join attempt. */
    static final int MAX_ADDRESSES_PER_ROUND = 16;

    /**
     * Slows down the periodic pings to dead members in a large cluster. The pause between pings is
     * {@code rejoinInterval * (1 + clusterSize / MEMBERS_PER_INTERVAL)}.
     */
    private static final int MEMBERS_PER_INTERVAL = 32;

    /** One in this many rounds uses TCP, in case UDP is blocked. */
    private static final int ROUNDS_PER_TCP_ROUND = 3;

    private static final int INITIAL_ROUNDS = 10;

    private List<Address> seeds = List.of();

    /**
     * The addresses of each seed, which are pinged together. One live member among them is enough.
     */
    private List<List<Address>> seedGroups = List.of();

    private boolean areSeedsKnown;

    private final Timer round = new Timer();
    private int rounds;

    public Joiner(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
    }

    /** Starts looking for the cluster, at startup or after this node forgot all members. */
    public void start() {
        rounds = 0;
        startRoundIn(0);
    }

    /** Replaces the seeds. If they have changed, starts a join attempt immediately. */
    public void setSeeds(List<Address> addresses) {
        areSeedsKnown = true;
        List<Address> others = new ArrayList<>(new LinkedHashSet<>(addresses));
        others.remove(members.self().address());
        if (!others.equals(seeds)) {
            seeds = others;
            seedGroups = group(addresses);
            startRoundIn(0);
        }
    }

    /**
     * The ports of loopback stay separate, because a node has no other way to find the nodes there.
     */
    private List<List<Address>> group(List<Address> addresses) {
        return DefaultSeeds.group(addresses).stream()
                .flatMap(it -> it.get(0).isLoopback() ? it.stream().map(List::of) : Stream.of(it))
                .filter(it -> !it.equals(List.of(members.self().address())))
                .toList();
    }

    /**
     * Restarts the periodic pings to missing seeds and dead members when a member dies, leaves or
     * is forgotten. The pings pause while nobody is missing.
     */
    public void memberChanged(MemberChange change) {
        MemberSnapshot after = change.after();
        if (!round.isSet() && (after == null || !after.status().isLive())) {
            // Skip any remaining startup rounds, each of which pings many addresses at once. Such a
            // burst is not needed to find the one member that has just gone.
            rounds = Math.max(rounds, INITIAL_ROUNDS);
            startRoundIn(context.random().nextLong(pauseNanos()));
        }
    }

    /** Returns whether this node has just started, and expects to learn of further members. */
    public boolean expectsMembers() {
        return members.join().expectsMembers(!areSeedsKnown || !seeds.isEmpty());
    }

    /** Returns the first seed in the seed list that is a live member. */
    Optional<TrackedMember> firstLiveSeed() {
        return seeds.stream().filter(this::isLive).findFirst().map(members::get);
    }

    private void startRoundIn(long delayNanos) {
        context.timers().set(round, delayNanos, this::round);
    }

    private void round() {
        if (!members.self().isLive()) {
            return;
        }
        rounds++;
        boolean hasPeers = !members.live().isEmpty();
        List<List<Address>> missingSeeds = new ArrayList<>(seedGroups);
        missingSeeds.removeIf(
                it -> it.contains(members.self().address()) || it.stream().anyMatch(this::isLive));
        List<NodeId> dead = deadMembers();
        if (hasPeers && missingSeeds.isEmpty() && dead.isEmpty()) {
            return; // nobody is missing, so an idle node need not wake up
        }
        startRoundIn(context.withJitter(pauseNanos()));
        // In the first rounds of pings after startup, ping many addresses at once, because many
        // other nodes may be starting at the same time.
        boolean isInitial = rounds <= INITIAL_ROUNDS;
        int count = isInitial ? MAX_ADDRESSES_PER_ROUND : 1;
        TransportKind transport = rounds % ROUNDS_PER_TCP_ROUND == 0 ? TransportKind.TCP : TransportKind.UDP;
        if (!hasPeers) {
            ping(transport, pick(seedGroups, MAX_ADDRESSES_PER_ROUND));
            dead.removeIf(member -> seeds.contains(member.address()));
        } else if (isInitial || rounds % 2 == 0 && !missingSeeds.isEmpty()) {
            ping(transport, pick(missingSeeds, count));
            return;
        }
        pick(dead, count).forEach(it -> pingDead(transport, it));
    }

    private long pauseNanos() {
        int stretch = 1 + members.clusterSize() / MEMBERS_PER_INTERVAL;
        return members.live().isEmpty() ? config.nanos(JOIN_INTERVAL) : config.nanos(REJOIN_INTERVAL) * stretch;
    }

    private void ping(TransportKind transport, List<List<Address>> groups) {
        groups.stream()
                .flatMap(List::stream)
                .filter(it -> !it.equals(members.self().address()))
                .forEach(it -> sender.pingAddress(transport, it, WireFormat.ANY_GENERATION));
    }

    private void pingDead(TransportKind transport, NodeId member) {
        boolean mayBeReused = members.former().mayBeReused(member.address());
        sender.pingAddress(transport, member.address(), mayBeReused ? member.generation() : WireFormat.ANY_GENERATION);
    }

    /**
     * Returns the members to ping in this round, in case a network partition has healed. The result
     * is either the members listed as DEAD or those already removed from the list. If both exist,
     * one group is chosen at random, so that the larger one cannot starve the other.
     */
    private List<NodeId> deadMembers() {
        List<NodeId> dead = new ArrayList<>();
        for (TrackedMember member : members.all()) {
            if (member.status() == MemberStatus.DEAD) {
                dead.add(member.id());
            }
        }
        FormerMembers former = members.former();
        boolean useFormer =
                !former.isEmpty() && (dead.isEmpty() || context.random().nextBoolean());
        return useFormer ? former.ids() : dead;
    }

    private boolean isLive(Address address) {
        TrackedMember member = members.get(address);
        return member != null && member.isLive();
    }

    private <T> List<T> pick(List<T> from, int count) {
        List<T> rest = new ArrayList<>(from);
        List<T> picked = new ArrayList<>();
        while (picked.size() < count && !rest.isEmpty()) {
            picked.add(rest.remove(context.random().nextInt(rest.size())));
        }
        return picked;
    }
}
