package io.gossipdiscovery.internal.balancer;

import java.time.Duration;

/**
 * The evidence on which a {@link Balancer} moves calls.
 *
 * @param judgesStatuses whether a quick error, a 4xx or a redirect counts like a late call
 * @param isAdaptive false for strict round robin, which skips only ejected instances
 * @param avoidsUnresponsive whether an overdue ping takes away the turns of an instance, before its calls are late
 * @param ejectionTime the longest pause between the trial calls to an instance. With zero, a failed connection ejects
 *     nothing, and counts only like a late call
 */
public record Rules(boolean judgesStatuses, boolean isAdaptive, boolean avoidsUnresponsive, Duration ejectionTime) {
    /** The starter's rules, which judge silence and time. */
    public static final Rules DEFAULT = new Rules(false, true, true, Duration.ofMinutes(5));

    public Rules {
        if (ejectionTime.isNegative()) {
            throw new IllegalArgumentException("ejection-time is negative: " + ejectionTime);
        }
    }
}
