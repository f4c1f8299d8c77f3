package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.report.Durations;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** The ended calls of one contestant. */
public record Calls(List<Call> all) {
    /** A healed instance has its share again if it answers at least 31 % for this long. */
    private static final Duration WINDOW = Duration.ofSeconds(10);

    /** If one call of 100 starts later than this, the trial has no result. */
    private static final double MAX_LATE_MILLIS = 100;

    // The share of each of three healthy instances.
    static final double MIN_PERCENT = 31;
    static final double MAX_PERCENT = 35;

    /**
     * An ended call.
     *
     * @param dueNanos planned start, after the start of the trial
     * @param lateNanos time from the planned start to the real one
     * @param nanos time from the planned start to the end
     * @param status HTTP status, or 0 if there was no answer
     * @param provider number of the provider that has answered, or -1. Number 0 is the faulty one
     */
    public record Call(long dueNanos, long lateNanos, long nanos, int status, int provider) {
        /** Reads a line of the result of {@link Applications#play}. */
        public static Call parse(long dueNanos, String line, List<String> ports) {
            String[] words = line.split(" ", -1);
            return new Call(
                    dueNanos,
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    Integer.parseInt(words[2]),
                    ports.indexOf(words[3]));
        }

        public boolean isOk() {
            return status == 200;
        }
    }

    /** Returns the calls that were due in a period. */
    Calls during(Duration start, Duration length) {
        long from = start.toNanos();
        long to = start.plus(length).toNanos();
        return new Calls(all.stream()
                .filter(it -> it.dueNanos() >= from && it.dueNanos() < to)
                .toList());
    }

    double failedPercent() {
        return 100.0 * all.stream().filter(call -> !call.isOk()).count() / all.size();
    }

    /** Failed calls count too, with the time until they have failed. */
    double p99Millis() {
        return p99Millis(Call::nanos);
    }

    /** Returns whether the machine was so busy that the figures mean nothing. */
    public boolean areLate() {
        return p99Millis(Call::lateNanos) > MAX_LATE_MILLIS;
    }

    private double p99Millis(ToLongFunction<Call> nanos) {
        Durations durations = new Durations();
        all.forEach(call -> durations.add(nanos.applyAsLong(call)));
        return 1000 * durations.seconds(99);
    }

    /** Returns the percentage of all calls that a provider has answered well. */
    double percentOf(int provider) {
        return 100.0
                * all.stream()
                        .filter(it -> it.isOk() && it.provider() == provider)
                        .count()
                / all.size();
    }

    /** Returns the seconds until the faulty provider has its share again, if that was seen. */
    OptionalLong secondsUntilShare(Duration healedAt, Duration watched) {
        return LongStream.rangeClosed(0, watched.minus(WINDOW).toSeconds())
                .filter(it -> during(healedAt.plusSeconds(it), WINDOW).percentOf(0) >= MIN_PERCENT)
                .findFirst();
    }
}
