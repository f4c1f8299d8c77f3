package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.config.ClusterSettings;
import io.gossipdiscovery.model.ClusterEvent;
import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Response of {@code /actuator/gossip}: the cluster as this node sees it. Members, services, events
 * and counters are null if the request passed the current version.
 *
 * @param time the current time of this machine
 * @param version token that changes whenever members, services or events change
 * @param members all members, this node first; dead ones until the node forgets them
 * @param services instances by service name, also those of dead members
 * @param events what happened in the last hour, oldest first
 * @param counters totals since the node started, such as sent packets, by name
 * @param settings versions and settings of all members, if the request asks for them
 */
public record GossipReport(
        Instant time,
        String version,
        String cluster,
        SelfReport self,
        @Nullable List<MemberReport> members,
        @Nullable Map<String, List<InstanceReport>> services,
        @Nullable List<EventReport> events,
        @Nullable Map<String, Long> counters,
        @Nullable ClusterSettings settings)
        implements OperationResponseBody {

    /**
     * A node of the cluster.
     *
     * @param name name of the member's first service instance, or else the member's address
     * @param address gossip address; {@code /actuator/gossip/{address}} explains the status
     * @param id address and start time of the member's process, as shown in the log
     * @param flapping whether callers avoid the node because it failed and recovered too often
     * @param started when its process started
     * @param since when this node saw the member enter its current status
     * @param services services of the node; empty if they are not known yet
     * @param evidence kind of failure for which the member is suspected or was declared dead
     * @param reporters number of members that reported it as suspect or dead
     * @param deadAt when the suspected member will be declared dead unless it replies
     * @param agrees whether the member has the same view of the cluster as this node
     */
    public record MemberReport(
            String name,
            String address,
            String id,
            MemberStatus status,
            boolean flapping,
            Instant started,
            @Nullable Instant since,
            Map<String, String> labels,
            List<String> services,
            @Nullable FailureEvidence evidence,
            @Nullable Integer reporters,
            @Nullable Instant deadAt,
            @Nullable Boolean agrees,
            @Nullable Instant disagreesSince) {}

    /**
     * An instance of a service.
     *
     * @param node gossip address of the node that registered the instance
     * @param since when this node saw the instance enter its current state
     * @param callable whether this application's load balancer may choose the instance now
     * @param override status that an operator set manually in this application's registry, or null
     */
    public record InstanceReport(
            String id,
            String host,
            int port,
            boolean secure,
            String version,
            Map<String, String> metadata,
            String node,
            InstanceState state,
            @Nullable Instant since,
            boolean callable,
            @Nullable InstanceStatus override,
            @Nullable EjectionReport ejection) {}

    /**
     * A period in which this application's load balancer avoids an instance after failed calls.
     *
     * @param until when the period ends
     * @param failures number of failed calls since the last successful one
     */
    public record EjectionReport(Instant since, Instant until, int failures, String reason) {}

    /**
     * An entry of the node's event log.
     *
     * @param at when the event happened; if it has a duration ({@code millis}), when it ended
     * @param member name of the affected member; null if the entry is about this node
     * @param published if {@code kind} is PUBLISHED, the name of the message that an application
     *     sent
     */
    public record EventReport(
            Instant at,
            ClusterEvent.Kind kind,
            @Nullable String member,
            @Nullable String address,
            @Nullable String service,
            @Nullable String version,
            @Nullable String previousVersion,
            @Nullable FailureEvidence evidence,
            @Nullable Long millis,
            @Nullable InstanceStatus state,
            @Nullable String reason,
            @Nullable String published) {}
}
