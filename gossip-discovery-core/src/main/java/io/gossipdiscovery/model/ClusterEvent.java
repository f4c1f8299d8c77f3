package io.gossipdiscovery.model;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/**
 * Something that happened in the cluster, as one node saw it. Immutable.
 *
 * @param at when it began; or when it ended, if there is a duration
 * @param member snapshot of the affected member with only its first instance; null if the event is
 *     about this node
 * @param evidence why the member was suspect or dead; null for other events
 * @param duration how long it lasted; null for events that have no end
 * @param detail the former version of a restarted member, who declared a member dead and why, why
 *     an instance was ejected, or the name of a published event; otherwise null
 */
public record ClusterEvent(
        Instant at,
        Kind kind,
        @Nullable Member member,
        @Nullable FailureEvidence evidence,
        @Nullable Duration duration,
        @Nullable String detail) {

    /** What happened. */
    public enum Kind {
        /** This node started. */
        STARTED,
        /** A process started, and its services are known now. */
        JOINED,
        /** A new process took the address of a member, and its services are known now. */
        RESTARTED,
        /** The member left the cluster gracefully. */
        LEFT,
        /** The member does not reply, so callers avoid it. */
        SUSPECTED,
        /** The member was declared dead. */
        DIED,
        /** A suspect replied again. */
        RECOVERED,
        /** A member that was declared dead is alive. */
        RETURNED,
        /** The member failed and recovered too often, so callers avoid it. */
        FLAPPING,
        /** The member's first instance became DOWN or OUT_OF_SERVICE, or returned to UP. */
        STATUS,
        /** This application stopped calling an instance, because a call failed. */
        EJECTED,
        /**
         * An application published an event. Recorded once in ten minutes for each name, because
         * there may be thousands.
         */
        PUBLISHED,
        /** The member's view of the cluster differs from this node's view. */
        DISAGREED,
        /** The member has the same view as this node again. */
        AGREED,
        /** No other member replied to this node any more. */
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
