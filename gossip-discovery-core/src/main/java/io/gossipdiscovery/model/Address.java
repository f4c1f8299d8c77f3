package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.internal.common.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An IP address and a port, such as {@code 10.0.0.7:7946}. Create one with {@link #parse} or {@link
 * #of(String, int)}. It never contains a host name or the scope id of an IPv6 address. Immutable.
 *
 * @param high the first eight bytes of the IPv6 address
 * @param low the last eight bytes. An IPv4 address is mapped as in RFC 4291 §2.5.5.2
 * @param port 1 to 65535
 * @since 0.1.0
 */
@UnstableApi
public record Address(long high, long low, int port) implements Comparable<Address> {
    private static final long V4_PREFIX = 0xffffL;

    /** Groups of zeros in an IPv6 address. The longest is written as {@code ::} (RFC 5952). */
    private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

    /**
     * Creates an address from its 128 bits.
     *
     * @throws IllegalArgumentException if the port is not 1 to 65535
     */
    public Address {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port must be 1 to 65535, but is " + port);
        }
    }

    /**
     * Creates an IPv4 address from its 32 bits.
     *
     * @throws IllegalArgumentException if the port is not 1 to 65535
     */
    public static Address v4(int bits, int port) {
        return new Address(0, V4_PREFIX << 32 | bits & 0xffffffffL, port);
    }

    /**
     * Creates an address from 4 or 16 bytes.
     *
     * @throws IllegalArgumentException if there is another number of bytes, or the port is not 1 to
     *     65535
     */
    public static Address of(byte[] ip, int port) {
        ByteBuffer bytes = ByteBuffer.wrap(ip);
        return switch (ip.length) {
            case 4 -> v4(bytes.getInt(), port);
            case 16 -> new Address(bytes.getLong(), bytes.getLong(), port);
            default -> throw new IllegalArgumentException("an IP address has 4 or 16 bytes, not " + ip.length);
        };
    }

    /**
     * Creates an address without the host name and scope id of {@code ip}.
     *
     * @throws IllegalArgumentException if the port is not 1 to 65535
     */
    public static Address of(InetAddress ip, int port) {
        return of(ip.getAddress(), port);
    }

    /**
     * Reads an IP address such as {@code 10.0.0.7}, {@code ::1} or {@code [::1]}.
     *
     * @throws IllegalArgumentException if the text is something else, such as a host name
     */
    public static Address of(String literal, int port) {
        boolean hasBrackets = literal.startsWith("[") && literal.endsWith("]");
        String text = hasBrackets ? literal.substring(1, literal.length() - 1) : literal;
        return HostPort.ip(text)
                .filter(it -> !text.contains("%"))
                .map(it -> of(it, port))
                .orElseThrow(() -> new IllegalArgumentException("not an IP literal: '" + literal + "'"));
    }

    /**
     * Reads {@code ip:port}, with IPv6 in brackets.
     *
     * @throws IllegalArgumentException if the text has another form, or has a host name
     */
    public static Address parse(String text) {
        HostPort parsed = HostPort.parse(text)
                .filter(HostPort::hasPort)
                .orElseThrow(() -> new IllegalArgumentException("not an address of the form ip:port: '" + text + "'"));
        return of(parsed.host(), parsed.port());
    }

    /** Returns whether this is an IPv4 address. */
    public boolean isV4() {
        return high == 0 && low >>> 32 == V4_PREFIX;
    }

    /** Returns whether only this machine can reach the address. */
    public boolean isLoopback() {
        return isV4() ? (low >>> 24 & 0xff) == 127 : high == 0 && low == 1;
    }

    /** Returns whether this is {@code 0.0.0.0} or {@code ::}, which no packet can be sent to. */
    public boolean isWildcard() {
        return isV4() ? (int) low == 0 : high == 0 && low == 0;
    }

    /**
     * Returns a copy with another port.
     *
     * @throws IllegalArgumentException if the port is not 1 to 65535
     */
    public Address withPort(int port) {
        return new Address(high, low, port);
    }

    /** Returns the 4 or 16 bytes of the IP address. */
    public byte[] ip() {
        return isV4()
                ? ByteBuffer.allocate(4).putInt((int) low).array()
                : ByteBuffer.allocate(16).putLong(high).putLong(low).array();
    }

    /** Returns the IP address as the JDK's type. Does no DNS lookup. */
    public InetAddress inet() {
        try {
            return InetAddress.getByAddress(ip());
        } catch (UnknownHostException e) {
            throw new AssertionError("4 or 16 bytes are always an address", e);
        }
    }

    /** Returns the IP address as text, such as {@code 10.0.0.7} or {@code ::1}. */
    public String host() {
        String host = inet().getHostAddress();
        return isV4()
                ? host
                : ZEROS.matcher(host)
                        .results()
                        .map(MatchResult::group)
                        .max(Comparator.comparingInt(String::length))
                        .map(zeros -> host.replaceFirst("(^|:)" + zeros + "(:|$)", "::"))
                        .orElse(host);
    }

    // Hand-written: a record's generated equals and hashCode are slow until JIT-compiled.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Address it && port == it.port && low == it.low && high == it.high;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * high + low) * 65_599 + port;
    }

    @Override
    public int compareTo(Address other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        int byLow = byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
        return byLow != 0 ? byLow : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return isV4() ? host() + ":" + port : "[" + host() + "]:" + port;
    }
}
