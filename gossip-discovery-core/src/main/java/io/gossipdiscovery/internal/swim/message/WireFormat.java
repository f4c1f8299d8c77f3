package io.gossipdiscovery.internal.swim.message;

import java.nio.charset.StandardCharsets;

/**
 * Constants of the wire format. Big-endian; lengths precede their data; {@code varint} is unsigned
 * LEB128. See {@code docs/internals/wire-format.md}. The numbers below are sizes in bytes. A
 * generation distinguishes the processes that have run at one address.
 *
 * <pre>
 * packet  = magic 2 · checksum 4 · cluster tag 8 · header · message · rumor*
 * header  = version 1 · lowest version 1 · highest version 1 · sender node · target generation 8
 * node    = address · generation 8
 * address = family 1 (4 or 6) · ip 4 or 16 · port 2
 * message = kind 1 · length varint · fields
 * rumor   = kind 1 · length varint · fields
 * </pre>
 */
public final class WireFormat {
    /** The letters "GD", with which each packet starts. */
    public static final short MAGIC = 0x4744;

    /** The number of bytes by which encryption enlarges a packet. */
    public static final int ENCRYPTION_BYTES = 23;

    /** Maximum size of a packet that travels by TCP. */
    public static final int MAX_TCP_BYTES = 2 << 20;

    /**
     * A packet normally names its receiver's generation, a number that changes with each restart.
     * This value addresses whichever process is running at the destination instead.
     */
    public static final long ANY_GENERATION = 0;

    /**
     * The maximum value of two counters: a node's metadata version, and its incarnation, which it
     * raises to show that it is alive when it is suspected. If a forged packet pushes either
     * counter to this value, the affected node takes a new id and restarts both counters.
     */
    public static final long MAX_COUNTER = 1L << 62;

    /**
     * To compare their member lists, two nodes divide the members into 2^n buckets and exchange one
     * hash per bucket. This is the minimum value of n.
     */
    public static final int MIN_BUCKET_BITS = 6;

    public static final int MAX_BUCKET_BITS = 9;

    /** Position of the checksum: CRC-32C over everything after it. */
    static final int CHECKSUM_AT = 2;

    /** Size of a node id with an IPv6 address. */
    public static final int MAX_NODE_BYTES = 1 + 16 + 2 + 8;

    static final byte FAMILY_V4 = 4;
    static final byte FAMILY_V6 = 6;

    private WireFormat() {}

    /**
     * Returns the 64-bit tag that tells a cluster's packets from those of other clusters. It is the
     * FNV-1a hash of the cluster name, passed through {@link #mix}.
     */
    public static long clusterTag(String cluster) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : cluster.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ b & 0xff) * 0x100000001b3L;
        }
        return mix(hash);
    }

    /** Spreads each input bit over all output bits (variant 13 of the MurmurHash3 finalizer). */
    public static long mix(long bits) {
        long z = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
        z = (z ^ z >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
