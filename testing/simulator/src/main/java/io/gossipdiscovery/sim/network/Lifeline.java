package io.gossipdiscovery.sim.network;

import org.jspecify.annotations.Nullable;

/**
 * An idle TCP connection between two processes.
 *
 * @param from the node that opened it
 * @param toProcess null if no process was there
 */
public record Lifeline(
        int from,
        @Nullable Object fromProcess,
        int to,
        @Nullable Object toProcess) {}
