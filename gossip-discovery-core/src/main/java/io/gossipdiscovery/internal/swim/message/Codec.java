package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.BufferOverflowException;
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
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes values to a buffer, or reads them from it. When writing, each method returns its argument.
 * When reading, it ignores the argument and returns what it has read. So one expression describes a
 * format for both directions:
 *
 * <pre>{@code
 * return new Ping(codec.int64(sequence), codec.int64(viewHash), codec.varint(knownVersion));
 * }</pre>
 *
 * <p>Reading checks each length and throws {@link InvalidPacketException}. Writing throws {@link
 * java.nio.BufferOverflowException} if the buffer is too small.
 */
public final class Codec {
    /**
     * A placeholder argument for reading a node id or an address, since arguments are ignored when
     * reading.
     */
    public static final NodeId ANY_NODE = new NodeId(Address.v4(1, 1), 1);

    /** Size of the buffer with which {@link #toBytes} starts. Most values fit it. */
    private static final int SMALL_BYTES = 1024;

    private ByteBuffer buffer;
    private final boolean isReading;

    /** The size to which the buffer may grow. */
    private int maxCapacity;

    private Codec(ByteBuffer buffer, boolean isReading) {
        this.buffer = buffer;
        this.isReading = isReading;
    }

    public static Codec reader(ByteBuffer in) {
        return new Codec(in, true);
    }

    static Codec writer(ByteBuffer out) {
        return new Codec(out, false);
    }

    /**
     * Returns the bytes that a function writes.
     *
     * @throws BufferOverflowException if it writes more than {@code maxBytes}
     */
    public static byte[] toBytes(int maxBytes, Consumer<Codec> fields) {
        Codec out = writer(ByteBuffer.allocate(SMALL_BYTES));
        out.maxCapacity = maxBytes;
        fields.accept(out);
        return Arrays.copyOf(out.buffer.array(), out.buffer.position());
    }

    public boolean isReading() {
        return isReading;
    }

    /** Returns the checksum of a packet that starts at index 0 and ends at the limit. */
    static int checksum(ByteBuffer packet) {
        CRC32C sum = new CRC32C();
        int covered = WireFormat.CHECKSUM_AT + Integer.BYTES;
        sum.update(packet.slice(covered, packet.limit() - covered));
        return (int) sum.getValue();
    }

    public byte int8(int value) {
        if (isReading) {
            return need(1).get();
        }
        room(1).put((byte) value);
        return (byte) value;
    }

    short int16(int value) {
        if (isReading) {
            return need(2).getShort();
        }
        room(2).putShort((short) value);
        return (short) value;
    }

    int int32(int value) {
        if (isReading) {
            return need(4).getInt();
        }
        room(4).putInt(value);
        return value;
    }

    public long int64(long value) {
        if (isReading) {
            return need(8).getLong();
        }
        room(8).putLong(value);
        return value;
    }

    /**
     * Reads or writes a boolean as one byte. Only the lowest bit is used, and the others are
     * reserved for later releases.
     */
    public boolean flag(boolean value) {
        return (int8(value ? 1 : 0) & 1) != 0;
    }

    public int port(int value) {
        return int16(value) & 0xffff;
    }

    /** Reads or writes a non-negative number as one to nine bytes with seven bits each. */
    public long varint(long value) {
        if (!isReading) {
            writeVarint(room(varintBytes(value)), value);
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
        throw new InvalidPacketException(DropReason.MALFORMED);
    }

    static int varintBytes(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    static void writeVarint(ByteBuffer out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.put((byte) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    public long varint(long value, long maximum) {
        long copy = varint(value);
        check(copy <= maximum, DropReason.MALFORMED);
        return copy;
    }

    /** Reads or writes a varint that fits into an {@code int}. */
    public int count(int value) {
        return (int) varint(value, Integer.MAX_VALUE);
    }

    /**
     * Reads or writes an event number, which is limited to {@link WireFormat#MAX_COUNTER} to
     * prevent overflow.
     */
    public long counter(long value) {
        return varint(value, WireFormat.MAX_COUNTER);
    }

    /**
     * Reads or writes an enum constant as its one-byte ordinal.
     *
     * @param unknown what to read in place of a constant that a later release has added
     */
    public <T extends Enum<T>> T constant(T value, T unknown) {
        T[] all = value.getDeclaringClass().getEnumConstants();
        int number = int8(value.ordinal());
        return 0 <= number && number < all.length ? all[number] : unknown;
    }

    /**
     * Reads or writes a constant by its name, so that a later release can add one at any position.
     *
     * @param unknown what to read in place of such a constant
     */
    public <T extends Enum<T>> T namedConstant(T value, T unknown) {
        String name = name(value.name());
        T[] all = value.getDeclaringClass().getEnumConstants();
        return Arrays.stream(all).filter(it -> it.name().equals(name)).findAny().orElse(unknown);
    }

    /** Reads or writes a byte array of known length, without a length prefix. */
    public byte[] array(byte[] value, int length) {
        if (!isReading) {
            room(value.length).put(value);
            return value;
        }
        need(length);
        byte[] read = new byte[length];
        buffer.get(read);
        return read;
    }

    /** Reads or writes a byte array with a length prefix. */
    byte[] bytes(byte[] value, int maxBytes) {
        return array(value, (int) varint(value.length, maxBytes));
    }

    /** Reads or writes a nullable byte array. The prefix is the length plus 1, or 0 for null. */
    byte @Nullable [] payload(byte @Nullable [] value, int maxBytes) {
        byte[] payload = value == null ? new byte[0] : value;
        long sizePlusOne = varint(value == null ? 0 : value.length + 1, maxBytes + 1);
        return sizePlusOne == 0 ? null : array(payload, (int) sizePlusOne - 1);
    }

    /** Like {@link #payload}, but for an application's bytes that are never null. */
    public byte[] content(byte[] value) {
        return Objects.requireNonNullElse(payload(value, Limits.PAYLOAD_BYTES), value);
    }

    public String text(String value, int maxBytes) {
        byte[] copy = bytes(value.getBytes(StandardCharsets.UTF_8), maxBytes);
        String text = new String(copy, StandardCharsets.UTF_8); // invalid bytes become U+FFFD
        boolean isValid = text.indexOf('\uFFFD') < 0 || Arrays.equals(copy, text.getBytes(StandardCharsets.UTF_8));
        check(isValid, DropReason.MALFORMED);
        return text;
    }

    /**
     * Reads or writes a string of at most {@link Limits#NAME_BYTES} bytes. It is interned, because
     * many members use the same names.
     */
    public String name(String value) {
        return isReading ? text(value, Limits.NAME_BYTES).intern() : text(value, Limits.NAME_BYTES);
    }

    /** Reads or writes a map of strings, such as the labels of a node. They are interned, because a service's instances share most of them. */
    public SortedMap<String, String> texts(SortedMap<String, String> value) {
        SortedMap<String, String> copy = new TreeMap<>();
        Iterator<Map.Entry<String, String>> entries = value.entrySet().iterator();
        for (long left = varint(value.size()); left > 0; left--) {
            Map.Entry<String, String> entry = isReading ? Map.entry("", "") : entries.next();
            String name = name(entry.getKey());
            String text = text(entry.getValue(), Limits.METADATA_BYTES);
            copy.put(name, isReading ? text.intern() : text);
        }
        return copy;
    }

    /**
     * Reads or writes a list as its size followed by its items.
     *
     * @param value the list to write; ignored when reading
     * @param example a dummy item, passed to {@code element} when reading because no real one
     *     exists yet
     * @param element the function that writes or reads one item
     */
    public <T> List<T> list(List<T> value, T example, UnaryOperator<T> element) {
        List<T> copy = new ArrayList<>();
        long count = varint(value.size());
        // The count needs no validation. If it is too high, reading fails as soon as it reaches the
        // end of the packet.
        for (int i = 0; i < count; i++) {
            copy.add(element.apply(isReading ? example : value.get(i)));
        }
        return copy;
    }

    /** Like {@link #list}, but each item is a {@link #group}. */
    public <T> List<T> groups(List<T> value, T example, BiFunction<Codec, T, T> fields) {
        return list(value, example, item -> group(codec -> fields.apply(codec, item)));
    }

    public Address address(Address value) {
        byte family = int8(value.isV4() ? WireFormat.FAMILY_V4 : WireFormat.FAMILY_V6);
        check(family == WireFormat.FAMILY_V4 || family == WireFormat.FAMILY_V6, DropReason.MALFORMED);
        boolean isV4 = family == WireFormat.FAMILY_V4;
        long high = isV4 ? 0 : int64(value.high());
        long low = isV4 ? int32((int) value.low()) : int64(value.low());
        int port = port(value.port());
        check(port != 0, DropReason.MALFORMED);
        Address copy = isV4 ? Address.v4((int) low, port) : new Address(high, low, port);
        check(!copy.isWildcard(), DropReason.MALFORMED);
        return copy;
    }

    public NodeId node(NodeId value) {
        Address address = address(value.address());
        return new NodeId(address, int64(value.generation()));
    }

    /**
     * Reads or writes a nullable value as a presence flag, followed by the value if there is one.
     */
    public <T> @Nullable T optional(@Nullable T value, T example, UnaryOperator<T> field) {
        return flag(value != null) ? field.apply(value == null ? example : value) : null;
    }

    /**
     * Reads or writes a length-prefixed group of fields. A later release can add fields at the end
     * of the group, because reading skips them.
     */
    public <T> T group(Function<Codec, T> fields) {
        if (isReading) {
            return fields.apply(nextGroup());
        }
        int start = buffer.position();
        T value = fields.apply(this);
        byte[] content = new byte[buffer.position() - start];
        buffer.get(start, content).position(start);
        bytes(content, content.length);
        return value;
    }

    /**
     * Reads or writes a tagged union: one byte that identifies the value's type, followed by its
     * fields as a {@link #group}.
     *
     * @param kinds one prototype of each type. The 1-based position in this list is the type's tag
     * @return null for a kind that is not in the list, such as one of a later release
     */
    public <T> @Nullable T oneOf(List<T> kinds, T value, BiFunction<T, Codec, T> fields) {
        int index = kinds.size() - 1;
        while (!isReading && index >= 0 && kinds.get(index).getClass() != value.getClass()) {
            index--;
        }
        int kind = int8(index + 1) & 0xff;
        if (kind == 0 || kind > kinds.size()) {
            group(skipped -> value);
            return null;
        }
        return group(codec -> fields.apply(isReading ? kinds.get(kind - 1) : value, codec));
    }

    public static void check(boolean isValid, DropReason reason) {
        if (!isValid) {
            throw new InvalidPacketException(reason);
        }
    }

    /** Moves past a {@link #group}, and returns a reader for its fields. */
    public Codec nextGroup() {
        int length = (int) varint(0, WireFormat.MAX_TCP_BYTES);
        ByteBuffer part = need(length).slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        return reader(part);
    }

    public boolean hasRemaining() {
        return buffer.hasRemaining();
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes && buffer.capacity() < maxCapacity) {
            int capacity = (int) Math.min(maxCapacity, 2L * buffer.position() + bytes);
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer;
    }

    private ByteBuffer need(int bytes) {
        if (buffer.remaining() < bytes) {
            throw new InvalidPacketException(DropReason.TRUNCATED);
        }
        return buffer;
    }
}
