package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.NodeId;
import java.util.Objects;

/**
 * Notification that this node may have missed events and cannot recover them, for example after a
 * long partition or a crash of the publisher.
 *
 * @param publisher the node whose events may be missing. If the local node was cut off, paused,
 *     declared dead or restarted internally, events of all publishers may be missing. In that case,
 *     this is the id of the local node, and both numbers are 0
 * @param from number of the first event that may be missing
 * @param to number of the last event that may be missing
 * @since 0.1.0
 */
@UnstableApi
public record EventsLost(NodeId publisher, long from, long to) {
    /**
     * Checks the components.
     *
     * @throws NullPointerException if the publisher is null
     * @throws IllegalArgumentException if {@code from} is greater than {@code to}
     */
    public EventsLost {
        Objects.requireNonNull(publisher, "publisher");
        if (from > to) {
            throw new IllegalArgumentException("from must not be greater than to, but they are " + from + " and " + to);
        }
    }

    /**
     * Returns whether events of all publishers may be missing, because this node had lost contact
     * with the cluster.
     */
    public boolean concernsAllPublishers() {
        return to == 0;
    }
}
