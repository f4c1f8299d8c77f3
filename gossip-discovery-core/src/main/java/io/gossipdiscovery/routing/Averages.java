package io.gossipdiscovery.routing;

import io.gossipdiscovery.routing.Balancer.Outcome;

import java.util.List;

/**
 * The moving averages of an instance's answers. They cover about 5 s, and at most 50 calls.
 * Decision 0027 says why each rule is needed.
 *
 * @param time geometric average of the time in nanoseconds, plus {@link #NOISE_NANOS}; 0 if unknown
 * @param errors share of the calls that have failed quickly, 0 to 1
 * @param meanNanos plain average of the time, for people
 * @param failed one bit for each of the latest calls, set if it has failed
 * @param count number of these calls
 * @param tookNanos how long the latest call took; 0 if there was none
 * @param lastNanos when it ended
 * @param then what was usual for the service at that time
 */
record Averages(
        double time,
        double errors,
        double meanNanos,
        long failed,
        int count,
        long tookNanos,
        long lastNanos,
        Reference then) {

    private static final int MAX_CALLS = 50;
    private static final double AVERAGE_NANOS = 5e9;

    /** Added to each time, so that differences which no user notices do not count. */
    private static final double NOISE_NANOS = 20e6;

    /** Added to each share of errors, so that one error among many calls does not count. */
    private static final double NOISE_ERRORS = 0.02;

    /** A failure that comes sooner always counts as an error. A later one may count as slow. */
    private static final double SLOW_FAILURE_NANOS = 1e9;

    /** Limit of {@link #factor}. With {@link #FADE_NANOS}, it limits the time without a call. */
    private static final double MAX_FACTOR = 50;

    /** In this time without an answer, {@link #factor} falls to 1/e. */
    private static final double FADE_NANOS = 15e9;

    /**
     * What is usual for a service.
     *
     * @param time the median of its instances, or the lower one of two; 0 if unknown
     * @param errors the fewest that an instance has
     */
    record Reference(double time, double errors) {
        static final Reference NONE = new Reference(0, 0);

        static Reference of(List<Averages> all) {
            double[] times =
                    all.stream()
                            .mapToDouble(Averages::time)
                            .filter(it -> it > 0)
                            .sorted()
                            .toArray();
            return new Reference(
                    times.length == 0 ? 0 : times[(times.length - 1) / 2],
                    all.stream().mapToDouble(Averages::errors).min().orElse(0));
        }

        boolean hasTime() {
            return time > 0;
        }

        /** Returns how long a call usually takes. */
        long nanos() {
            return (long) Math.max(0, time - NOISE_NANOS);
        }
    }

    static Averages none(long nowNanos) {
        return new Averages(0, 0, 0, 0, 0, 0, nowNanos, Reference.NONE);
    }

    /** Returns the averages after one more call. */
    Averages next(Outcome outcome, long took, Reference usual, long nowNanos) {
        long gap = Math.max(0, nowNanos - lastNanos);
        double weight = Math.max(1.0 / MAX_CALLS, 1 - Math.exp(-gap / AVERAGE_NANOS));
        boolean hasFailed = outcome.hasFailed();
        // Under overload, the good instances time out too. That must not send calls to a bad one.
        boolean isSlowFailure =
                hasFailed
                        && took > SLOW_FAILURE_NANOS
                        && (outcome == Outcome.TIMEOUT || took > 2 * usual.time);
        double sample = isSlowFailure ? took : timeOf(outcome, took, usual);
        return new Averages(
                sample < 0 ? time : nextTime(sample + NOISE_NANOS, weight, usual),
                errors + weight * ((hasFailed && !isSlowFailure ? 1 : 0) - errors),
                meanNanos + Math.max(weight, 1.0 / (count + 1)) * (took - meanNanos),
                failed,
                count,
                Math.max(1, took),
                lastNanos + gap,
                usual);
    }

    /** Adds a call to the latest ones. */
    Averages counting(boolean hasFailed) {
        long bits = failed << 1 | (hasFailed ? 1 : 0);
        int calls = Math.min(count + 1, MAX_CALLS);
        return new Averages(time, errors, meanNanos, bits, calls, tookNanos, lastNanos, then);
    }

    Averages withoutCounts() {
        return new Averages(time, errors, meanNanos, 0, 0, tookNanos, lastNanos, then);
    }

    boolean isEmpty() {
        return tookNanos == 0;
    }

    /** Returns the time that a call counts with, or -1 if it does not count. */
    private double timeOf(Outcome outcome, long took, Reference usual) {
        if (isEmpty() || outcome != Outcome.SUCCESS && !usual.hasTime()) {
            return -1;
        }
        // One slow answer proves nothing: it may be a long poll, or the first on a connection.
        long shorter = Math.max(0, Math.min(took, tookNanos));
        if (outcome == Outcome.SUCCESS) {
            return shorter;
        }
        // It keeps its time. So its calls return if its siblings slow down under their load.
        double kept = time > 0 ? Math.min(time, usual.time) : usual.time;
        return Math.max(shorter, kept - NOISE_NANOS);
    }

    private double nextTime(double sample, double weight, Reference usual) {
        double before = time > 0 ? time : usual.time;
        return before > 0 ? before * Math.pow(sample / before, weight) : sample;
    }

    /**
     * Returns how many times worse than usual the instance is: at least 1. Only what was also worse
     * at its last answer counts. Else the instance that recovers first would get all calls.
     *
     * @param warmth below 1 while the instance warms up. It may then be that much slower
     */
    double factor(Reference now, double warmth, long nowNanos) {
        double slowness = timeFactor(now);
        // If its siblings are far slower, they may be overloaded. Its errors then count much less.
        double byTime = slowness < 0.5 ? Math.pow(2 * slowness, 3) : Math.max(1, warmth * slowness);
        double factor = byTime * errorFactor(now);
        if (factor <= 1) {
            return 1;
        }
        double fade = Math.exp(-Math.max(0, nowNanos - lastNanos) / FADE_NANOS);
        return Math.max(1, Math.min(factor, MAX_FACTOR) * fade);
    }

    boolean isMainlySlow(Reference now) {
        return timeFactor(now) > errorFactor(now);
    }

    private double timeFactor(Reference now) {
        return time > 0 && now.hasTime() ? time / Math.max(now.time, then.time) : 1;
    }

    private double errorFactor(Reference now) {
        double fewest = Math.max(now.errors, then.errors);
        return Math.max(1, (errors + NOISE_ERRORS) / (fewest + NOISE_ERRORS));
    }

    /** Returns how many of the last {@link #count} calls have failed. */
    int failures() {
        return failuresOfLast(MAX_CALLS);
    }

    boolean mostlyFail() {
        return failuresOfLast(10) >= 5;
    }

    private int failuresOfLast(int calls) {
        return Long.bitCount(failed & (1L << calls) - 1);
    }
}
