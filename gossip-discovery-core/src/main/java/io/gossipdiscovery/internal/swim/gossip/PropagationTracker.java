package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.membership.MemberList;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which members have this node's latest metadata. Each ping and ack says which version
 * its sender knows. While a caller waits for a version to spread, this node pings the members that
 * seem to lack it, a few at a time, and sends them the metadata again.
 */
public final class PropagationTracker {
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

    private final SwimContext context;
    private final Membership membership;
    private final MemberList members;
    private final PacketSender sender;
    private final List<Wait> waits = new ArrayList<>();
    private final Map<NodeId, Receiver> receivers = new HashMap<>();

    /**
     * The id that this node had when members confirmed its metadata. If this node takes a new id,
     * the confirmations in {@link #receivers} no longer apply and are cleared.
     */
    private @Nullable NodeId owner;

    private final Timer round = new Timer();

    public PropagationTracker(SwimContext context, Membership membership, PacketSender sender) {
        this.context = context;
        this.membership = membership;
        this.members = membership.members();
        this.sender = sender;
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
        Visibility visibility = visibility(wait);
        boolean mustWait = !membership.localMember().isLeaving()
                && waits.size() < MAX_WAITS
                && timeoutNanos > 0
                && !visibility.reaches(fraction);
        if (!mustWait) {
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
        if (waits.isEmpty()
                || members.getLive(member) == null
                || version > members.self().metadataVersion()) {
            return;
        }
        Receiver receiver = receiver(member);
        if (version > receiver.version) {
            receiver.version = version;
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
        // Choose the version of this node's metadata that members must confirm. Cap it at the last
        // published version, because no member can have an update that the rate limit still delays.
        long version = Math.min(
                waits.stream().mapToLong(Wait::neededVersion).max().orElse(0),
                members.self().metadataVersion());
        int share = members.live().size() / ROUNDS_FOR_ALL;
        members.live().stream()
                .filter(member -> receiver(member.id()).version < version)
                .filter(this::isPingDue)
                .sorted(Comparator.comparingInt(member -> receiver(member.id()).pings))
                .limit(Math.max(MIN_PINGS, Math.min(share, MAX_PINGS)))
                .forEach(this::ask);
    }

    private void ask(TrackedMember member) {
        Receiver receiver = receiver(member.id());
        // Metadata that is too large for UDP is not mentioned in the first ping. Otherwise, all
        // members would fetch it from this node at once, instead of getting it from each other.
        // Later pings carry its version number, which makes the member fetch it.
        boolean isSmall = members.self().metadataBytes() <= sender.udpRoom();
        sender.pingWithoutProbe(member, receiver.pings > 0 || isSmall);
        receiver.pings++;
        receiver.askedNanos = context.now();
    }

    private boolean isPingDue(TrackedMember member) {
        Receiver receiver = receiver(member.id());
        int backoff = Math.min(Math.max(0, receiver.pings - PROMPT_PINGS), MAX_BACKOFF);
        long pauseNanos = context.config().nanos(PROBE_TIMEOUT) / 2 << backoff;
        return context.now() - receiver.askedNanos >= sender.roundTrips().timeoutNanos(member, pauseNanos);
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
        if (waits.isEmpty()) {
            round.cancel();
            receivers.clear();
        }
        context.listeners().notify(l -> l.visibilityWaitEnded(wait.id, visibility));
    }

    private Visibility visibility(Wait wait) {
        clearAfterNewGeneration();
        int seen = 0;
        for (TrackedMember member : members.live()) {
            Receiver receiver = receivers.get(member.id());
            seen += receiver != null && receiver.version >= wait.neededVersion() ? 1 : 0;
        }
        return new Visibility(seen, members.live().size());
    }

    private void clearAfterNewGeneration() {
        if (!members.self().id().equals(owner)) {
            owner = members.self().id();
            receivers.clear();
        }
    }

    private Receiver receiver(NodeId member) {
        clearAfterNewGeneration();
        return receivers.computeIfAbsent(member, unknown -> new Receiver());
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
        private long version;
        private int pings;
        private long askedNanos = Timers.NEVER;
    }
}
