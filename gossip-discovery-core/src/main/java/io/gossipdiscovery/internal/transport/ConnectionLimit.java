package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.model.Address;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Limits a group of inbound connections, and the heap that they hold together. At a limit, the host
 * with the most connections loses its oldest one. An attacker therefore cannot lock others out with
 * idle, slow or numerous connections. Used on the event loop.
 */
final class ConnectionLimit {
    private final int maxConnections;
    private final int maxPerHost;
    private final long maxBytes;

    /** Maps each connection to the number of bytes that it buffers, oldest connection first. */
    private final Map<InboundConnection, Long> held = new LinkedHashMap<>();

    private long bytes;

    ConnectionLimit(int maxConnections, int maxPerHost, long maxBytes) {
        this.maxConnections = maxConnections;
        this.maxPerHost = maxPerHost;
        this.maxBytes = maxBytes;
    }

    void add(InboundConnection connection) {
        List<InboundConnection> fromHost = held.keySet().stream()
                .filter(it -> it.host().equals(connection.host()))
                .toList();
        if (fromHost.size() >= maxPerHost) {
            fromHost.get(0).displace();
        } else if (held.size() >= maxConnections) {
            displaceOldest();
        }
        held.put(connection, 0L);
    }

    /**
     * Records how many bytes a connection currently buffers. A single connection is allowed to
     * exceed the limit on its own.
     */
    void setBytes(InboundConnection connection, long now) {
        Long before = held.replace(connection, now);
        if (before != null) {
            bytes += now - before;
        }
        while (bytes > maxBytes && held.size() > 1) {
            displaceOldest();
        }
    }

    void remove(InboundConnection connection) {
        Long before = held.remove(connection);
        if (before != null) {
            bytes -= before;
        }
    }

    private void displaceOldest() {
        Map<Address, Long> perHost =
                held.keySet().stream().collect(Collectors.groupingBy(InboundConnection::host, Collectors.counting()));
        InboundConnection oldest =
                Collections.max(held.keySet(), Comparator.comparing(it -> perHost.getOrDefault(it.host(), 0L)));
        remove(oldest);
        oldest.displace();
    }
}
