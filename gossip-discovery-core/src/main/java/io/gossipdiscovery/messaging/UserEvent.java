package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.NodeId;
import java.util.Objects;

/**
 * An event that an application has published to all members.
 *
 * @param publisher the node that published it
 * @param number sequence number per publisher, starting at 1
 * @param name tells subscribers what the event is about, such as {@code cache.clear}
 * @param payload must not be changed
 * @since 0.1.0
 */
@UnstableApi
public record UserEvent(NodeId publisher, long number, String name, byte[] payload) {
    /**
     * Checks the components.
     *
     * @throws NullPointerException if a component is null
     */
    public UserEvent {
        Objects.requireNonNull(publisher, "publisher");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(payload, "payload");
    }
}
