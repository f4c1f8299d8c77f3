package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one run of a node. A restarted node has a new id. Immutable.
 *
 * @param address the address at which other nodes reach the process
 * @param generation a number based on the start time. Of two processes with the same address, the
 *     one with the higher number replaces the other
 * @since 0.1.0
 */
@UnstableApi
public record NodeId(Address address, long generation) implements Comparable<NodeId> {
    /** Upper bound for {@link #generation}. Packets with a higher value are dropped. */
    public static final long MAX_GENERATION = 1L << 62;

    /** Random bits appended to the start time, so that simultaneous starts get different ids. */
    private static final int RANDOM_BITS = 10;

    /**
     * Creates an id.
     *
     * @throws IllegalArgumentException if the generation is not 1 to {@link #MAX_GENERATION}
     */
    public NodeId {
        Objects.requireNonNull(address, "address");
        if (generation < 1 || generation > MAX_GENERATION) {
            throw new IllegalArgumentException("generation must be 1 to " + MAX_GENERATION + ", but is " + generation);
        }
    }

    /**
     * Creates the id of a process that starts now.
     *
     * @param random distinguishes processes that start in the same millisecond
     */
    public static NodeId of(Address address, Instant start, int random) {
        long millis = Math.max(1, start.toEpochMilli());
        return new NodeId(address, (millis << RANDOM_BITS) + (random & (1 << RANDOM_BITS) - 1));
    }

    /** Returns when the process started, by the clock of its machine. */
    public Instant started() {
        return Instant.ofEpochMilli(generation >> RANDOM_BITS);
    }

    // Hand-written: a record's generated equals and hashCode are slow until JIT-compiled.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId it && generation == it.generation && address.equals(it.address);
    }

    @Override
    public int hashCode() {
        return 31 * address.hashCode() + Long.hashCode(generation);
    }

    @Override
    public int compareTo(NodeId other) {
        int byAddress = address.compareTo(other.address);
        return byAddress != 0 ? byAddress : Long.compare(generation, other.generation);
    }

    @Override
    public String toString() {
        return address + "#" + Long.toString(generation, 36);
    }
}
