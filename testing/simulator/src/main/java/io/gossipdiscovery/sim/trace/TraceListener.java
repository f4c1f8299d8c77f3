package io.gossipdiscovery.sim.trace;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Member;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sees everything that the {@link Trace} writes down, in the same words. It must not touch the
 * simulation.
 */
public interface TraceListener {
    /**
     * A packet was sent, received, blocked or lost.
     *
     * @param content must not be changed
     */
    default void packet(String what, int node, int peer, TransportKind transport, ByteBuffer content) {}

    /** What a node knows about a member has changed. One of the two may be null. */
    default void memberChanged(int node, @Nullable Member before, @Nullable Member after) {}

    /** Anything else that happened to a node, or to {@link Trace#NO_NODE}. */
    default void note(int node, String what, Object detail) {}
}
