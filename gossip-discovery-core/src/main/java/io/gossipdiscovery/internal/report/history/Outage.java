package io.gossipdiscovery.internal.report.history;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest time in which a service had no instance to call, and those that came shortly before it. Together they are
 * a series, such as that of an instance that keeps crashing. Immutable.
 *
 * @param began when the service lost its last instance
 * @param ended when it got one again, or null while it has none
 * @param isMissed whether a member has announced that its calls find no instance
 * @param earlier the earlier outages of the series
 */
public record Outage(Instant began, @Nullable Instant ended, boolean isMissed, Earlier earlier) {

    /** A series ends when the service has had an instance for this time. */
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    /**
     * The outages of a series before its latest one.
     *
     * @param began when the series began
     * @param missed the number of those in which a member has missed the service
     * @param downtime the sum of their lengths
     */
    public record Earlier(Instant began, int count, int missed, Duration downtime) {}

    /** Returns the outage that begins now. It continues the series of the last one, unless that series is over. */
    static Outage after(@Nullable Outage last, Instant now) {
        Earlier earlier = last == null || last.isOver(now)
                ? new Earlier(now, 0, 0, Duration.ZERO)
                : new Earlier(last.earlier.began, last.count(), last.missed(), last.downtime(now));
        return new Outage(now, null, false, earlier);
    }

    Outage endedAt(Instant now) {
        return new Outage(began, now, isMissed, earlier);
    }

    Outage asMissed() {
        return new Outage(began, ended, true, earlier);
    }

    public boolean isOngoing() {
        return ended == null;
    }

    /** Returns whether the service has been back for long enough to end the series. */
    public boolean isOver(Instant now) {
        return ended != null && !ended.plus(RECOVERY).isAfter(now);
    }

    /** Returns the number of outages in the series. */
    public int count() {
        return earlier.count + 1;
    }

    /** Returns in how many outages of the series a member has missed the service. */
    public int missed() {
        return earlier.missed + (isMissed ? 1 : 0);
    }

    /** Returns the length of the latest outage so far. */
    public Duration length(Instant now) {
        return Duration.between(began, ended == null ? now : ended);
    }

    /** Returns the length of all outages of the series so far. */
    public Duration downtime(Instant now) {
        return earlier.downtime.plus(length(now));
    }

    /** Returns whether the service has had no instance for at least half of the time since the series began. */
    public boolean isMostlyDown(Instant now) {
        return downtime(now).multipliedBy(2).compareTo(Duration.between(earlier.began, now)) >= 0;
    }
}
