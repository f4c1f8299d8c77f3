package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.LIFELINES;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects crashes through idle TCP connections (lifelines), like FD_SOCK in JGroups. Members are
 * ordered in a ring by address hash, and each connects to its successors. When a process ends, the
 * kernel closes its connections within milliseconds.
 *
 * <p>A closed connection does not prove a failure, but triggers an immediate probe.
 *
 * <p>A proxy that accepts connections for a dead process hides the refusal, and so delays the removal of that member.
 */
final class Lifelines extends ProtocolPart {
    /**
     * After a member joins or leaves, this node waits this long before it chooses again which
     * members to monitor by TCP. Several changes are then handled together.
     */
    static final long UPDATE_DELAY_NANOS = 250_000_000L;

    /**
     * While many members are joining, this node waits longer before it chooses which members to
     * monitor by TCP. This is the additional wait per member of the cluster.
     */
    private static final long JOIN_BURST_DELAY_NANOS = 10_000_000L;

    /**
     * Maximum time to wait for a burst of joins to end before choosing which members to monitor.
     */
    private static final long MAX_JOIN_BURST_WAIT_NANOS = 30_000_000_000L;

    /**
     * Maximum delay before reopening a broken TCP connection that was kept open to detect crashes. A change
     * in the member list may cause it to be reopened sooner.
     */
    static final long REOPEN_DELAY_NANOS = 10_000_000_000L;

    private final Prober prober;
    private final TransportCheck transportCheck;

    /** Maximum number of members monitored through idle TCP connections. 0 disables this. */
    private final int count;

    /**
     * The id of the member to which each connection was opened. A member that restarts at the same
     * address gets a new id, which shows that its connection must be replaced.
     */
    private final Map<Address, NodeId> open = new LinkedHashMap<>();

    private final Timer update = new Timer();

    /** Shared by all lifelines. Each update reopens all of them, so timers of their own would multiply. */
    private final Timer reopen = new Timer();

    /** Time of the first join or departure that {@link #update()} has not handled yet. */
    private long firstChangeNanos;

    Lifelines(
            SwimContext context,
            MemberList members,
            PacketSender sender,
            Prober prober,
            TransportCheck transportCheck) {
        super(context, members, sender);
        this.prober = prober;
        this.transportCheck = transportCheck;
        this.count = config.get(LIFELINES);
    }

    /**
     * If a member has come or gone, schedules an update of the TCP connections that detect crashes.
     */
    void memberChanged(MemberChange change) {
        if (count == 0 || !change.isArrivalOrDeparture()) {
            return;
        }
        if (change.member() == members.self() && !members.self().isLive()) {
            // Tell the members that monitor this node by TCP that it is leaving, so that they do
            // not take the closed connection for a crash.
            neighbours(false).forEach(watcher -> sender.sendOwnStatus(watcher.id()));
            return;
        }
        if (!update.isSet()) {
            firstChangeNanos = context.now();
            updateIn(UPDATE_DELAY_NANOS);
        }

        if (members.join().isGrowing() && change.before() == null && mayWait()) {
            updateIn(2 * UPDATE_DELAY_NANOS + JOIN_BURST_DELAY_NANOS * members.clusterSize());
        }
    }

    private boolean mayWait() {
        return context.now() - firstChangeNanos < MAX_JOIN_BURST_WAIT_NANOS;
    }

    private void updateIn(long delayNanos) {
        context.timers().set(update, delayNanos, this::updateIfComplete);
    }

    /**
     * Postpones the first lifelines of a new node while its member list is incomplete, because its neighbours in that
     * list would soon be replaced. A node that already has lifelines repairs them without this delay.
     */
    private void updateIfComplete() {
        if (open.isEmpty() && members.join().lacksMembers() && mayWait()) {
            updateIn(UPDATE_DELAY_NANOS);
        } else {
            update();
        }
    }

    private void update() {
        List<TrackedMember> neighbours = members.self().isLive() ? neighbours(true) : List.of();
        for (NodeId target : List.copyOf(open.values())) {
            TrackedMember member = members.getLive(target);
            if (member == null || !neighbours.contains(member)) {
                open.remove(target.address());
                sender.closeLifeline(target);
            }
        }
        for (TrackedMember member : neighbours) {
            if (open.putIfAbsent(member.address(), member.id()) == null) {
                transportCheck.pingSent(member);
                sender.openLifeline(member.id());
            }
        }
    }

    /** Handles a closed or failed connection: probes the member and schedules a reconnect. */
    void broken(Address to) {
        NodeId target = open.remove(to);
        if (target != null) {
            context.timers().setWithin(reopen, REOPEN_DELAY_NANOS, this::update);
            TrackedMember member = members.getLive(target);
            if (member != null) {
                prober.probeWithTcp(member);
            }
        }
    }

    /**
     * Returns the live members next to this node on a ring ordered by address hash. Each node
     * watches the members that follow it for crashes.
     *
     * @param isAfter true for the members that this node watches, false for those that watch it
     */
    private List<TrackedMember> neighbours(boolean isAfter) {
        long own = members.self().ringPosition();
        Comparator<TrackedMember> byDistance = Comparator.comparingLong(member -> {
            long distance = member.ringPosition() - own;
            // Adding MIN_VALUE sorts the distances as unsigned numbers.
            return (isAfter ? distance : -distance) + Long.MIN_VALUE;
        });
        List<TrackedMember> nearest = new ArrayList<>();
        while (nearest.size() < Math.min(count, members.live().size())) {
            members.live().stream()
                    .filter(member -> !nearest.contains(member))
                    .min(byDistance)
                    .ifPresent(nearest::add);
        }
        return nearest;
    }
}
