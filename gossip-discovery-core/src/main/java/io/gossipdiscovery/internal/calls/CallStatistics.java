package io.gossipdiscovery.internal.calls;

import java.time.Duration;
import java.util.Optional;

/**
 * What one caller has seen of its latest calls to an instance. Immutable.
 *
 * @param share the instance's part of the calls to its service in about the last 10 s, 0 to 1
 * @param running number of calls that wait and are not late yet
 * @param time average duration of its latest successful calls; zero if there was none
 * @param calls the number of recent calls in the sample, at most 20
 * @param failures the number of failed calls in the sample. A response such as HTTP 404 is not a
 *     failure
 * @param outlier present if the instance performs significantly worse than the service's other
 *     instances
 */
public record CallStatistics(
        double share, int running, Duration time, int calls, int failures, Optional<Outlier> outlier) {

    /**
     * Describes an instance that has significantly more failed or slow calls than the other
     * instances of its service.
     *
     * @param isSlow true if most of those calls were slow or timed out, and false if most got an
     *     unsuccessful response
     * @param sinceNanos when the instance was identified as an outlier
     * @param why a human-readable comparison with the other instances
     */
    public record Outlier(boolean isSlow, long sinceNanos, String why) {}
}
