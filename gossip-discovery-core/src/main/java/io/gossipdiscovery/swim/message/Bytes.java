package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * Writes values to a buffer, or reads them from it. When writing, each method returns its argument.
 * When reading, it ignores the argument and returns what it has read. So one expression describes a
 * format for both directions:
 *
 * <pre>{@code
 * return new Ping(bytes.int64(sequence), bytes.int64(viewHash), bytes.varint(heldVersion));
 * }</pre>
 *
 * <p>Reading checks each length and throws {@link InvalidPacketException}. Writing throws {@link
 * java.nio.BufferOverflowException} if the buffer is too small.
 */
final class Bytes {
    /**
     * Placeholder to pass when reading a node id or address. The same methods serve for writing and
     * reading, so they require an argument, which they ignore when reading.
     */
    static final NodeId ANY_NODE = new NodeId(Address.v4(1, 1), 1);

    private final ByteBuffer buffer;
    private final boolean isReading;

    private Bytes(ByteBuffer buffer, boolean isReading) {
        this.buffer = buffer;
        this.isReading = isReading;
    }

    static Bytes from(ByteBuffer in) {
        return new Bytes(in, true);
    }

    static Bytes to(ByteBuffer out) {
        return new Bytes(out, false);
    }

    /** Returns the checksum of a packet that starts at index 0 and ends at the limit. */
    static int checksum(ByteBuffer packet) {
        CRC32C sum = new CRC32C();
        sum.update(packet.get(WireFormat.TYPE_AT));
        int covered = WireFormat.CHECKSUM_AT + Integer.BYTES;
        sum.update(packet.slice(covered, packet.limit() - covered));
        return (int) sum.getValue();
    }

    byte int8(int value) {
        if (isReading) {
            return need(1).get();
        }
        buffer.put((byte) value);
        return (byte) value;
    }

    short int16(int value) {
        if (isReading) {
            return need(2).getShort();
        }
        buffer.putShort((short) value);
        return (short) value;
    }

    int int32(int value) {
        if (isReading) {
            return need(4).getInt();
        }
        buffer.putInt(value);
        return value;
    }

    long int64(long value) {
        if (isReading) {
            return need(8).getLong();
        }
        buffer.putLong(value);
        return value;
    }

    /**
     * Writes the boolean as one byte if this object is a writer. If it is a reader, reads one byte
     * and returns whether its lowest bit is set.
     */
    boolean flag(boolean value) {
        return (int8(value ? 1 : 0) & 1) != 0;
    }

    int port(int value) {
        return int16(value) & 0xffff;
    }

    /**
     * Writes a non-negative number, or reads one if this object was created for reading. The
     * encoding takes one to nine bytes, with seven bits of the number in each.
     */
    long varint(long value) {
        if (!isReading) {
            writeVarint(buffer, value);
            return value;
        }
        long read = 0;
        for (int shift = 0; shift < 63; shift += 7) {
            byte group = need(1).get();
            read |= (long) (group & 0x7f) << shift;
            if (group >= 0) {
                return read;
            }
        }
        throw new InvalidPacketException(Rejection.MALFORMED);
    }

    static void writeVarint(ByteBuffer out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.put((byte) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    private long varint(long value, long maximum) {
        long copy = varint(value);
        check(copy <= maximum, Rejection.MALFORMED);
        return copy;
    }

    /**
     * Writes {@code value} if this object is a writer, or reads and returns a value if it is a
     * reader. The value is an event's sequence number, limited to {@link WireFormat#MAX_COUNTER} to
     * prevent overflow.
     */
    long counter(long value) {
        return varint(value, WireFormat.MAX_COUNTER);
    }

    /**
     * When writing, stores the ordinal of {@code value} in one byte. When reading, returns the
     * constant with the stored ordinal, or {@code unknown} if this version has no such constant.
     *
     * @param value the constant to write; when reading, any constant of the same enum
     */
    <T extends Enum<T>> T constant(T value, T unknown) {
        T[] all = value.getDeclaringClass().getEnumConstants();
        int number = int8(value.ordinal());
        return 0 <= number && number < all.length ? all[number] : unknown;
    }

    /**
     * When writing, stores {@code value} without its length and returns it. When reading, returns
     * the next {@code length} bytes.
     */
    private byte[] array(byte[] value, int length) {
        if (!isReading) {
            buffer.put(value);
            return value;
        }
        need(length);
        byte[] read = new byte[length];
        buffer.get(read);
        return read;
    }

    /**
     * Writes the array without its length if this object is a writer, or reads all remaining bytes
     * if it is a reader. The array must therefore be the last field.
     */
    byte[] rest(byte[] value) {
        return array(value, buffer.remaining());
    }

    /**
     * Writes {@code value} if this object is a writer, or reads and returns a value if it is a
     * reader. An array is encoded as its length plus 1, followed by its bytes. A single 0 stands
     * for null.
     */
    byte @Nullable [] payload(byte @Nullable [] value) {
        byte[] payload = value == null ? new byte[0] : value;
        long sizePlusOne = varint(value == null ? 0 : value.length + 1, Limits.PAYLOAD_BYTES + 1);
        return sizePlusOne == 0 ? null : array(payload, (int) sizePlusOne - 1);
    }

    /** Like {@link #payload}, but for a byte array that is never null. */
    byte[] content(byte[] value) {
        return Objects.requireNonNullElse(payload(value), value);
    }

    String text(String value, int maxBytes) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        byte[] copy = array(bytes, (int) varint(bytes.length, maxBytes));
        String text = new String(copy, StandardCharsets.UTF_8); // invalid bytes become U+FFFD
        boolean isValid =
                text.indexOf('\uFFFD') < 0
                        || Arrays.equals(copy, text.getBytes(StandardCharsets.UTF_8));
        check(isValid, Rejection.MALFORMED);
        return text;
    }

    /**
     * Writes a name, or reads one if this object was created for reading. A name has at most {@link
     * Limits#NAME_BYTES} bytes. The result is interned, because many members use the same names.
     */
    String name(String value) {
        return text(value, Limits.NAME_BYTES).intern();
    }

    /**
     * Writes {@code value} if this object is a writer, or reads and returns a value if it is a
     * reader. The value is a string map, such as node labels or instance metadata.
     */
    SortedMap<String, String> texts(SortedMap<String, String> value) {
        SortedMap<String, String> copy = new TreeMap<>();
        Iterator<Map.Entry<String, String>> entries = value.entrySet().iterator();
        for (long left = varint(value.size()); left > 0; left--) {
            Map.Entry<String, String> entry = isReading ? Map.entry("", "") : entries.next();
            copy.put(name(entry.getKey()), text(entry.getValue(), Limits.VALUE_BYTES));
        }
        return copy;
    }

    /**
     * Writes or reads a list: first its size, then its items.
     *
     * @param value the list to write; ignored when reading
     * @param example a dummy item, passed to {@code element} when reading because no real one
     *     exists yet
     * @param element the function that writes or reads one item
     */
    <T> List<T> list(List<T> value, T example, UnaryOperator<T> element) {
        List<T> copy = new ArrayList<>();
        long count = varint(value.size());
        for (int i = 0; i < count; i++) { // a forged count fails at the end of the packet
            copy.add(element.apply(isReading ? example : value.get(i)));
        }
        return copy;
    }

    Address address(Address value) {
        byte family = int8(value.isV4() ? WireFormat.FAMILY_V4 : WireFormat.FAMILY_V6);
        check(
                family == WireFormat.FAMILY_V4 || family == WireFormat.FAMILY_V6,
                Rejection.MALFORMED);
        boolean isV4 = family == WireFormat.FAMILY_V4;
        long high = isV4 ? 0 : int64(value.high());
        long low = isV4 ? int32((int) value.low()) : int64(value.low());
        int port = port(value.port());
        check(port != 0, Rejection.MALFORMED);
        Address copy = isV4 ? Address.v4((int) low, port) : new Address(high, low, port);
        check(!copy.isWildcard(), Rejection.MALFORMED);
        return copy;
    }

    NodeId node(NodeId value) {
        Address address = address(value.address());
        return new NodeId(address, int64(value.generation()));
    }

    /**
     * Writes an optional node id if this object is a writer, or reads one if it is a reader. The id
     * must be the last field, because null is encoded by writing nothing.
     */
    @Nullable NodeId lastNode(@Nullable NodeId value) {
        if (isReading) {
            return buffer.hasRemaining() ? node(ANY_NODE) : null;
        }
        return value == null ? null : node(value);
    }

    static void check(boolean isValid, Rejection reason) {
        if (!isValid) {
            throw new InvalidPacketException(reason);
        }
    }

    /** Reads a length prefix and returns a reader for that many following bytes. */
    Bytes next(int maxBytes) {
        int length = (int) varint(0, maxBytes);
        ByteBuffer part = need(length).slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        return from(part);
    }

    boolean hasRemaining() {
        return buffer.hasRemaining();
    }

    private ByteBuffer need(int bytes) {
        if (buffer.remaining() < bytes) {
            throw new InvalidPacketException(Rejection.TRUNCATED);
        }
        return buffer;
    }
}
