package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * A node's diagnostic report about one member. Immutable.
 *
 * @param udp timing of the latest UDP packets exchanged with the member
 * @param tcp timing of the latest TCP packets exchanged with the member, if any
 * @param history what happened to the member, one line per event. Empty if the client asked about
 *     all members at once. A node's report on itself adds lines with its settings and counters
 */
public record MemberDetails(
        NodeId member, MemberStatus status, Traffic udp, Traffic tcp, List<String> history) {

    /** Creates the details with a copy of the history. */
    public MemberDetails {
        history = List.copyOf(history);
    }

    /**
     * Timing of the latest packets between the reporting node and one member.
     *
     * @param sinceUnanswered time since the node sent a ping that was not answered, or null
     * @param sinceReceived time since a packet of the member last arrived, or null
     */
    public record Traffic(@Nullable Duration sinceUnanswered, @Nullable Duration sinceReceived) {}
}
