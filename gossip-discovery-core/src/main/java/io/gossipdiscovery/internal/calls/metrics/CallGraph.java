package io.gossipdiscovery.internal.calls.metrics;

import io.gossipdiscovery.internal.calls.balancer.CallCounts;
import io.gossipdiscovery.internal.calls.balancer.CallSeries;
import io.gossipdiscovery.internal.calls.balancer.InstanceFault;
import io.gossipdiscovery.internal.calls.metrics.MemberCounts.Served;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Who calls which service, and whose calls fail, according to the members that were asked.
 * Immutable. The metrics of a sample are scaled to the size of each application.
 *
 * @param time when the members were asked
 * @param members the number of members that may be running
 * @param asked how many of them the figures should cover. In a large cluster, they are a sample
 * @param missing those of the asked members whose calls are unknown, or known only in part
 * @param since from this time on, each application has had a member that reports its calls
 * @param edges the counted calls, sorted by caller and service
 * @param services the services whose calls or requests have been counted, sorted by name
 * @param uncounted the calls that their callers do not count, sorted by caller and service
 */
public record CallGraph(
        Instant time,
        int members,
        int asked,
        List<Missing> missing,
        Instant since,
        List<Edge> edges,
        List<ServiceMetrics> services,
        List<UncountedEdge> uncounted) {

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
     * The calls of a period. Each attempt counts. The percentiles of the latency are estimates from
     * a histogram, or zero if no call was timed.
     *
     * @param calls the calls that have ended
     * @param seconds the time that the counts cover
     * @param waiting the calls that have been waiting for more than a second or two
     */
    public record Metrics(
            long calls,
            int seconds,
            long errors,
            long clientErrors,
            long redirects,
            long waiting,
            long p50Millis,
            long p95Millis,
            long p99Millis) {

        public static final Metrics NONE = of(CallCounts.NONE, CallSeries.MINUTE, 0);

        public static Metrics of(CallCounts it, int seconds, long waiting) {
            return new Metrics(
                    it.calls(),
                    seconds,
                    it.errors(),
                    it.clientErrors(),
                    it.redirects(),
                    waiting,
                    it.quantileMillis(0.5),
                    it.quantileMillis(0.95),
                    it.quantileMillis(0.99));
        }

        /** Covers less than a minute if all members have started since. */
        public static Metrics ofLastMinute(MemberGroup<?> all, Instant now) {
            return ofLastMinute(all.scaled(), Collections.min(startsOf(all)), now);
        }

        static Metrics ofLastMinute(CallSeries series, Instant started, Instant now) {
            long uptime = Duration.between(started, now).toSeconds();
            int seconds = uptime > 0 && uptime < CallSeries.MINUTE ? (int) uptime : CallSeries.MINUTE;
            return of(series.between(0, CallSeries.MINUTE), seconds, series.waiting());
        }

        public Metrics readOrWrite(Codec codec) {
            return new Metrics(
                    codec.varint(calls),
                    codec.count(seconds),
                    codec.varint(errors),
                    codec.varint(clientErrors),
                    codec.varint(redirects),
                    codec.varint(waiting),
                    codec.varint(p50Millis),
                    codec.varint(p95Millis),
                    codec.varint(p99Millis));
        }
    }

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
            Metrics lastMinute,
            Instant lastCall,
            List<FaultyInstance> faults) {}

    /**
     * An application that has called a service through another load balancer than ours. If only some of its members
     * do so, the others have an {@link Edge}.
     *
     * @param members how many members of the application have called the service without counting
     */
    public record UncountedEdge(String caller, String service, int members) {}

    /** The side that has counted the metrics of a service. The two counts are never added. */
    public enum Source {
        CALLERS,
        INSTANCES,
        /** The service also has callers that do not count, so the metrics cover only a part of its traffic. */
        SOME_CALLERS
    }

    /**
     * The requests that some instances of a service have served.
     *
     * @param name their version, or the address of the node of a single instance
     */
    public record ServedMetrics(String name, Metrics lastMinute) {}

    /**
     * The metrics of one service.
     *
     * @param failing whether the diagnosis has found that too many of these calls fail
     * @param completeSince the latest start of a counting member. Earlier steps lack the counts of
     *     any process that it has replaced
     * @param versions has those that have measured requests
     * @param instances has those that were asked, and have measured requests
     */
    public record ServiceMetrics(
            String service,
            Source source,
            boolean failing,
            Metrics lastMinute,
            Instant completeSince,
            Chart chart,
            List<ServedMetrics> versions,
            List<ServedMetrics> instances) {

        /**
         * Adds up the counts of a service.
         *
         * @param showsCallers whether to use the counts of its callers instead of those of its instances
         */
        public static ServiceMetrics of(ServiceCounts counts, boolean showsCallers, boolean failing, Instant now) {
            MemberGroup<Served> served = counts.instances();
            MemberGroup<?> shown = showsCallers ? counts.callers() : served;
            Source callers = counts.hasUncountedCallers() ? Source.SOME_CALLERS : Source.CALLERS;
            return new ServiceMetrics(
                    shown.first().service(),
                    showsCallers ? callers : Source.INSTANCES,
                    failing,
                    Metrics.ofLastMinute(shown, now),
                    Collections.max(startsOf(shown)),
                    Chart.of(shown.scaled(), now),
                    served.parts().stream()
                            .map(it -> new ServedMetrics(it.first().version(), Metrics.ofLastMinute(it, now)))
                            .toList(),
                    served.members().stream().map(it -> ofInstance(it, now)).toList());
        }

        private static ServedMetrics ofInstance(Served it, Instant now) {
            NodeId node = it.member().id();
            return new ServedMetrics(node.address().toString(), Metrics.ofLastMinute(it.series(), node.started(), now));
        }
    }

    private static List<Instant> startsOf(MemberGroup<?> all) {
        return all.members().stream().map(it -> it.member().id().started()).toList();
    }

    /**
     * Returns the age at which buckets must begin to match the half minutes of this clock, so that
     * times and charts stay in place. The current second has begun, so it counts too.
     */
    public static int phaseAt(Instant now) {
        return Math.floorMod(now.getEpochSecond(), CallSeries.STEP_SECONDS) + 1;
    }

    /**
     * The calls of the last 15 minutes, with a value for each step of 30 seconds, the oldest first.
     * The last step ends at the time of the graph, so it is usually shorter.
     *
     * @param p95Millis the estimated latency, or zero where it is unknown
     */
    public record Chart(
            Instant start, List<Long> calls, List<Long> errors, List<Long> clientErrors, List<Long> p95Millis) {

        static Chart of(CallSeries series, Instant now) {
            int oldest = phaseAt(now) + CallSeries.SECONDS - CallSeries.STEP_SECONDS;
            List<CallCounts> steps = new ArrayList<>();
            for (int age = oldest; age > 0; age -= CallSeries.STEP_SECONDS) {
                steps.add(series.between(age - CallSeries.STEP_SECONDS, age));
            }
            return new Chart(
                    timeOf(oldest, now),
                    steps.stream().map(CallCounts::calls).toList(),
                    steps.stream().map(CallCounts::errors).toList(),
                    steps.stream().map(CallCounts::clientErrors).toList(),
                    steps.stream().map(it -> it.quantileMillis(0.95)).toList());
        }
    }

    /**
     * Returns when a period began that reaches back to an age. The current second has the ages from
     * 0 to 1.
     */
    public static Instant timeOf(int age, Instant now) {
        return now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(age - 1L);
    }

    /**
     * An instance that a caller avoids.
     *
     * @param instance the name of the instance
     * @param why the fault as a text for people
     */
    public record FaultyInstance(String instance, InstanceFault fault, String why) {
        public FaultyInstance(String instance, InstanceFault fault) {
            this(instance, fault, fault.text());
        }
    }
}
