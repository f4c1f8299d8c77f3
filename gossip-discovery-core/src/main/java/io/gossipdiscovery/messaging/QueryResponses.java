package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The responses to a query. Members without a handler are not listed.
 *
 * @param responses payload of each member's response, in the order in which they arrived. Must not
 *     be changed
 * @param missing members that did not respond in time, that stopped before responding, or whose
 *     handler failed
 * @since 0.1.0
 */
@UnstableApi
public record QueryResponses(Map<NodeId, byte[]> responses, List<NodeId> missing) {
    /**
     * Copies the map and the list, and keeps their order.
     *
     * @throws NullPointerException if an argument, or anything in it, is null
     */
    public QueryResponses {
        responses = Collections.unmodifiableMap(new LinkedHashMap<>(responses));
        responses.forEach((member, payload) -> {
            Objects.requireNonNull(member, "a member in responses");
            Objects.requireNonNull(payload, "a payload in responses");
        });
        missing = List.copyOf(missing);
    }
}
