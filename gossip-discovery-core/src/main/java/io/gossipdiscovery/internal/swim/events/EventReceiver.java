package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.MemberState;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spi.LruMap;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Receives the events of other members, each once and in order. Reports those that are lost.
 *
 * <p>If a publisher dies or leaves, some members may miss its last events. Surviving members
 * therefore broadcast the last event number they got, in a {@link Message.PublisherEnded}.
 */
final class EventReceiver {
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

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Publisher publisher;
    private final Map<NodeId, Feed> feeds = new LruMap<>(MAX_PUBLISHERS);

    EventReceiver(
            SwimContext context, MemberList members, PacketSender sender, Publisher publisher) {
        this.context = context;
        this.members = members;
        this.sender = sender;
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
            // Earlier events were published before this node started, so they are not lost.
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
            // Round the uptime up, so that the publisher skips no event since this node started.
            long ageMillis = uptimeMillis() + 1;
            sender.reply(packet, new Message.EventRequest(next, ageMillis));
        }
    }

    /**
     * Handles events of a sender that is not live. They are not delivered, because its last event
     * number may already have been announced. If it has left, its notice of loss still counts.
     */
    private void handleLateEvents(NodeId from, Message.Events events) {
        MemberState member = members.get(from.address());
        boolean hasLeft =
                member != null && member.id().equals(from) && member.status() == MemberStatus.LEFT;
        if (hasLeft
                && events.firstForReceiver() > 0
                && skipDropped(
                        events,
                        from,
                        feeds.computeIfAbsent(from, any -> new Feed(events.firstForReceiver())))) {
            scheduleReport(from);
        }
    }

    /**
     * Reports the events that the publisher no longer has as lost. Returns whether there are any.
     */
    private boolean skipDropped(Message.Events events, NodeId from, Feed feed) {
        if (feed.next >= events.oldest()) {
            return false;
        }
        feed.receivedNanos = context.timers().elapsedNanos();
        skipTo(events.oldest(), from, feed);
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
        Feed feed = feeds.get(ended.publisher());
        if (feed == null) {
            if (ended.ageMillis() > uptimeMillis()) {
                return; // the publisher's last event predates this node's start
            }
            feed = new Feed(1);
            feeds.put(ended.publisher(), feed);
        }
        feed.reported = Math.max(feed.reported, ended.latest());
        skipTo(ended.latest() + 1, ended.publisher(), feed);
    }

    /** Skips a publisher's events before {@code number} and reports them as lost. */
    private void skipTo(long number, NodeId from, Feed feed) {
        if (feed.next < number) {
            EventsLost lost = new EventsLost(from, feed.next, number - 1);
            feed.next = number;
            context.listeners().notify(l -> l.eventsLost(lost));
        }
    }

    /**
     * If a publisher has died, left or restarted, schedules a broadcast of the last event number
     * that this node got from it. Members with a lower number then know that they missed events.
     */
    void memberChanged(MemberChange change) {
        Member before = change.before();
        Member after = change.after();
        if (before == null || after == null || !before.status().isLive()) {
            return;
        }
        boolean hasEnded = !after.status().isLive() || !after.id().equals(before.id());
        if (hasEnded && feeds.containsKey(before.id())) {
            scheduleReport(before.id());
        }
    }

    private void scheduleReport(NodeId ended) {
        long delayNanos = context.random().nextLong(MIN_DELAY_NANOS, MAX_DELAY_NANOS);
        context.timers().schedule(delayNanos, () -> reportEnd(ended));
    }

    private void reportEnd(NodeId ended) {
        Feed feed = feeds.get(ended);
        if (feed == null || feed.next - 1 <= feed.reported || members.getLive(ended) != null) {
            return; // already announced, or the publisher is back
        }
        feed.reported = feed.next - 1;
        publisher.publish(
                new Message.PublisherEnded(ended, feed.reported, ageMillis(feed.receivedNanos)));
    }

    /**
     * Returns the age of this process, including the time in which its machine may have slept. An
     * age that is too high only brings older events. One that is too low would hide a loss.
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

        /**
         * Highest event number of this publisher in any {@link Message.PublisherEnded} so far.
         * Keeps this node from repeating what another node has already sent.
         */
        private long reported;

        private Feed(long next) {
            this.next = next;
        }
    }
}
