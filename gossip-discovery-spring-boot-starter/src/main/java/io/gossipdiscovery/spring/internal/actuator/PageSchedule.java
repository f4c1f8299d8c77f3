package io.gossipdiscovery.spring.internal.actuator;

import java.time.Duration;

/**
 * Tells each open page when to ask again, so that more pages and a larger cluster make the pages slower, but not the
 * application. The costs are estimated from sizes, because the JSON is written after the endpoint has returned. Thread-safe.
 */
final class PageSchedule {

    static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    /** A page notices a stopped node only after its pause. At this limit, further pages exceed the {@link #SHARE}. */
    static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** The share of one core that all pages together may use. */
    static final double SHARE = 0.025;

    /** The share of this time may be saved up, so that the few changes of a crash delay no page. */
    private static final Duration SAVED = Duration.ofSeconds(20);

    private static final long NANOS_PER_REQUEST = 2_000_000;
    private static final long NANOS_PER_MEMBER = 400;
    private static final long NANOS_PER_DESCRIPTION = 7_000;

    /** The time by which the share has paid for all answers so far. */
    private long paidNanos;

    PageSchedule(long nowNanos) {
        paidNanos = nowNanos - SAVED.toNanos();
    }

    /**
     * Returns the CPU time of an answer.
     *
     * @param described the number of members, instances and calls that the answer describes
     */
    static long costNanos(int members, int described) {
        return NANOS_PER_REQUEST + members * NANOS_PER_MEMBER + described * NANOS_PER_DESCRIPTION;
    }

    /** Records an answer, and returns the pause after it. */
    synchronized Duration pause(int members, int described, long nowNanos) {
        long debtNanos =
                Math.max(paidNanos - nowNanos, -SAVED.toNanos()) + (long) (costNanos(members, described) / SHARE);
        paidNanos = nowNanos + Math.min(debtNanos, MAX_PAUSE.toNanos());
        return Duration.ofNanos(Math.max(paidNanos - nowNanos, MIN_PAUSE.toNanos()));
    }
}
