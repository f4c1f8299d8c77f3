package io.gossipdiscovery.swim.failuredetector;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.gossip.PacketSender;
import io.gossipdiscovery.swim.membership.MemberChange;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps idle TCP connections (lifelines) to the next members on a ring, like FD_SOCK of JGroups.
 * When a process ends, its kernel closes its connections, so the nodes that watch it notice within
 * milliseconds.
 *
 * <p>A closed connection alone does not prove a failure, but makes this node probe the member at
 * once.
 */
final class Lifelines {
    /** Changes of the cluster are collected for this time before the neighbours are updated. */
    static final long UPDATE_DELAY_NANOS = 250_000_000L;

    /** Extra update delay per member while the cluster grows and neighbours keep changing. */
    private static final long GROWTH_DELAY_NANOS = 10_000_000L;

    /** If an update has waited this long, new members no longer postpone it. */
    private static final long MAX_GROWTH_NANOS = 30_000_000_000L;

    /** Time until a broken lifeline is opened again, unless the cluster changes earlier. */
    static final long REOPEN_DELAY_NANOS = 10_000_000_000L;

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Prober prober;

    /** Maximum number of lifelines. 0 turns them off. */
    private final int count;

    /** The processes to which a lifeline is open. A restarted member gets a new lifeline. */
    private final Map<Address, NodeId> open = new LinkedHashMap<>();

    private final Timer update = new Timer();

    /** Time of the first change that waits for {@link #update}. */
    private long firstChangeNanos;

    Lifelines(SwimContext context, MemberList members, PacketSender sender, Prober prober) {
        this.context = context;
        this.members = members;
        this.sender = sender;
        this.prober = prober;
        this.count = context.config().probe().lifelines();
    }

    /** Updates the lifelines soon after a member joined, left, died or restarted. */
    void memberChanged(MemberChange change) {
        if (count == 0 || !change.isArrivalOrDeparture()) {
            return;
        }
        if (change.member() == members.self() && !members.self().isLive()) {
            // Tell the watchers that this node is leaving, so that they do not probe it.
            neighbours(false).forEach(watcher -> sender.sendOwnStatus(watcher.id()));
            return;
        }
        if (!update.isSet()) {
            firstChangeNanos = context.now();
            updateIn(UPDATE_DELAY_NANOS);
        }
        boolean mayWait = context.now() - firstChangeNanos < MAX_GROWTH_NANOS;
        if (members.isGrowing() && change.before() == null && mayWait) {
            updateIn(2 * UPDATE_DELAY_NANOS + GROWTH_DELAY_NANOS * members.clusterSize());
        }
    }

    private void updateIn(long delayNanos) {
        context.timers().set(update, delayNanos, this::update);
    }

    private void update() {
        List<MemberState> neighbours = members.self().isLive() ? neighbours(true) : List.of();
        for (NodeId target : List.copyOf(open.values())) {
            MemberState member = members.getLive(target);
            if (member == null || !neighbours.contains(member)) {
                open.remove(target.address());
                sender.closeLifeline(target);
            }
        }
        for (MemberState member : neighbours) {
            if (open.putIfAbsent(member.address(), member.id()) == null) {
                member.contact().traffic(TransportKind.TCP).unansweredNanos = context.now();
                sender.openLifeline(member.id());
            }
        }
    }

    /** Handles a closed or failed lifeline: probes the member and schedules a reconnect. */
    void broken(Address to) {
        NodeId target = open.remove(to);
        if (target != null) {
            context.timers().schedule(REOPEN_DELAY_NANOS, this::update);
            MemberState member = members.getLive(target);
            if (member != null) {
                prober.probeWithTcp(member);
            }
        }
    }

    /**
     * Returns the nearest live members on the ring: those after this node, which it watches, or
     * those before it, which watch this node.
     */
    private List<MemberState> neighbours(boolean isAfter) {
        long own = members.self().ringPosition();
        Comparator<MemberState> byDistance =
                Comparator.comparingLong(
                        member -> {
                            long distance = member.ringPosition() - own;
                            // Adding MIN_VALUE sorts the distances as unsigned numbers.
                            return (isAfter ? distance : -distance) + Long.MIN_VALUE;
                        });
        List<MemberState> nearest = new ArrayList<>();
        while (nearest.size() < Math.min(count, members.live().size())) {
            members.live().stream()
                    .filter(member -> !nearest.contains(member))
                    .min(byDistance)
                    .ifPresent(nearest::add);
        }
        return nearest;
    }
}
