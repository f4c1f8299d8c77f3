package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;

/**
 * Too many calls of a series are bad, as the {@link AnomalyDetector} has found.
 *
 * @param stated the recent calls that exceed the threshold most clearly
 * @param isMostlyBad whether most of those calls are bad, not counting the healthy ones that have followed
 * @param age the seconds since the anomaly began, or else since the series begins
 * @param isDated whether there were calls shortly before the anomaly. Otherwise, its start is unknown
 * @param earlier the calls of the minute before the anomaly
 */
record Anomaly(
        Threshold threshold,
        CallSeries series,
        State state,
        BadCallRate stated,
        boolean isMostlyBad,
        int age,
        boolean isDated,
        BadCallRate earlier) {

    enum State {
        ONGOING,
        /** No call has followed the bad ones, as with an open circuit breaker. */
        IDLE,
        /** The latest calls are within the threshold again. */
        ENDED
    }

    Metric metric() {
        return threshold.metric;
    }

    boolean hasEnded() {
        return state == State.ENDED;
    }

    /** Returns whether most calls fail. */
    boolean isCritical() {
        return metric() == Metric.ERRORS && stated.value() > 0.5 && !hasEnded();
    }
}
