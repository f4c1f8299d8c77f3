package io.gossipdiscovery.routing;

import java.time.Duration;

/**
 * What one caller has seen of its latest calls to an instance. Immutable.
 *
 * @param share the instance's part of the calls to its service in about the last 10 s, 0 to 1
 * @param running number of calls that have started in the last 10 s, and have not ended
 * @param time average time until the answer; zero if no call has ended
 * @param calls number of latest calls that {@code failures} is about, at most 50
 * @param failures how many of these have failed
 * @param state whether the instance gets fewer calls than its siblings, and why. This is from the
 *     latest choice among several instances
 * @param avoidedFor how long it has been {@code FAILING} or {@code SLOW}; otherwise zero
 */
public record CallStatistics(
        double share,
        int running,
        Duration time,
        int calls,
        int failures,
        State state,
        Duration avoidedFor) {

    /** How the {@link Balancer} treats an instance. Later versions may add states. */
    public enum State {
        /** It counts like any other instance, or the balancer is not asked to choose. */
        NORMAL,
        /** It gets fewer calls because it is new. */
        WARMING_UP,
        /** It gets fewer calls because it answers with more errors than its siblings. */
        FAILING,
        /** It gets fewer calls because it answers later than its siblings, or not at all. */
        SLOW
    }
}
