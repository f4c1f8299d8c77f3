package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * What one node remembers about a member. Immutable.
 *
 * @param history what happened at the member's address, oldest first
 */
public record MemberDetails(NodeId member, MemberStatus status, List<Step> history) {
    public MemberDetails {
        history = List.copyOf(history);
    }

    /**
     * One event in a member's history.
     *
     * @param at the time on the clock of the reporting node
     * @param isRestart whether a new process took over the address
     * @param text a description for people
     */
    public record Step(Instant at, boolean isRestart, String text) {
        @Override
        public String toString() {
            return at + " " + text;
        }
    }

    /** Returns the history as text, with one line for each event. */
    public List<String> lines() {
        return history.stream().map(Step::toString).toList();
    }
}
