package io.gossipdiscovery.internal.report.calls;

import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.swim.message.Codec;
import java.time.Instant;
import java.util.List;

/**
 * Who calls which service, and whose calls fail, according to the members that were asked.
 * Immutable. The metrics of a sample are scaled to the size of each application.
 *
 * @param time when the members were asked
 * @param members the number of members that have the module for calls and may be running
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

        public static final Metrics NONE = new Metrics(0, 60, 0, 0, 0, 0, 0, 0, 0);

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
            List<ServedMetrics> instances) {}

    /**
     * The calls of the last 15 minutes, with a value for each step of 30 seconds, the oldest first.
     * The last step ends at the time of the graph, so it is usually shorter.
     *
     * @param p95Millis the estimated latency, or zero where it is unknown
     */
    public record Chart(
            Instant start, List<Long> calls, List<Long> errors, List<Long> clientErrors, List<Long> p95Millis) {}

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
