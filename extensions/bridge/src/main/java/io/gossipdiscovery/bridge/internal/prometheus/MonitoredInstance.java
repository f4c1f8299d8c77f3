package io.gossipdiscovery.bridge.internal.prometheus;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.diagnostics.EndedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.routing.Route;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An instance of this site that runs, whatever its status, or one that has crashed. If a crashed
 * instance just left the list, nobody would be told. The rules are those of the starter's class of
 * this name.
 *
 * @param process the node whose own instance it is, or null if it is held
 * @param nodeStatus DEAD after a crash, SUSPECT if the node does not reply, otherwise ALIVE
 */
record MonitoredInstance(@Nullable NodeId process, Instance instance, MemberStatus nodeStatus) {
    /** How long a crashed instance is listed if its service has a running one. */
    private static final Duration AFTER_CRASH = Duration.ofMinutes(15);

    /** Returns the running instances that have a port, then the crashed ones. */
    static List<MonitoredInstance> list(GossipDiscovery node, Instant now) {
        // A member may come back or crash while the members are read. Two reads miss neither.
        List<EndedInstance> ended = new ArrayList<>(node.diagnostics().endedInstances());
        List<MonitoredInstance> all = running(node);
        ended.addAll(node.diagnostics().endedInstances());

        Map<String, EndedInstance> lastAtAddress = new LinkedHashMap<>();
        Map<String, Instant> lastOfService = new HashMap<>();
        for (EndedInstance it : ended) {
            lastAtAddress.put(address(it.instance()), it);
            lastOfService.put(it.instance().key().service(), it.at());
        }
        for (MonitoredInstance it : all) {
            lastAtAddress.remove(address(it.instance));
            if (it.instance.status() != InstanceStatus.STARTING) {
                lastOfService.remove(it.instance.key().service());
            }
        }
        for (EndedInstance it : lastAtAddress.values()) {
            boolean isLast = it.at().equals(lastOfService.get(it.instance().key().service()));
            if (it.isCrash() && (isLast || it.at().isAfter(now.minus(AFTER_CRASH)))) {
                all.add(new MonitoredInstance(it.node(), it.instance(), MemberStatus.DEAD));
            }
        }
        all.removeIf(it -> it.instance.port() == 0);
        return all;
    }

    private static List<MonitoredInstance> running(GossipDiscovery node) {
        List<MonitoredInstance> all = new ArrayList<>();
        for (Member member : node.members()) {
            if (member.status().isLive()) {
                MemberStatus status =
                        member.isUnresponsive() ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
                member.instances()
                        .forEach(it -> all.add(new MonitoredInstance(member.id(), it, status)));
            }
        }
        for (String service : node.catalog().services()) {
            Route route = node.route(service);
            Stream.concat(route.entries().stream(), route.leftOut().keySet().stream())
                    .filter(it -> it.isHeld() && it.site().isEmpty())
                    .forEach(
                            it -> all.add(new MonitoredInstance(null, it.instance(), it.status())));
        }
        return all;
    }

    /** Returns DEAD, SUSPECT, or the status that the instance has announced. */
    String status() {
        return nodeStatus == MemberStatus.ALIVE ? instance.status().name() : nodeStatus.name();
    }

    /** Applications in one servlet container differ only in their paths. */
    private static String address(Instance instance) {
        return instance.host()
                + " "
                + instance.port()
                + " "
                + instance.metadata().get(PrometheusTargets.PATH);
    }
}
