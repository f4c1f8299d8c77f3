package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.internal.common.LruMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The instances of one service, or of all services, at one Consul index, together with the cached
 * responses for them.
 */
final class IndexedSnapshot {
    /** Maximum number of cached responses. At the limit, the least recently used one is dropped. */
    private static final int MAX_ANSWERS = 4;

    final long index;
    final List<ConsulEntry> entries;
    private final Map<Object, Response> answers = new LruMap<>(MAX_ANSWERS);

    IndexedSnapshot(long index, List<ConsulEntry> entries) {
        this.index = index;
        this.entries = entries;
    }

    /** Returns the cached response for a key, building it on first use. */
    Response answer(Object key, Function<List<ConsulEntry>, String> json) {
        return answers.computeIfAbsent(
                key,
                any -> Response.json(json.apply(entries))
                        .withHeader("X-Consul-Index", Long.toString(index))
                        .withHeader("X-Consul-KnownLeader", "true")
                        .withHeader("X-Consul-LastContact", "0"));
    }
}
