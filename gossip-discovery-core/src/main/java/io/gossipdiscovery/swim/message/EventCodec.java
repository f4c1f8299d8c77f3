package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Limits;

/** Writes and reads events, and calculates the size of application messages. */
public final class EventCodec {
    /**
     * Maximum encoded size of a {@link Message.EventItem} in bytes, not counting an event's name
     * and payload. It allows for a type byte, a node id and two numbers.
     */
    private static final int MAX_ITEM_BYTES = 1 + WireFormat.MAX_NODE_BYTES + 2 * 9;

    private static final Message.Published ANY_EVENT = new Message.Published("name", new byte[0]);
    private static final Message.PublisherEnded ANY_END =
            new Message.PublisherEnded(Bytes.ANY_NODE, 0, 0);

    private EventCodec() {}

    /** Returns an upper limit for the size of an item. */
    public static int maxBytes(Message.EventItem item) {
        return item instanceof Message.Published event
                ? MAX_ITEM_BYTES + Limits.utf8Length(event.name()) + event.payload().length
                : MAX_ITEM_BYTES;
    }

    /**
     * Returns the bytes of application data in a {@link Message.Question} or {@link
     * Message.Answer}.
     */
    public static int contentBytes(Message message) {
        if (message instanceof Message.Question question) {
            return Limits.utf8Length(question.name()) + question.payload().length;
        }
        return message instanceof Message.Answer answer && answer.payload() != null
                ? answer.payload().length
                : 0;
    }

    static Message.EventItem transfer(Bytes bytes, Message.EventItem item) {
        if (bytes.flag(item instanceof Message.PublisherEnded)) {
            Message.PublisherEnded end = item instanceof Message.PublisherEnded it ? it : ANY_END;
            return new Message.PublisherEnded(
                    bytes.node(end.publisher()),
                    bytes.counter(end.latest()),
                    bytes.varint(end.ageMillis()));
        }
        Message.Published event = item instanceof Message.Published it ? it : ANY_EVENT;
        return new Message.Published(bytes.name(event.name()), bytes.content(event.payload()));
    }

    static Message.EventItem any() {
        return ANY_EVENT;
    }
}
