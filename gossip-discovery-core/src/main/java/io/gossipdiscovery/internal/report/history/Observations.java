package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.model.Address;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a node has seen happen, beyond the present state of its members and its catalog.
 *
 * @param statuses tells when and why a member entered its status. A copy for all members would cost more than the diagnosis
 * @param disagreeing since when each member has had another view of the cluster
 * @param unhealthySince when a service lost its last healthy instance, by its name in lower case.
 *     It is missing unless the node has seen that happen
 * @param outages the latest outage of each service that the node has seen, by its name in lower case
 * @param terminated the instances that have ended in the last hour, oldest first
 * @param crashes the latest crashes, oldest first, including those of instances that have come back
 * @param isolatedSince since when no peer has replied, or null
 * @param doAllPeersRefuse whether all other live members refuse connections
 * @param rejections the hosts whose packets the node has dropped
 */
public record Observations(
        Instant now,
        Function<Address, Explanation.Status> statuses,
        Map<Address, Instant> disagreeing,
        Map<String, Instant> unhealthySince,
        Map<String, Outage> outages,
        List<TerminatedInstance> terminated,
        List<TerminatedInstance> crashes,
        @Nullable Instant isolatedSince,
        boolean doAllPeersRefuse,
        List<NodeActivity.RejectedSender> rejections) {}
