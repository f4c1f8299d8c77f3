package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.report.MemberDetails;
import io.gossipdiscovery.internal.report.MemberDetails.Traffic;
import io.gossipdiscovery.internal.swim.message.Message.EventItem;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes and reads messages, and calculates the size of those that applications send. */
public final class MessageCodec {
    /**
     * One prototype of each message type, for {@link Codec#oneOf}. The position determines the
     * type's tag on the wire, so new types must be added at the end.
     */
    private static final List<Message> KINDS =
            List.of(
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
                    new Message.DetailsRequest(null),
                    new Message.Details(List.of()),
                    new Message.Events(0, 0, 0, 0, false, List.of()),
                    new Message.EventRequest(0, 0),
                    new Message.Question(0, "name", new byte[0]),
                    new Message.Answer(0, null),
                    new Message.EndedRequest(),
                    new Message.Ended(List.of()));

    /**
     * One prototype of each {@link EventItem} type, for {@link Codec#oneOf}. The position
     * determines the type's tag on the wire, so new types must be added at the end.
     */
    private static final List<EventItem> ITEM_KINDS =
            List.of(
                    new Message.Published("name", new byte[0]),
                    new Message.PublisherEnded(Codec.ANY_NODE, 0, 0));

    /**
     * An upper bound for the encoded size of an {@link EventItem}, in bytes. It covers a type tag,
     * a length, a node id and two numbers. For a published event, the sizes of its name and payload
     * must be added.
     */
    private static final int MAX_ITEM_BYTES = 2 + WireFormat.MAX_NODE_BYTES + 2 * 9;

    private static final MemberDetails ANY_DETAILS =
            new MemberDetails(
                    Codec.ANY_NODE,
                    MemberStatus.ALIVE,
                    new Traffic(null, null),
                    new Traffic(null, null),
                    List.of());

    private static final EndedInstance ANY_ENDED =
            new EndedInstance(
                    Codec.ANY_NODE,
                    InstanceCodec.ANY_INSTANCE,
                    EndedInstance.Cause.UNKNOWN,
                    Instant.EPOCH,
                    null);

    private MessageCodec() {}

    /** Returns an upper bound for the encoded size of an {@link EventItem}, in bytes. */
    public static int maxBytes(EventItem item) {
        return item instanceof Message.Published event
                ? MAX_ITEM_BYTES + Limits.utf8Length(event.name()) + event.payload().length
                : MAX_ITEM_BYTES;
    }

    /** Returns the bytes of application data in a question or an answer. */
    public static int contentBytes(Message message) {
        if (message instanceof Message.Question question) {
            return Limits.utf8Length(question.name()) + question.payload().length;
        }
        return message instanceof Message.Answer answer && answer.payload() != null
                ? answer.payload().length
                : 0;
    }

    static Message readOrWrite(Codec codec, Message message) {
        return Objects.requireNonNullElseGet(
                codec.oneOf(KINDS, message, Message::readOrWrite), Message.Unknown::new);
    }

    static List<EventItem> readOrWriteItems(Codec codec, List<EventItem> items) {
        EventItem unknown = new Message.UnknownItem();
        return codec.list(
                items,
                unknown,
                item ->
                        Objects.requireNonNullElse(
                                codec.oneOf(ITEM_KINDS, item, EventItem::readOrWrite), unknown));
    }

    static List<MemberDetails> readOrWriteDetails(Codec codec, List<MemberDetails> members) {
        return codec.list(members, ANY_DETAILS, it -> codec.group(group -> readOrWrite(group, it)));
    }

    static List<EndedInstance> readOrWriteEnded(Codec codec, List<EndedInstance> instances) {
        return codec.list(instances, ANY_ENDED, it -> codec.group(group -> readOrWrite(group, it)));
    }

    /** Reads or writes an {@link EndedInstance}, omitting the instance's metadata. */
    private static EndedInstance readOrWrite(Codec codec, EndedInstance ended) {
        Instance instance = ended.instance().withMetadata(Map.of());
        return new EndedInstance(
                codec.node(ended.node()),
                InstanceCodec.readOrWrite(codec, instance).withMetadata(Map.of()),
                codec.constant(ended.cause(), EndedInstance.Cause.UNKNOWN),
                Instant.ofEpochMilli(codec.int64(ended.at().toEpochMilli())),
                codec.optional(
                        ended.evidence(),
                        FailureEvidence.NO_REPLY,
                        it -> codec.constant(it, FailureEvidence.NO_REPLY)));
    }

    private static MemberDetails readOrWrite(Codec codec, MemberDetails details) {
        return new MemberDetails(
                codec.node(details.member()),
                codec.constant(details.status(), MemberStatus.SUSPECT),
                codec.group(group -> readOrWrite(group, details.udp())),
                codec.group(group -> readOrWrite(group, details.tcp())),
                codec.list(
                        details.history(), "", line -> codec.text(line, WireFormat.MAX_TCP_BYTES)));
    }

    private static Traffic readOrWrite(Codec codec, Traffic traffic) {
        return new Traffic(
                readOrWrite(codec, traffic.sinceUnanswered()),
                readOrWrite(codec, traffic.sinceReceived()));
    }

    /**
     * Reads or writes a nullable duration. It is encoded as milliseconds plus 1, so that 0 can
     * stand for null.
     */
    private static @Nullable Duration readOrWrite(Codec codec, @Nullable Duration age) {
        long value = codec.varint(age == null ? 0 : age.toMillis() + 1);
        return value == 0 ? null : Duration.ofMillis(value - 1);
    }
}
