package io.gossipdiscovery.model;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * A node's diagnostic report about one member. Immutable.
 *
 * @param udp packets by UDP. Each node pings all others, one after the other
 * @param tcp packets by TCP. Each node keeps connections to a few others only
 * @param history the member's history, one line per event. Empty unless only this member was
 *     requested. A node's report about itself also lists its settings (without keys) and counters
 */
public record MemberReport(
        NodeId member, MemberStatus status, Traffic udp, Traffic tcp, List<String> history) {

    public MemberReport {
        history = List.copyOf(history);
    }

    /**
     * Packets between a node and a member. If a ping was not answered, the report of the other node
     * shows whether the ping or the answer was lost.
     *
     * @param sinceUnanswered time since the node sent a ping that was not answered, or null
     * @param sinceReceived time since a packet of the member last arrived, or null
     */
    public record Traffic(@Nullable Duration sinceUnanswered, @Nullable Duration sinceReceived) {}
}
