package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.internal.shared.diagnostics.EndedInstance;
import io.gossipdiscovery.internal.shared.diagnostics.FailureEvidence;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.FiguresDescriptor;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor.InstanceDescriptor;
import io.gossipdiscovery.spring.internal.actuator.SitesDescriptor.FailoverDescriptor;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import java.time.Instant;
import java.util.List;

/**
 * Response of {@code /actuator/gossip/{service}}: whether this application can call a service, and
 * why not.
 *
 * @param since when the last instance ended, if the service has no running one; otherwise null
 * @param failingSince since when the calls of this application find no instance, or null
 * @param instances the running instances, and the dead ones that were not restarted
 * @param calls what this application has seen of them, and why some get fewer calls
 * @param ended the latest instances that ended in the last hour, latest first
 * @param similar for a service that is UNKNOWN, known services with a similar name
 * @param failover which calls leave this site; null if none do
 * @param remote the instances of other sites to which the service can fail over; null if there are
 *     none, and in the list of absent services
 */
public record ServiceDescriptor(
        String name,
        ServiceState state,
        @Nullable Instant since,
        @Nullable Instant failingSince,
        List<InstanceDescriptor> instances,
        List<FiguresDescriptor> calls,
        List<EndDescriptor> ended,
        List<String> similar,
        @Nullable FailoverDescriptor failover,
        @Nullable List<InstanceDescriptor> remote)
        implements OperationResponseBody {

    /** Whether a service gets calls from this application. */
    public enum ServiceState {
        /** At least one running instance gets calls, and replies to probes. */
        CALLABLE,
        /** All calls go to another site. */
        FAILED_OVER,
        /** Calls go only to instances that do not reply to probes, or whose site is not linked. */
        NO_REPLY,
        /** Instances run, but none of them gets calls. Each has its reason. */
        NOT_CALLABLE,
        /** All instances have ended. */
        NO_INSTANCE,
        /** No instance in the cluster gets calls, but the latest call found one elsewhere. */
        OTHER_REGISTRY,
        /** This application has tried to call it, and knows no instance of the last hour. */
        UNKNOWN
    }

    /**
     * How an instance ended.
     *
     * @param name what people read as the name of the instance
     * @param node gossip address of its node. Another process may have it now
     * @param started when the process of that node started
     * @param evidence why the node was declared dead, or null
     */
    public record EndDescriptor(
            String name,
            String node,
            Instant started,
            Instant at,
            EndedInstance.Cause cause,
            @Nullable FailureEvidence evidence) {
        static EndDescriptor of(EndedInstance ended) {
            return new EndDescriptor(
                    ended.instance().name(),
                    ended.node().address().toString(),
                    ended.node().started(),
                    ended.at(),
                    ended.cause(),
                    ended.evidence());
        }
    }
}
