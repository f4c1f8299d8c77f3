package io.gossipdiscovery.bridge.internal.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gossipdiscovery.bridge.internal.runtime.FairLimit;
import io.gossipdiscovery.model.Subscription;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shares a server's connections, memory and processing time fairly among its clients. When a limit
 * is exceeded, the oldest connection of the client that uses the most is closed. Used on the event
 * loop.
 */
public final class ConnectionQuotas {

    /**
     * The estimated heap use of an ordinary connection. A connection that needs more counts as
     * several against the limit.
     */
    static final int CONNECTION_BYTES = 6 * 1024;

    /**
     * The resource limits and timeouts of an HTTP server.
     *
     * @param connections the maximum number of open connections
     * @param strangers the maximum number of unauthenticated connections, including those in a TLS
     *     handshake
     * @param unsentBytes the maximum total size of unread responses. A single response may exceed
     *     it
     * @param requestTime how long a client may take to send a request
     * @param answerTime how long a client may take to read a response
     * @param idleTime how long a connection may stay idle between a response and the next request
     */
    public record Limits(
            int connections,
            int strangers,
            long unsentBytes,
            Duration requestTime,
            Duration answerTime,
            Duration idleTime) {

        /**
         * Allows 10,000 connections, as long as they need at most a quarter of the heap and half of
         * the file descriptors.
         */
        public static Limits standard() {
            long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? unix.getMaxFileDescriptorCount()
                    : -1;
            long byHeap = Math.min(10_000, Runtime.getRuntime().maxMemory() / 4 / CONNECTION_BYTES);
            int connections = (int) (files > 0 ? Math.min(byHeap, files / 2) : byHeap);
            return new Limits(
                    connections,
                    Math.min(1024, connections / 4),
                    16 << 20,
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(5));
        }
    }

    final Limits limits;
    final FairLimit<HttpConnection> open;
    final FairLimit<HttpConnection> strangers;

    final FairQueue work = new FairQueue(System::nanoTime);

    private final FairLimit<Unsent> unsentBytes;
    private final Map<Unsent, Set<HttpConnection>> readers = new HashMap<>();

    /**
     * A response body that is waiting to be sent. Bodies are compared by identity, so a cached body
     * is counted once even if a client fetches it on several connections.
     */
    private record Unsent(String tenant, Object body) {}

    public ConnectionQuotas(Limits limits) {
        this.limits = limits;
        open = new FairLimit<>(limits.connections, HttpConnection::drop);
        strangers = new FairLimit<>(limits.strangers, HttpConnection::drop);
        unsentBytes = new FairLimit<>(
                limits.unsentBytes,
                it -> List.copyOf(readers.getOrDefault(it, Set.of())).forEach(HttpConnection::drop));
    }

    /**
     * Counts a response body against the limit on unsent bytes, until the returned subscription is
     * closed.
     */
    Subscription answerWaits(String tenant, HttpConnection connection, byte[] body) {
        Unsent unsent = new Unsent(tenant, body);
        Set<HttpConnection> all = readers.computeIfAbsent(unsent, any -> new HashSet<>());
        all.add(connection);
        unsentBytes.put(tenant, unsent, body.length);
        return () -> {
            if (all.remove(connection) && all.isEmpty()) {
                readers.remove(unsent);
                unsentBytes.remove(unsent);
            }
        };
    }

    void closed(HttpConnection connection) {
        open.remove(connection);
        strangers.remove(connection);
    }
}
