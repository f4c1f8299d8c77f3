package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Receives the events that other members publish, and delivers each once and in order. Notifies
 * listeners if events were lost.
 *
 * <p>If a publisher dies or leaves, a member may miss its last events without noticing. To reveal
 * such a loss, the remaining members broadcast the number of the last event that they received, in
 * a {@link Message.PublisherEnded} message. That message may be wrong, so it has no effect while
 * this node considers the publisher alive, and it never prevents the delivery of an event.
 */
final class EventReceiver extends ProtocolPart {
    /**
     * Maximum number of publishing nodes, running or stopped, for which this node tracks the events
     * it has received. Above it, the least recently used entry is dropped.
     */
    static final int MAX_PUBLISHERS = MemberList.CAPACITY;

    /**
     * Minimum wait after a publisher dies or leaves, before this node broadcasts the last event
     * number that it got from that publisher.
     */
    private static final long MIN_DELAY_NANOS = 1_000_000_000L;

    private static final long MAX_DELAY_NANOS = 3_000_000_000L;

    private final Publisher publisher;
    private final Map<NodeId, Feed> feeds = new LruMap<>(MAX_PUBLISHERS);

    /**
     * The last event number of each publisher that is gone according to other members, but that
     * this node still lists as live. Once this node also sees the publisher die or leave, it uses
     * the number to check whether it has missed events.
     */
    private final Map<NodeId, Long> waitingClaims = new LruMap<>(MAX_PUBLISHERS);

    /**
     * The highest event number reported so far for each publisher that has died or left. Several
     * members may report this number, and remembering it ensures that listeners are told about each
     * missed event only once. The entry is removed if the publisher returns.
     */
    private final Map<NodeId, Long> announcedEnds = new LruMap<>(MAX_PUBLISHERS);

    EventReceiver(SwimContext context, MemberList members, PacketSender sender, Publisher publisher) {
        super(context, members, sender);
        this.publisher = publisher;
    }

    void handleEvents(Packet packet, Message.Events events) {
        NodeId from = packet.sender();
        if (members.getLive(from) == null) {
            handleLateEvents(from, events);
            return;
        }
        Feed feed = feeds.get(from);
        if (feed == null && events.firstForReceiver() > 0) {
            feed = new Feed(events.firstForReceiver());
            feeds.put(from, feed);
        }
        if (feed != null) {
            // Skip the events that were published before this node started, without reporting them
            // as lost.
            feed.next = Math.max(feed.next, events.firstForReceiver());
            skipDropped(events, from, feed);
            long number = events.first();
            for (Message.EventItem item : events.items()) {
                if (number == feed.next) {
                    feed.next++;
                    feed.receivedNanos = context.timers().elapsedNanos();
                    receive(from, number, item);
                }
                number++;
            }
        }
        if (events.mustConfirm()) {
            long next = feed == null ? 0 : feed.next;
            // The publisher uses this node's uptime to skip events from before this node started.
            // Round up, so that it does not skip an event published just after the start.
            long ageMillis = uptimeMillis() + 1;
            sender.reply(packet, new Message.EventRequest(next, ageMillis));
        }
    }

    /**
     * Handles events from a publisher that is not a live member. These events are not delivered,
     * because the remaining members may already have told each other which event was the
     * publisher's last.
     *
     * <p>If the publisher left gracefully, its message may show that it has discarded events which
     * this node never received. Those are reported to the application as lost.
     */
    private void handleLateEvents(NodeId from, Message.Events events) {
        TrackedMember member = members.get(from);
        boolean hasLeft = member != null && member.status() == MemberStatus.LEFT;
        if (hasLeft
                && events.firstForReceiver() > 0
                && skipDropped(events, from, feeds.computeIfAbsent(from, any -> new Feed(events.firstForReceiver())))) {
            scheduleReport(from);
        }
    }

    /**
     * Skips the events that this node still lacks but the publisher has already discarded, and
     * reports them as lost. Returns whether any were skipped.
     */
    private boolean skipDropped(Message.Events events, NodeId from, Feed feed) {
        if (feed.next >= events.oldest()) {
            return false;
        }
        feed.receivedNanos = context.timers().elapsedNanos();
        EventsLost lost = new EventsLost(from, feed.next, events.oldest() - 1);
        feed.next = events.oldest();
        context.listeners().notify(l -> l.eventsLost(lost));
        return true;
    }

    private void receive(NodeId from, long number, Message.EventItem item) {
        if (item instanceof Message.Published published) {
            UserEvent event = new UserEvent(from, number, published.name(), published.payload());
            context.listeners().notify(l -> l.eventReceived(event));
        } else if (item instanceof Message.PublisherEnded ended) {
            handleEnd(ended);
        }
    }

    private void handleEnd(Message.PublisherEnded ended) {
        if (ended.publisher().address().equals(members.self().address())) {
            return;
        }
        NodeId from = ended.publisher();
        if (!feeds.containsKey(from) && ended.ageMillis() > uptimeMillis()) {
            return; // the publisher's last event predates this node's start
        }
        if (members.getLive(from) != null) {
            // Another member says that the publisher is gone, but this node still lists it as live.
            // Save the reported last event number until this node also sees it die or leave.
            waitingClaims.merge(from, ended.latest(), Math::max);
        } else {
            acceptEnd(from, ended.latest());
        }
    }

    /**
     * Notifies listeners of the events up to number {@code latest} that this node missed from a
     * publisher that has died or left. Each loss is reported only once.
     */
    private void acceptEnd(NodeId from, long latest) {
        Feed feed = feeds.get(from);
        long announced = announcedEnds.getOrDefault(from, 0L);
        long first = Math.max(feed == null ? 1 : feed.next, announced + 1);
        announcedEnds.put(from, Math.max(announced, latest));
        if (first <= latest) {
            EventsLost lost = new EventsLost(from, first, latest);
            context.listeners().notify(l -> l.eventsLost(lost));
        }
    }

    /**
     * If a publisher has died, left or restarted, schedules a broadcast of the last event number
     * that this node got from it. Members with a lower number then know that they missed events.
     */
    void memberChanged(MemberChange change) {
        MemberSnapshot before = change.before();
        MemberSnapshot after = change.after();
        if (!change.isArrivalOrDeparture()) {
            return;
        }
        if (after != null && after.status().isLive()) {
            announcedEnds.remove(after.id());
        }
        if (before != null && before.status().isLive()) {
            Long claimed = waitingClaims.remove(before.id());
            if (claimed != null) {
                acceptEnd(before.id(), claimed);
            }
            if (after != null && feeds.containsKey(before.id())) {
                scheduleReport(before.id());
            }
        }
    }

    private void scheduleReport(NodeId ended) {
        long delayNanos = context.random().nextLong(MIN_DELAY_NANOS, MAX_DELAY_NANOS);
        context.timers().schedule(delayNanos, () -> reportEnd(ended));
    }

    private void reportEnd(NodeId ended) {
        Feed feed = feeds.get(ended);
        if (feed == null || feed.next - 1 <= announcedEnds.getOrDefault(ended, 0L) || members.getLive(ended) != null) {
            // The publisher's last event was already reported, or it is alive again.
            return;
        }
        announcedEnds.put(ended, feed.next - 1);
        publisher.publish(new Message.PublisherEnded(ended, feed.next - 1, ageMillis(feed.receivedNanos)));
    }

    /**
     * Returns the uptime of this node, including any time for which its machine was suspended.
     * Publishers use it to decide which events this node should have received, so too low a value
     * would hide lost events.
     */
    private long uptimeMillis() {
        return ageMillis(0) + context.timers().sleptMillis();
    }

    /** Returns the milliseconds since a timestamp of {@code Timers.elapsedNanos}. */
    private long ageMillis(long sinceNanos) {
        return TimeUnit.NANOSECONDS.toMillis(context.timers().elapsedNanos() - sinceNanos);
    }

    /**
     * Tracks which events this node has received from one publisher, so that it can deliver them in
     * order and detect lost ones.
     */
    private static final class Feed {
        /** Number of the next event that this node needs. */
        private long next;

        private long receivedNanos;

        private Feed(long next) {
            this.next = next;
        }
    }
}
