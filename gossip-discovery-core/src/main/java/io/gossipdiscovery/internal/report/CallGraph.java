package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.CallCounts;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.InstanceFault;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Who calls which service, and whose calls fail, according to the members that were asked.
 * Immutable. It has only the calls that a load balancer of this library has seen.
 *
 * @param time when the members were asked
 * @param members the number of members that may be running
 * @param asked how many of them the figures should cover. In a large cluster, they are a sample
 * @param missing those of the asked members whose calls are unknown, or known only in part
 * @param since from this time on, each application has had a member that reports its calls
 * @param edges sorted by caller and service
 * @param services the called services, sorted by name
 */
public record CallGraph(
        Instant time,
        int members,
        int asked,
        List<Missing> missing,
        Instant since,
        List<Edge> edges,
        List<ServiceCalls> services) {

    /** Why the calls of a member are unknown. */
    public enum Gap {
        SILENT,
        TOO_OLD,
        INVALID,
        TRUNCATED
    }

    /** A member whose calls are unknown. */
    public record Missing(String member, String application, Gap gap) {}

    /**
     * The calls of the last minute. Each attempt counts.
     *
     * @param calls the calls that have ended
     * @param seconds the time that the counts cover. It is less than a minute if all callers have
     *     started since
     * @param waiting the calls that have been waiting for more than a second or two
     * @param millis the mean duration, or zero if it is unknown
     */
    public record Figures(
            long calls, int seconds, long failures, long declined, long waiting, long millis) {}

    /**
     * The calls of one application to one service.
     *
     * @param caller the first service of the calling members, or else the name of their application
     * @param members how many members of the application have called the service
     * @param failing whether the diagnosis has found that too many of these calls fail
     */
    public record Edge(
            String caller,
            String service,
            int members,
            boolean failing,
            Figures lastMinute,
            Instant lastCall,
            List<FaultyInstance> faults) {}

    /**
     * The calls of all applications to one service. Those of a lane count only for the services of
     * that lane, such as {@code orders@pr-42}.
     *
     * @param completeSince the latest start of a caller. Earlier figures lack the calls of any
     *     process that it has replaced
     */
    public record ServiceCalls(
            String service, Figures lastMinute, Instant completeSince, Chart chart) {}

    /**
     * The calls of the last 15 minutes, with a value for each step of 30 seconds, the oldest first.
     * The last step ends at the time of the graph, so it is usually shorter.
     *
     * @param millis the mean durations, or zero where they are unknown
     */
    public record Chart(
            Instant start,
            List<Long> calls,
            List<Long> failures,
            List<Long> declined,
            List<Long> millis) {

        static Chart of(CallSeries series, int phase, Instant now) {
            int oldest = phase + CallSeries.SECONDS - CallSeries.STEP_SECONDS;
            List<CallCounts> steps = new ArrayList<>();
            for (int age = oldest; age > 0; age -= CallSeries.STEP_SECONDS) {
                steps.add(series.between(age - CallSeries.STEP_SECONDS, age));
            }
            return new Chart(
                    timeOf(oldest, now),
                    steps.stream().map(CallCounts::calls).toList(),
                    steps.stream().map(CallCounts::errors).toList(),
                    steps.stream().map(CallCounts::declined).toList(),
                    steps.stream().map(CallCounts::meanMillis).toList());
        }
    }

    /**
     * Returns when a period began that reaches back to an age. The current second has the ages from
     * 0 to 1.
     */
    static Instant timeOf(int age, Instant now) {
        return now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(age - 1L);
    }

    /**
     * An instance that a caller avoids.
     *
     * @param instance the name of the instance
     * @param why the fault as a text for people
     */
    public record FaultyInstance(String instance, InstanceFault fault, String why) {
        FaultyInstance(String instance, InstanceFault fault) {
            this(instance, fault, fault.text());
        }
    }
}
