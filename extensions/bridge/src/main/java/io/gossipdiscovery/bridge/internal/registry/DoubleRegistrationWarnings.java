package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import org.slf4j.Logger;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Warns about differences for an application that registers through both Eureka and gossip. Callers
 * see only the gossip registration, so a VIP address, metadata or a status that is set only in
 * Eureka has no effect. Not thread-safe.
 */
public final class DoubleRegistrationWarnings {
    /** Maximum number of warnings. Further cases are not logged. */
    private static final int MAX_WARNINGS = 256;

    /**
     * The metadata keys that are added automatically to a Spring application's Eureka registration.
     */
    private static final Set<String> AUTOMATIC =
            Set.of(MetadataKeys.MANAGEMENT_PORT, "jmx.port", "gossip-id");

    private static final Logger log = BackgroundLog.getLogger(DoubleRegistrationWarnings.class);

    private final MemberClients members;
    private final Set<String> logged = new HashSet<>();

    public DoubleRegistrationWarnings(RunningNode node) {
        members = new MemberClients(ClusterNode.of(node));
    }

    /**
     * Checks an application that registers through both Eureka and gossip. Logs a warning if its
     * Eureka registration has a VIP, a metadata key or an OUT_OF_SERVICE status that its gossip
     * registration lacks. Each distinct warning is logged once per service.
     */
    public void check(EurekaRegistration client) {
        List<String> missing =
                members.memberInstanceOf(client.pack())
                        .map(member -> missing(client, member))
                        .orElse(List.of());
        String service = client.instance().service();
        if (!missing.isEmpty() && logged.size() < MAX_WARNINGS && logged.add(service + missing)) {
            log.warn(
                    "An instance of {} has Eureka's client and the starter. The bridge lists it as a member, so without {}. If callers need that, set it for the starter, too",
                    service,
                    String.join(", ", missing));
        }
    }

    static List<String> missing(EurekaRegistration client, Instance member) {
        List<String> missing = new ArrayList<>();
        client.vips().stream()
                .filter(vip -> !vip.equalsIgnoreCase(member.service()))
                .distinct()
                .forEach(vip -> missing.add("the VIP " + vip));
        client.instance().metadata().keySet().stream()
                .filter(name -> !AUTOMATIC.contains(name) && !member.metadata().containsKey(name))
                .forEach(name -> missing.add("the metadata " + name));
        if (client.instance().status() == InstanceStatus.OUT_OF_SERVICE
                && member.status() == InstanceStatus.UP) {
            missing.add("the status OUT_OF_SERVICE");
        }
        return missing;
    }
}
