package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Decides to which lane a call belongs, and whether its mark travels with it. Thread-safe. */
public final class Lanes {

    private final NodeLifecycle node;
    private final ApplicationRouting routing;
    private final @Nullable String ownLane;
    private final LaneBalancers balancers;

    public Lanes(NodeLifecycle node, ApplicationRouting routing) {
        this.node = node;
        this.routing = routing;
        ownLane = node.config().labels().get(NodeMetadata.LANE);
        balancers = new LaneBalancers(node, routing.router(), ownLane);
    }

    public LaneBalancers balancers() {
        return balancers;
    }

    /**
     * Returns the lane of a call, or null if it has none. The first valid mark counts: that of the
     * call itself, then that of the incoming request. Without one, it is this application's lane.
     *
     * @param onCall the values of the header on the outgoing request
     */
    public @Nullable String laneOf(@Nullable Collection<String> onCall, IncomingHeaders incoming) {
        String lane = verify(IncomingHeaders.only(onCall));
        if (lane == null) {
            lane = verify(incoming.mark);
        }
        return lane == null ? ownLane : lane;
    }

    private @Nullable String verify(@Nullable String mark) {
        return mark == null
                ? null
                : node.runningNode()
                        .map(it -> it.diagnostics().laneMarks().verify(mark))
                        .orElse(null);
    }

    /** Returns the mark of a lane, or null if the node has stopped or has no key. */
    public @Nullable String markOf(String lane) {
        return node.runningNode()
                .flatMap(it -> it.diagnostics().laneMarks().create(lane))
                .orElse(null);
    }

    /**
     * Returns whether an instance may see the mark, which is a credential. Only this site's
     * instances and the fallback may. Clients wrap or replace instances, so addresses are compared.
     */
    public boolean mayReceiveMark(ServiceInstance instance, String lane) {
        if (ServiceInstances.isRemote(instance)) {
            return false;
        }
        String service = Objects.requireNonNullElse(instance.getServiceId(), "");
        Catalog catalog = node.catalog();
        return instance instanceof GossipServiceInstance
                || hasIdOfOne(instance, catalog.all(service))
                || isAmong(instance, catalog.inLane(service, lane))
                || isAmong(instance, catalog.all(service))
                || routing.balancer(service).filter(it -> it.isFallback(instance)).isPresent();
    }

    /**
     * During a migration, the other registry may list an instance of ours under another address.
     */
    private static boolean hasIdOfOne(ServiceInstance instance, List<CatalogEntry> entries) {
        String id =
                instance.getMetadata() == null
                        ? null
                        : instance.getMetadata().get(RegistryMerger.ID_KEY);
        return id != null
                && entries.stream()
                        .anyMatch(
                                it ->
                                        id.equals(
                                                it.instance()
                                                        .metadata()
                                                        .get(RegistryMerger.ID_KEY)));
    }

    static boolean isAmong(ServiceInstance instance, List<CatalogEntry> entries) {
        Target target = ServiceBalancer.targetOf(instance);
        return entries.stream().anyMatch(it -> Target.of(it.instance()).equals(target));
    }
}
