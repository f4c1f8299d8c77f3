package io.gossipdiscovery.model;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/**
 * Something that happened in the cluster, as one node saw it. Immutable.
 *
 * @param at when the event happened; for an event with a duration, when it ended
 * @param member the affected member, with only the service instance that it registered first; null
 *     if the event is about this node
 * @param evidence why the member was suspect or dead; null for other events
 * @param duration length of the outage, pause or other condition that just ended; otherwise null
 * @param detail depends on {@code kind}: the previous application version (RESTARTED), the
 *     reporters and reason (DIED), the reason (EJECTED) or the event name (PUBLISHED); otherwise
 *     null
 */
public record ClusterEvent(
        Instant at,
        Kind kind,
        @Nullable Member member,
        @Nullable FailureEvidence evidence,
        @Nullable Duration duration,
        @Nullable String detail) {

    /** The type of a cluster event. */
    public enum Kind {
        /** This node started. */
        STARTED,
        /** A new member joined the cluster and announced its services. */
        JOINED,
        /** A member restarted at the same address and announced its services. */
        RESTARTED,
        /** The member left the cluster gracefully. */
        LEFT,
        /** The member does not reply, so callers avoid it. */
        SUSPECTED,
        /** The member was declared dead. */
        DIED,
        /** A suspected member turned out to be alive. */
        RECOVERED,
        /** A member that was declared dead is alive. */
        RETURNED,
        /** The member failed and recovered too often, so callers avoid it. */
        FLAPPING,
        /**
         * The instance that the member registered first became DOWN, OUT_OF_SERVICE or UP again.
         */
        STATUS,
        /** This application stopped calling an instance, because a call failed. */
        EJECTED,
        /** An application published an event. Recorded at most once per name in ten minutes. */
        PUBLISHED,
        /** The member's view of the cluster differs from this node's view. */
        DISAGREED,
        /** The member's view of the cluster matches this node's view again. */
        AGREED,
        /** This node stopped getting replies from all other members. */
        ISOLATED,
        /** Other members reply to this node again. */
        RECONNECTED,
        /** This process did not run for a while: garbage collection, no CPU, or suspended. */
        PAUSED
    }

    public ClusterEvent {
        member = member == null ? null : member.withFirstInstance();
    }

    /** Creates an event without evidence, duration or detail. */
    public ClusterEvent(Instant at, Kind kind, @Nullable Member member) {
        this(at, kind, member, null, null, null);
    }

    public ClusterEvent withEvidence(@Nullable FailureEvidence evidence) {
        return new ClusterEvent(at, kind, member, evidence, duration, detail);
    }

    /** Returns a copy whose duration is the time from {@code start} to {@link #at}. */
    public ClusterEvent withStart(@Nullable Instant start) {
        Duration length = start == null ? null : Duration.between(start, at);
        return new ClusterEvent(at, kind, member, evidence, length, detail);
    }

    public ClusterEvent withDetail(@Nullable String detail) {
        return new ClusterEvent(at, kind, member, evidence, duration, detail);
    }
}
