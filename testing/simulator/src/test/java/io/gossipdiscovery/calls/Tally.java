package io.gossipdiscovery.calls;

import java.util.HashMap;
import java.util.Map;

/** The results of one load balancer, summed over the runs of a scenario. */
final class Tally {
    int runs;
    long calls;
    long failedCalls;

    /** The calls that went to the first instance, which is sick if any is. */
    long callsToFirst;

    final Map<Integer, Integer> callsByPosition = new HashMap<>();

    /** The runs in which some caller reported some instance as an outlier. */
    int accusingRuns;

    /** The runs in which some caller reported the first instance after the incident had begun. */
    int namingRuns;

    /** The runs in which some caller reported an unresponsive instance or an outage, which raises an alert at once. */
    int alertingRuns;

    /** The calls for which the load balancer had no instance, although the control had one. */
    long withoutInstance;

    /** The attempts that went to another API version, although the control had the right one. */
    long relaxedVersions;

    long attempts;
    long standbyAttempts;

    void count(boolean isGood) {
        calls++;
        failedCalls += isGood ? 0 : 1;
    }

    double failedPercent() {
        return 100.0 * failedCalls / calls;
    }

    double percentToFirst() {
        return 100.0 * callsToFirst / calls;
    }

    double standbyPercent() {
        return 100.0 * standbyAttempts / attempts;
    }

    /** Clearly worse means a quarter more failed calls, and also half a percentage point more. */
    boolean isClearlyWorseThan(Tally other) {
        double theirs = other.failedPercent();
        return failedPercent() > Math.max(1.25 * theirs, theirs + 0.5);
    }
}
