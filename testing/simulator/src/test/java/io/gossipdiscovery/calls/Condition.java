package io.gossipdiscovery.calls;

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

    default double slowness(Scenario.Request request) {
        if (this instanceof LongRequests it && request.luck() < it.share) {
            return it.factor;
        }
        double now = request.time();
        return this instanceof SlowDatabase it && now >= it.from && now < it.to ? it.factor : 1;
    }

    default double maxSlowness() {
        if (this instanceof LongRequests it) {
            return it.factor;
        }
        return this instanceof SlowDatabase it ? it.factor : 1;
    }

    default int burstSize() {
        return this instanceof Bursts it ? it.size : 1;
    }
}
