package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.InstanceFault;

import java.time.Instant;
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
 */
public record CallGraph(
        Instant time,
        int members,
        int asked,
        List<Missing> missing,
        Instant since,
        List<Edge> edges) {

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
     * The calls of one application to one service. The counts cover the last 30 seconds.
     *
     * @param caller the first service of the calling members, or else the name of their application
     * @param members how many members of the application have called the service
     * @param failingMembers for how many of them the latest calls fail
     * @param millis the average duration of the calls, or zero if it is unknown
     */
    public record Edge(
            String caller,
            String service,
            int members,
            int failingMembers,
            long calls,
            long failures,
            long millis,
            Instant lastCall,
            List<FaultyInstance> faults) {}

    /**
     * An instance that a caller avoids, or whose calls fail.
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
