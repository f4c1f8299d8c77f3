package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.MemberReport;
import io.gossipdiscovery.model.MemberReport.Traffic;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes and reads message bodies: the bytes between the header of a packet and its rumors. */
final class MessageCodec {
    /**
     * One dummy message for each type code. To decode a message, the codec calls {@link
     * Message#transfer} on the dummy, which returns a message of the same type read from the
     * packet.
     */
    private static final Map<Byte, Message> EXAMPLES = new HashMap<>();

    private static final Map<Class<?>, Byte> TYPES = new HashMap<>();

    static {
        add(1, new Message.Ping(0, 0, 0));
        add(2, new Message.PingRequest(0, Bytes.ANY_NODE));
        add(3, new Message.Ack(0, 0, 0));
        add(4, new Message.Nack(0));
        add(5, new Message.Gossip());
        add(6, new Message.Announcement());
        add(7, new Message.MetadataRequest(List.of()));
        add(8, new Message.Replaced(0, 0));
        add(9, new Message.SyncRequest(0, 0, false, Collections.nCopies(64, (short) 0)));
        add(10, new Message.SyncReply(0, WireFormat.MIN_BUCKET_BITS, new BitSet()));

        add(24, new Message.Pull(0));
        add(25, new Message.Unreachable("", 0));
        add(26, new Message.ViewRequest());
        add(27, new Message.View(0, false));
        add(28, new Message.ReportRequest(null));
        add(29, new Message.Report(List.of()));
        add(30, new Message.Events(0, 0, 0, 0, false, List.of()));
        add(31, new Message.EventRequest(0, 0));
        add(32, new Message.Question(0, "name", new byte[0]));
        add(33, new Message.Answer(0, null));
    }

    private static final MemberReport ANY_REPORT =
            new MemberReport(
                    Bytes.ANY_NODE,
                    MemberStatus.ALIVE,
                    new Traffic(null, null),
                    new Traffic(null, null),
                    List.of());

    private MessageCodec() {}

    private static void add(int type, Message example) {
        EXAMPLES.put((byte) type, example);
        TYPES.put(example.getClass(), (byte) type);
    }

    /**
     * Writes the body of the message, and returns the code that identifies the message's type in
     * the packet header.
     */
    static byte write(Bytes out, Message message) {
        message.transfer(out);
        return TYPES.getOrDefault(message.getClass(), (byte) 0);
    }

    static Message read(byte type, Bytes in) {
        Message example = EXAMPLES.get(type);
        if (example == null) {
            throw new InvalidPacketException(Rejection.TYPE);
        }
        return example.transfer(in);
    }

    static List<MemberReport> transferReports(Bytes bytes, List<MemberReport> reports) {
        return bytes.list(
                reports,
                ANY_REPORT,
                it ->
                        new MemberReport(
                                bytes.node(it.member()),
                                bytes.constant(it.status(), it.status()),
                                transfer(bytes, it.udp()),
                                transfer(bytes, it.tcp()),
                                bytes.list(
                                        it.history(),
                                        "",
                                        line -> bytes.text(line, WireFormat.MAX_TCP_BYTES))));
    }

    private static Traffic transfer(Bytes bytes, Traffic traffic) {
        return new Traffic(
                transfer(bytes, traffic.sinceUnanswered()),
                transfer(bytes, traffic.sinceReceived()));
    }

    /**
     * Writes a duration, or reads one if {@code bytes} was created for reading. It is encoded as
     * its milliseconds plus 1, so that 0 can stand for null.
     */
    private static @Nullable Duration transfer(Bytes bytes, @Nullable Duration age) {
        long value = bytes.varint(age == null ? 0 : age.toMillis() + 1);
        return value == 0 ? null : Duration.ofMillis(value - 1);
    }
}
