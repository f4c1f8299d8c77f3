package io.gossipdiscovery.bridge.internal.http;

import com.sun.management.UnixOperatingSystemMXBean;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits the connections of all HTTP ports of a bridge, and their memory. At a limit, the oldest
 * connection of that kind is closed, so a stranger gains nothing by holding connections. Used on
 * the event loop.
 */
public final class Connections {
    /**
     * The limits.
     *
     * @param connections open connections
     * @param unfinished connections whose request has begun to arrive
     * @param unsentBytes bytes of answers that clients have not read. One answer may exceed it
     * @param requestTime time for a request to arrive, also from the start of a connection
     * @param answerTime time for a client to read an answer
     * @param idleTime time between an answer and the next request
     */
    public record Limits(
            int connections,
            int unfinished,
            long unsentBytes,
            Duration requestTime,
            Duration answerTime,
            Duration idleTime) {

        /**
         * Allows 10,000 connections, but leaves half of the file descriptors to the application.
         */
        public static Limits standard() {
            long files =
                    ManagementFactory.getOperatingSystemMXBean()
                                    instanceof UnixOperatingSystemMXBean unix
                            ? unix.getMaxFileDescriptorCount()
                            : -1;
            int connections = (int) (files > 0 ? Math.min(10_000, files / 2) : 10_000);
            return new Limits(
                    connections,
                    256,
                    16 << 20,
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(5));
        }
    }

    final Limits limits;

    /** Connections without an admitted request, oldest first. */
    private final Set<HttpConnection> strangers = new LinkedHashSet<>();

    /** The other connections. The one with the oldest request is first. */
    private final Set<HttpConnection> admitted = new LinkedHashSet<>();

    private final Set<HttpConnection> unfinished = new LinkedHashSet<>();
    private final Map<HttpConnection, Integer> unsent = new LinkedHashMap<>();
    private long unsentBytes;

    public Connections(Limits limits) {
        this.limits = limits;
    }

    void opened(HttpConnection connection) {
        if (strangers.size() + admitted.size() >= limits.connections) {
            dropFirst(strangers.isEmpty() ? admitted : strangers);
        }
        strangers.add(connection);
    }

    void admitted(HttpConnection connection) {
        if (strangers.remove(connection) || admitted.remove(connection)) {
            admitted.add(connection);
        }
    }

    void requestBegan(HttpConnection connection) {
        unfinished.add(connection);
        if (unfinished.size() > limits.unfinished) {
            dropFirst(unfinished);
        }
    }

    void requestEnded(HttpConnection connection) {
        unfinished.remove(connection);
    }

    void answerWaits(HttpConnection connection, int bytes) {
        unsent.put(connection, bytes);
        unsentBytes += bytes;
        while (unsentBytes > limits.unsentBytes && unsent.size() > 1) {
            dropFirst(unsent.keySet());
        }
    }

    void answerSent(HttpConnection connection) {
        Integer bytes = unsent.remove(connection);
        unsentBytes -= bytes == null ? 0 : bytes;
    }

    void closed(HttpConnection connection) {
        strangers.remove(connection);
        admitted.remove(connection);
        requestEnded(connection);
        answerSent(connection);
    }

    private void dropFirst(Set<HttpConnection> connections) {
        HttpConnection first = connections.iterator().next();
        closed(first);
        first.drop();
    }
}
