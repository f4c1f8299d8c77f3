package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.NodeId;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The responses to a {@code Messaging.ask} request. Members without a handler are not listed.
 *
 * @param answers payload of each member's answer, in the order in which they arrived. Must not be
 *     changed
 * @param missing members that did not answer in time, that stopped before answering, or whose
 *     handler failed
 * @since 0.1.0
 */
@UnstableApi
public record Answers(Map<NodeId, byte[]> answers, List<NodeId> missing) {
    /**
     * Copies the map and the list, and keeps their order.
     *
     * @throws NullPointerException if an argument, or anything in it, is null
     */
    public Answers {
        answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
        answers.forEach(
                (member, payload) -> {
                    Objects.requireNonNull(member, "a member in answers");
                    Objects.requireNonNull(payload, "a payload in answers");
                });
        missing = List.copyOf(missing);
    }
}
