package io.gossipdiscovery.calls;

import java.util.List;

/** Something that affects all instances of a {@link Scenario} alike, so no choice can avoid it. */
sealed interface Condition {
    Condition NONE = new None();

    record None() implements Condition {}

    /** Between two times, all work takes this many times as long. */
    record SlowDatabase(double factor, double from, double to) implements Condition {}

    /**
     * From some time on, a share of the requests is rejected at once: with 429 by a quota for each
     * customer, or with 500 or 503 because a dependency is down.
     */
    record Rejections(int status, double share, double from) implements Condition {}

    /** From some time on, a share of the requests waits for a dependency that never answers. */
    record Timeouts(double share, double from) implements Condition {}

    /** A share of the requests, such as exports, takes this many times as long as the others. */
    record LongRequests(double share, double factor) implements Condition {}

    /** A caller makes this many calls at once. The average rate stays the same. */
    record Bursts(int size) implements Condition {}

    /** The requests come in a fixed order, in which the first of each period takes this many times as long. */
    record FixedOrder(int period, double factor) implements Condition {}

    /** The caller has this many threads, which wait for each answer. It makes no call while they all wait. */
    record WaitingThreads(int threads) implements Condition {}

    /** The caller has this many connections. While all are in use, a call fails after its instance has been chosen. */
    record ConnectionPool(int connections) implements Condition {}

    /** The caller stands still for some seconds in each period, so it sends calls and reads answers only afterwards. */
    record CallerPauses(double seconds, double period) implements Condition {}

    /** Conditions that follow each other. After the last phase, the service is healthy. */
    record History(List<Phase> phases) implements Condition {
        @Override
        public Condition at(double now) {
            for (Phase phase : phases) {
                if (now < phase.until) {
                    return phase.condition;
                }
            }
            return NONE;
        }

        @Override
        public double maxSlowness() {
            return phases.stream()
                    .mapToDouble(it -> it.condition.maxSlowness())
                    .max()
                    .orElse(1);
        }

        @Override
        public int burstSize() {
            return phases.stream()
                    .mapToInt(it -> it.condition.burstSize())
                    .max()
                    .orElse(1);
        }
    }

    /** A part of a {@link History}, which begins when the previous part ends. */
    record Phase(Condition condition, double until) {}

    /** Returns the single condition that applies to a request at this time. */
    default Condition at(double now) {
        return this;
    }

    default double slowness(Scenario.Request request) {
        if (this instanceof LongRequests it && request.luck() < it.share) {
            return it.factor;
        }
        if (this instanceof FixedOrder it && request.number() % it.period == 0) {
            return it.factor;
        }
        double now = request.time();
        return this instanceof SlowDatabase it && now >= it.from && now < it.to ? it.factor : 1;
    }

    /** Returns the first time, from the given one on, at which the caller runs. */
    default double whenCallerRuns(double time) {
        return this instanceof CallerPauses it ? time + Math.max(0, it.seconds - time % it.period) : time;
    }

    default double maxSlowness() {
        if (this instanceof LongRequests it) {
            return it.factor;
        }
        return this instanceof SlowDatabase it ? it.factor : 1;
    }

    /** Returns the largest number of calls that a caller makes at once. */
    default int burstSize() {
        return this instanceof Bursts it ? it.size : 1;
    }
}
