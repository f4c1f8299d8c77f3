package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Message.EventItem;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Writes and reads messages, and calculates the size of those that applications send. */
public final class MessageCodec {
    /**
     * One prototype of each message type, for {@link Codec#oneOf}. The position determines the
     * type's tag on the wire, so new types must be added at the end.
     */
    private static final List<Message> KINDS = List.of(
            new Message.Ping(0, 0, 0),
            new Message.PingRequest(0, Codec.ANY_NODE),
            new Message.Ack(0, 0, 0),
            new Message.Nack(0),
            new Message.Gossip(),
            new Message.Announcement(),
            new Message.MetadataRequest(List.of()),
            new Message.Replaced(0, 0),
            new Message.SyncRequest(0, 0, false, Collections.nCopies(64, (short) 0)),
            new Message.SyncReply(0, WireFormat.MIN_BUCKET_BITS, new BitSet()),
            new Message.Pull(0),
            new Message.Unreachable("", 0),
            new Message.ViewRequest(),
            new Message.View(0, false),
            new Message.ReadRequest(new byte[0]),
            new Message.ReadResponse(0, false, new byte[0]),
            new Message.Events(0, 0, 0, 0, false, List.of()),
            new Message.EventRequest(0, 0),
            new Message.Query(0, "name", new byte[0]),
            new Message.QueryResponse(0, null));

    /**
     * One prototype of each {@link EventItem} type, for {@link Codec#oneOf}. The position
     * determines the type's tag on the wire, so new types must be added at the end.
     */
    private static final List<EventItem> ITEM_KINDS =
            List.of(new Message.Published("name", new byte[0]), new Message.PublisherEnded(Codec.ANY_NODE, 0, 0));

    /**
     * An upper bound for the encoded size of an {@link EventItem}, in bytes. It covers a type tag,
     * a length, a node id and two numbers. For a published event, the sizes of its name and payload
     * must be added.
     */
    private static final int MAX_ITEM_BYTES = 2 + WireFormat.MAX_NODE_BYTES + 2 * 9;

    private MessageCodec() {}

    /** Returns an upper bound for the encoded size of an {@link EventItem}, in bytes. */
    public static int maxBytes(EventItem item) {
        return item instanceof Message.Published event
                ? MAX_ITEM_BYTES + Limits.utf8Length(event.name()) + event.payload().length
                : MAX_ITEM_BYTES;
    }

    /** Returns the bytes of application data in a query or a response. */
    public static int contentBytes(Message message) {
        if (message instanceof Message.Query query) {
            return Limits.utf8Length(query.name()) + query.payload().length;
        }
        return message instanceof Message.QueryResponse answer && answer.payload() != null
                ? answer.payload().length
                : 0;
    }

    static Message readOrWrite(Codec codec, Message message) {
        return Objects.requireNonNullElseGet(codec.oneOf(KINDS, message, Message::readOrWrite), Message.Unknown::new);
    }

    static List<EventItem> readOrWriteItems(Codec codec, List<EventItem> items) {
        EventItem unknown = new Message.UnknownItem();
        return codec.list(
                items,
                unknown,
                item -> Objects.requireNonNullElse(codec.oneOf(ITEM_KINDS, item, EventItem::readOrWrite), unknown));
    }
}
