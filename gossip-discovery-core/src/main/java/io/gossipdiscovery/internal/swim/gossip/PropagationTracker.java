package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which members have this node's latest metadata. Each ping and ack says which version
 * its sender knows. While a caller waits for a version to spread, this node pings the members that
 * seem to lack it, a few at a time, and sends them the metadata again.
 */
public final class PropagationTracker extends ProtocolPart {
    /**
     * Maximum number of {@link #await} calls that may be waiting for members to receive this node's
     * metadata. Further calls return the current progress without waiting.
     */
    static final int MAX_WAITS = 1024;

    /** Pause between rounds of pings that ask members which metadata version they know. */
    static final long ROUND_NANOS = 20_000_000L;

    /**
     * Members are pinged in batches to learn whether they have this node's metadata. The batch size
     * is the number of live members divided by this value, kept between {@link #MIN_PINGS} and
     * {@link #MAX_PINGS}.
     */
    private static final int ROUNDS_FOR_ALL = 8;

    private static final int MIN_PINGS = 16;
    private static final int MAX_PINGS = 64;

    /**
     * A member is pinged repeatedly until it confirms that it has this node's latest metadata.
     * After this many pings, the pause between them starts to double.
     */
    private static final int PROMPT_PINGS = 8;

    /**
     * A member is pinged repeatedly until it confirms that it has this node's latest metadata. The
     * pause between these pings doubles at most this many times.
     */
    private static final int MAX_BACKOFF = 3;

    private final Membership membership;
    private final List<Wait> waits = new ArrayList<>();

    /** The other live members, while a wait is running. */
    private final Map<NodeId, Receiver> receivers = new LinkedHashMap<>();

    /** How many of the {@link #receivers} have confirmed each version, so that no reply needs a recount. */
    private final NavigableMap<Long, Integer> countByVersion = new TreeMap<>();

    /** The receivers that may still lack a needed version, in the order in which they are pinged. */
    private final Set<Receiver> unconfirmed = new LinkedHashSet<>();

    /**
     * The id that this node had when members confirmed its metadata. If this node takes a new id,
     * the confirmations in {@link #receivers} no longer apply and are cleared.
     */
    private @Nullable NodeId owner;

    private final Timer round = new Timer();

    public PropagationTracker(SwimContext context, Membership membership, PacketSender sender) {
        super(context, membership.members(), sender);
        this.membership = membership;
    }

    /**
     * Starts waiting for this node's latest metadata to spread, without blocking. Calls the
     * listeners' {@code visibilityWaitEnded} once enough members have it, or after the timeout.
     *
     * @param waitId identifies this wait in the callback
     * @param fraction share of the other live members that must have the metadata, from 0 to 1
     */
    public void await(long waitId, double fraction, long timeoutNanos) {
        Wait wait = new Wait(waitId, fraction, membership.localMember().latestVersion());
        members.live().forEach(this::add);
        Visibility visibility = visibility(wait);
        boolean mustWait = !membership.localMember().isLeaving()
                && waits.size() < MAX_WAITS
                && timeoutNanos > 0
                && !visibility.reaches(fraction);
        if (!mustWait) {
            clearIfIdle();
            context.listeners().notify(l -> l.visibilityWaitEnded(waitId, visibility));
            return;
        }
        waits.add(wait);
        context.timers().set(wait.timeout, timeoutNanos, () -> end(wait));
        if (!round.isSet()) {
            startRoundIn(0);
        }
    }

    /**
     * Stops waiting for this node's metadata to spread. Each pending {@link #await} call ends and
     * says how many members have received the metadata so far.
     */
    public void stop() {
        List.copyOf(waits).forEach(this::end);
    }

    public void memberChanged(MemberChange change) {
        if (waits.isEmpty() || change.member() == members.self() || !change.isArrivalOrDeparture()) {
            return;
        }
        Receiver gone = change.before() == null
                ? null
                : receivers.remove(change.before().id());
        if (gone != null) {
            unconfirmed.remove(gone);
            count(gone, -1);
        }
        if (members.getLive(change.member().id()) == change.member()) {
            add(change.member());
        }
    }

    /** Learns from a packet which version of this node's metadata its sender has. */
    public void handle(Packet packet) {
        if (waits.isEmpty()) {
            return;
        }
        NodeId from = packet.sender();
        NodeId self = members.self().id();
        for (Rumor rumor : packet.rumors()) {
            if (rumor instanceof Rumor.MetadataRumor metadata && self.equals(rumor.about())) {
                versionReceived(from, metadata.version());
            }
        }
        if (packet.message() instanceof Message.Ping ping) {
            knownVersionReceived(from, ping.knownVersion(), ping.viewHash());
        } else if (packet.message() instanceof Message.Ack ack) {
            knownVersionReceived(from, ack.knownVersion(), ack.viewHash());
        }
    }

    /**
     * Records which version of this node's metadata a member has. If its member list hash equals
     * this node's, it must have the latest version.
     */
    private void knownVersionReceived(NodeId member, long version, long viewHash) {
        boolean isEqualView = viewHash == members.viewHash();
        versionReceived(member, isEqualView ? members.self().metadataVersion() : version);
    }

    /** Records that a member has this version of this node's metadata. */
    private void versionReceived(NodeId member, long version) {
        clearAfterNewGeneration();
        Receiver receiver = receivers.get(member);
        if (receiver != null
                && version > receiver.version
                && version <= members.self().metadataVersion()) {
            count(receiver, -1);
            receiver.version = version;
            count(receiver, 1);
            endCompletedWaits();
        }
    }

    private void startRoundIn(long delayNanos) {
        context.timers().set(round, delayNanos, this::round);
    }

    private void round() {
        endCompletedWaits(); // members may have died or joined
        if (waits.isEmpty()) {
            return;
        }
        startRoundIn(ROUND_NANOS);
        long needed = waits.stream().mapToLong(it -> it.version).max().orElse(0);
        // No member can have a version that the rate limit still delays.
        long published = Math.min(needed, members.self().metadataVersion());
        int batch = Math.max(MIN_PINGS, Math.min(receivers.size() / ROUNDS_FOR_ALL, MAX_PINGS));
        List<Receiver> next = new ArrayList<>();
        for (Iterator<Receiver> all = unconfirmed.iterator(); all.hasNext() && next.size() < batch; ) {
            Receiver receiver = all.next();
            all.remove();
            if (receiver.version < needed) {
                next.add(receiver);
            }
        }
        unconfirmed.addAll(next);
        next.stream().filter(it -> it.version < published && isPingDue(it)).forEach(this::ask);
    }

    private void ask(Receiver receiver) {
        // Metadata that is too large for UDP is not mentioned in the first ping. Otherwise, all
        // members would fetch it from this node at once, instead of getting it from each other.
        // Later pings carry its version number, which makes the member fetch it.
        boolean isSmall = members.self().metadataBytes() <= sender.udpRoom();
        sender.pingWithoutProbe(receiver.member, receiver.pings > 0 || isSmall);
        receiver.pings++;
        receiver.askedNanos = context.now();
    }

    private boolean isPingDue(Receiver receiver) {
        int backoff = Math.min(Math.max(0, receiver.pings - PROMPT_PINGS), MAX_BACKOFF);
        long pauseNanos = config.nanos(PROBE_TIMEOUT) / 2 << backoff;
        return context.now() - receiver.askedNanos >= sender.roundTrips().timeoutNanos(receiver.member, pauseNanos);
    }

    private void endCompletedWaits() {
        for (Wait wait : List.copyOf(waits)) {
            if (visibility(wait).reaches(wait.fraction)) {
                end(wait);
            }
        }
    }

    private void end(Wait wait) {
        wait.timeout.cancel();
        Visibility visibility = visibility(wait);
        waits.remove(wait);
        clearIfIdle();
        context.listeners().notify(l -> l.visibilityWaitEnded(wait.id, visibility));
    }

    private Visibility visibility(Wait wait) {
        clearAfterNewGeneration();
        int seen = 0;
        for (int count : countByVersion.tailMap(wait.neededVersion()).values()) {
            seen += count;
        }
        return new Visibility(seen, receivers.size());
    }

    private void add(TrackedMember member) {
        Receiver receiver = receivers.get(member.id());
        if (receiver == null) {
            receiver = new Receiver(member);
            receivers.put(member.id(), receiver);
            count(receiver, 1);
        }
        unconfirmed.add(receiver);
    }

    private void count(Receiver receiver, int difference) {
        countByVersion.merge(receiver.version, difference, (a, b) -> a + b == 0 ? null : a + b);
    }

    private void clearAfterNewGeneration() {
        if (!members.self().id().equals(owner)) {
            owner = members.self().id();
            clear();
            members.live().forEach(this::add);
        }
    }

    private void clearIfIdle() {
        if (waits.isEmpty()) {
            round.cancel();
            clear();
        }
    }

    private void clear() {
        receivers.clear();
        countByVersion.clear();
        unconfirmed.clear();
    }

    private final class Wait {
        private final long id;
        private final double fraction;
        private final long version;
        private final Timer timeout = new Timer();

        private Wait(long id, double fraction, long version) {
            this.id = id;
            this.fraction = fraction;
            this.version = version;
        }

        /**
         * Returns the version of this node's metadata that the members must confirm. This is
         * normally {@code version}. That version may never be published, however, if a metadata
         * change is undone while it is waiting to be sent. The node's latest version is then
         * sufficient.
         */
        private long neededVersion() {
            return Math.min(version, membership.localMember().latestVersion());
        }
    }

    /**
     * One member's progress: which metadata version it has confirmed, and how often it was asked.
     */
    private static final class Receiver {
        private final TrackedMember member;
        private long version;
        private int pings;
        private long askedNanos = Timers.NEVER;

        private Receiver(TrackedMember member) {
            this.member = member;
        }
    }
}
