package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of this node to all live members. Polls each member and resends missing events
 * until the member has confirmed them all. If all members have all events, nothing is sent.
 */
public final class Publisher extends ProtocolPart {
    /**
     * The maximum size of unacknowledged events, in bytes. The caller must reject new events that
     * would exceed it. The limit is below the capacity of the {@link PublishedEventBuffer}, so that
     * no event is evicted while a member is still fetching it.
     */
    public static final int MAX_BACKLOG_BYTES = PublishedEventBuffer.MAX_BYTES * 3 / 4;

    /**
     * A member counts as stalled after this many requests to acknowledge events have brought no
     * progress, which takes about 5 s. {@link #backlogBytes} ignores stalled members, because one
     * frozen process could otherwise fill the backlog and block all publishing.
     */
    private static final int MAX_POLLS_IN_BACKLOG = 6;

    /** Maximum number of packets sent in one burst, to avoid overflowing the socket buffer. */
    private static final int PACKETS_PER_ROUND = 64;

    private static final long ROUND_NANOS = 1_000_000;

    /**
     * Minimum time that a member has to confirm events. Doubles with each retry that makes no
     * progress.
     */
    private static final long CONFIRM_NANOS = 100_000_000;

    private static final int MAX_BACKOFF = 4;

    /** Maximum number of unconfirmed events per member. At the limit, sending pauses. */
    private static final int MAX_UNCONFIRMED = 256;

    /** If a member lacks more events than this, they are sent in batches by TCP. */
    private static final int MAX_BY_UDP = 64;

    /** Maximum bytes of events in a TCP packet. A single event may exceed this. */
    private static final int TCP_ROOM = 128 * 1024;

    /** Maximum number of bytes that this node sends in events per second. */
    private static final long BYTES_PER_SECOND = 8L << 20;

    private final PublishedEventBuffer events = new PublishedEventBuffer();
    private final Map<NodeId, Receiver> receivers = new LinkedHashMap<>();

    /** How many of the {@link #receivers} that are not stalled need each event next. */
    private final NavigableMap<Long, Integer> countByNext = new TreeMap<>();

    /** The members that the current pass over all of them has yet to visit. A pass takes several rounds in a large cluster. */
    private final Queue<TrackedMember> unvisited = new ArrayDeque<>();

    private long nextPassNanos = Long.MAX_VALUE;

    private final TokenBucket byteLimit;
    private final Timer round = new Timer();

    /**
     * The sequence number of the last event that the application has published, or 0 if it has
     * published none.
     */
    private long lastPublished;

    /** Highest event number that any member has confirmed. */
    private long lastConfirmed;

    Publisher(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
        this.byteLimit = new TokenBucket(context.timers(), BYTES_PER_SECOND, BYTES_PER_SECOND, BYTES_PER_SECOND);
    }

    /** Publishes an event of the application, which this node also receives itself. */
    public void publish(String name, byte[] payload) {
        long number = publish(new Message.Published(name, payload));
        UserEvent event = new UserEvent(members.self().id(), number, name, payload);
        context.listeners().notify(l -> l.eventReceived(event));
    }

    /** Publishes an event and returns its number. */
    long publish(Message.EventItem item) {
        if (events.latest() == 0) {
            resetReceivers();
        }
        long number = events.add(item, context.timers().elapsedNanos());
        if (item instanceof Message.Published) {
            lastPublished = number;
        }
        requestPass();
        return number;
    }

    /**
     * Makes all members tell their applications that events were lost. To do so, it publishes a
     * dummy event and discards it unsent, which leaves a gap in the event numbers that every member
     * detects.
     */
    public void announceLoss() {
        publish(new Message.Published("lost", new byte[0]));
        events.dropAll(context.timers().elapsedNanos());
    }

    /**
     * Returns how many bytes an event adds to the backlog of unacknowledged events. Thread-safe.
     */
    public static int backlogBytesOf(String name, byte[] payload) {
        return PublishedEventBuffer.memory(new Message.Published(name, payload));
    }

    /**
     * Returns the size in bytes of the published events that some responsive member has yet to
     * acknowledge.
     *
     * @param expectsMembers whether further members are expected, which will need all events
     */
    public long backlogBytes(boolean expectsMembers) {
        long first = expectsMembers ? 0 : events.latest() + 1;
        return events.bytesFrom(countByNext.isEmpty() ? first : Math.min(first, countByNext.firstKey()));
    }

    /** Returns whether the application has ever published an event. */
    public boolean hasPublished() {
        return lastPublished > 0;
    }

    /**
     * Returns the live members that have not yet acknowledged every event that the local
     * application has published.
     */
    public List<NodeId> unconfirmedMembers() {
        return receivers.entrySet().stream()
                .filter(it -> it.getValue().next <= lastPublished && hasPublished())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Discards the unacknowledged events because this node is leaving. The members that lack them
     * are told that they have missed events, and the local listeners are notified.
     */
    public void giveUp() {
        List<NodeId> behind = unconfirmedMembers();
        boolean hasReachedNobody = receivers.isEmpty() && lastConfirmed < lastPublished;
        if (behind.isEmpty() && !hasReachedNobody) {
            return;
        }
        events.dropAll(context.timers().elapsedNanos());
        long latest = events.latest();
        Message notice = new Message.Events(1, latest + 1, latest, latest + 1, false, List.of());
        for (NodeId member : behind) {
            sender.sendAlone(TransportKind.UDP, member, notice);
            sender.sendAlone(TransportKind.TCP, member, notice);
        }
        context.listeners().notify(l -> l.eventsUnconfirmed(behind));
    }

    void memberChanged(MemberChange change) {
        if (events.latest() == 0) {
            return; // most nodes never publish, so they keep no state for each member
        }
        MemberSnapshot before = change.before();
        MemberSnapshot after = change.after();
        if (change.member() == members.self()) {
            if (before != null && after != null && !before.id().equals(after.id())) {
                // This node has taken a new id, so members treat it as a new publisher. Drop the
                // old events and start delivery afresh.
                events.dropAll(context.timers().elapsedNanos());
                resetReceivers();
                requestPass();
            }
            return;
        }
        if (before != null
                && (after == null || !after.status().isLive() || !after.id().equals(before.id()))) {
            count(receivers.remove(before.id()), -1);
        }
        if (after != null && after.status().isLive() && !receivers.containsKey(after.id())) {
            addReceiver(after.id());
            requestPass();
        }
    }

    private void resetReceivers() {
        members.live().forEach(member -> addReceiver(member.id()));
    }

    private void addReceiver(NodeId member) {
        Receiver receiver = new Receiver();
        count(receivers.put(member, receiver), -1);
        count(receiver, 1);
    }

    private void count(@Nullable Receiver receiver, int difference) {
        if (receiver != null && receiver.polls < MAX_POLLS_IN_BACKLOG) {
            countByNext.merge(receiver.next, difference, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /** Records which events a member has confirmed, and schedules sending the rest. */
    void handleRequest(Packet packet, Message.EventRequest request) {
        Receiver receiver = receivers.get(packet.sender());
        if (receiver == null || request.next() > events.latest() + 1) {
            return;
        }
        if (receiver.start == 0) {
            long ageNanos = TimeUnit.MILLISECONDS.toNanos(request.ageMillis());
            receiver.start = request.next() > 0 ? request.next() : events.firstSince(receiver.addedNanos - ageNanos);
        }
        long next = Math.max(request.next(), receiver.start);
        lastConfirmed = Math.max(lastConfirmed, request.next() - 1);
        if (next > receiver.next) {
            count(receiver, -1);
            receiver.next = next;
            receiver.polls = 0;
            count(receiver, 1);
        }
        if (receiver.isPolled || receiver.sent < receiver.next) {
            receiver.sent = receiver.next - 1; // resend the unconfirmed events
            receiver.isPolled = false;
        }
        receiver.usesTcp = packet.transport() == TransportKind.TCP;
        if (receiver.next <= events.latest()) {
            requestPass();
        }
    }

    private void requestPass() {
        nextPassNanos = context.now();
        context.timers().setWithin(round, 0, this::round);
    }

    private void round() {
        if (unvisited.isEmpty()) {
            unvisited.addAll(members.live());
            nextPassNanos = Long.MAX_VALUE;
        }
        for (int packets = 0; !unvisited.isEmpty(); unvisited.remove()) {
            TrackedMember member = unvisited.element();
            Receiver receiver = receivers.get(member.id());
            if (receiver == null || receiver.next > events.latest()) {
                continue; // nothing to send to this member
            }
            if (packets == PACKETS_PER_ROUND || byteLimit.waitNanos(1) > 0) {
                context.timers().setWithin(round, ROUND_NANOS, this::round);
                return;
            }
            if (receiver.isWaiting() && context.now() >= receiver.pollNanos) {
                poll(member, receiver);
                packets++;
            } else if (receiver.takesMore()) {
                sendNext(member, receiver);
                packets++;
            }
            nextPassNanos =
                    Math.min(nextPassNanos, receiver.takesMore() ? context.now() + ROUND_NANOS : receiver.pollNanos);
        }
        if (nextPassNanos != Long.MAX_VALUE) {
            context.timers().setWithin(round, Math.max(0, nextPassNanos - context.now()), this::round);
        }
    }

    /** Asks a member which events it has received, so that missing ones can be resent. */
    private void poll(TrackedMember to, Receiver receiver) {
        count(receiver, -1);
        receiver.polls++;
        count(receiver, 1);
        receiver.isPolled = true;
        boolean triesOther = receiver.polls % 2 == 0; // alternate: UDP or TCP may be blocked
        boolean isTcp = receiver.usesTcp != triesOther;
        send(isTcp, to, receiver, events.latest() + 1, true, List.of());
    }

    /** Sends the next events to a member. Requests a confirmation unless one is pending. */
    private void sendNext(TrackedMember to, Receiver receiver) {
        boolean mustConfirm = !receiver.isWaiting();
        long first = Math.max(receiver.sent + 1, events.oldest());
        boolean isTcp = receiver.usesTcp || events.latest() - first >= MAX_BY_UDP;
        List<Message.EventItem> items = events.from(first, isTcp ? TCP_ROOM : sender.udpRoom());
        boolean isLarge = items.size() == 1 && MessageCodec.maxBytes(items.get(0)) > sender.udpRoom();
        receiver.sent = first + items.size() - 1;
        send(isTcp || isLarge, to, receiver, first, mustConfirm, items);
    }

    private void send(
            boolean isTcp,
            TrackedMember to,
            Receiver receiver,
            long first,
            boolean mustConfirm,
            List<Message.EventItem> items) {
        if (mustConfirm) {
            long patienceNanos = CONFIRM_NANOS << Math.min(receiver.polls, MAX_BACKOFF);
            receiver.pollNanos = context.now() + sender.roundTrips().timeoutNanos(to, patienceNanos);
        }
        Message message =
                new Message.Events(receiver.start, events.oldest(), events.latest(), first, mustConfirm, items);
        TransportKind transport = isTcp ? TransportKind.TCP : TransportKind.UDP;
        byteLimit.spend(sender.sendAlone(transport, to.id(), message));
    }

    /** Delivery state of this node's events for one live member. */
    private final class Receiver {
        private final long addedNanos = context.timers().elapsedNanos();

        /** Number of the first event to deliver to this member, or 0 if not determined yet. */
        private long start = events.latest() == 0 ? 1 : 0;

        /** Number of the first event that this receiver has not acknowledged. */
        private long next = start;

        /** Number of the last event that was sent. */
        private long sent = start - 1;

        private boolean isPolled;

        /** Number of confirmation requests sent since the member last confirmed an event. */
        private int polls;

        /**
         * When to ask the member which events it has received, if it has not confirmed them by
         * then.
         */
        private long pollNanos;

        /**
         * Whether the member's last reply came by TCP. If so, events are sent to it by TCP too, as
         * UDP may be blocked.
         */
        private boolean usesTcp;

        /** Whether this node is waiting for the member to say which events it has received. */
        private boolean isWaiting() {
            return start == 0 || sent >= next;
        }

        private boolean takesMore() {
            return start > 0 && sent < events.latest() && sent - next < MAX_UNCONFIRMED;
        }
    }
}
