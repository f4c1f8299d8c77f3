package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.EndedInstance;
import io.gossipdiscovery.diagnostics.EndedInstance.Cause;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An instance that monitoring should check: one that runs, whatever its status, or one that has
 * crashed. If a crashed instance just left the list, no check would fail and nobody would be told.
 *
 * @param nodeStatus DEAD after a crash, SUSPECT if the node does not reply, otherwise ALIVE
 * @param isHeld whether the instance is another process than its node
 */
record MonitoredInstance(NodeId node, Instance instance, MemberStatus nodeStatus, boolean isHeld) {
    /**
     * How long a crashed instance is listed if its service has a running one. Otherwise it is
     * listed for as long as the node remembers it.
     */
    static final Duration AFTER_CRASH = Duration.ofMinutes(15);

    MonitoredInstance(NodeId node, Instance instance, MemberStatus nodeStatus) {
        this(node, instance, nodeStatus, false);
    }

    /** Returns the running instances that have a port, then the crashed ones. */
    static List<MonitoredInstance> list(GossipDiscovery node) {
        // A node records an end before it changes its members, so this order misses no crash.
        List<Member> members = node.members();
        List<EndedInstance> ended = new ArrayList<>(node.diagnostics().endedInstances());
        Instant now = Instant.now();
        Set<NodeId> recorded = new HashSet<>();
        ended.forEach(it -> recorded.add(it.node()));
        for (Member member : members) {
            // A dead member without a record may have come back since the members were read.
            if (member.status() == MemberStatus.DEAD
                    && !recorded.contains(member.id())
                    && isLive(node, member.id())) {
                member.instances().stream()
                        .map(it -> new EndedInstance(member.id(), it, Cause.DIED, now, null))
                        .forEach(ended::add);
            }
        }
        List<MonitoredInstance> all = list(members, ended, now);
        addHeld(node.catalog(), all);
        return all;
    }

    /**
     * Adds the held instances of this site that have an actuator. Another one may be a database.
     * They take the place of a crashed one.
     */
    private static void addHeld(Catalog catalog, List<MonitoredInstance> all) {
        List<MonitoredInstance> crashed =
                all.stream().filter(MonitoredInstance::hasCrashed).toList();
        for (String service : catalog.services()) {
            for (CatalogEntry it : catalog.all(service)) {
                if (it.isHeld()
                        && it.site().isEmpty()
                        && it.instance().metadata().containsKey(PrometheusTargets.PORT)) {
                    String address = address(it.instance());
                    crashed.stream()
                            .filter(other -> address(other.instance).equals(address))
                            .forEach(all::remove);
                    all.add(new MonitoredInstance(it.node(), it.instance(), it.status(), true));
                }
            }
        }
    }

    private static boolean isLive(GossipDiscovery node, NodeId member) {
        return node.diagnostics()
                .explain(member.address())
                .member()
                .filter(it -> it.id().equals(member) && it.status().isLive())
                .isPresent();
    }

    /** Takes the ended instances with the oldest first. */
    static List<MonitoredInstance> list(
            List<Member> members, List<EndedInstance> ended, Instant now) {
        List<MonitoredInstance> all = new ArrayList<>();
        Map<String, EndedInstance> lastAtAddress = new LinkedHashMap<>();
        Map<String, Instant> lastOfService = new HashMap<>();
        for (EndedInstance it : ended) {
            lastAtAddress.put(address(it.instance()), it);
            lastOfService.put(it.instance().key().service(), it.at());
        }
        for (Member member : members) {
            if (member.status().isLive()) {
                MemberStatus status =
                        member.isUnresponsive() ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
                for (Instance instance : member.instances()) {
                    all.add(new MonitoredInstance(member.id(), instance, status));
                    lastAtAddress.remove(address(instance));
                    if (instance.status() != InstanceStatus.STARTING) {
                        lastOfService.remove(instance.key().service());
                    }
                }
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

    boolean hasCrashed() {
        return nodeStatus == MemberStatus.DEAD;
    }

    /** Returns DEAD, SUSPECT, or the status that the instance has announced. */
    String status() {
        return nodeStatus == MemberStatus.ALIVE ? instance.status().name() : nodeStatus.name();
    }

    /** Applications in one servlet container differ only in their paths. */
    private static String address(Instance instance) {
        String path = instance.metadata().get(PrometheusTargets.PATH);
        return instance.host() + " " + instance.port() + " " + path;
    }
}
