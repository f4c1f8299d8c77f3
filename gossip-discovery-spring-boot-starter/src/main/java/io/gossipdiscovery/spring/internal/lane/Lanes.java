package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.internal.transport.encryption.LaneHeaders;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.internal.properties.ServiceProperties;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.util.StringUtils;

/** Decides which lane requests may enter, and which lane header a call has. Thread-safe. */
public final class Lanes {

    private final NodeLifecycle node;
    private final ApplicationRouting routing;
    private final GossipDiscoveryProperties properties;
    private final String application;
    private final @Nullable String ownLane;
    private final LaneBalancers balancers;

    public Lanes(
            NodeLifecycle node, ApplicationRouting routing, GossipDiscoveryProperties properties, String application) {
        this.node = node;
        this.routing = routing;
        this.properties = properties;
        this.application = application;
        ownLane = node.config().labels().get(NodeMetadata.LANE);
        balancers = new LaneBalancers(node, routing.router(), ownLane);
    }

    public LaneBalancers balancers() {
        return balancers;
    }

    /**
     * Returns the lane header of an incoming request. This is the only place that verifies a
     * signature.
     *
     * @throws LaneException if this application must not answer the request
     */
    LaneHeader admit(Collection<String> values) {
        RunningNode running = node.runningNode()
                .orElseThrow(() -> LaneException.unavailable(
                        application + " is starting or stopping, and cannot check the header Gossip-Lane."));
        LaneHeader laneHeader = running.laneHeaders()
                .verify(String.join(",", values))
                .orElseThrow(
                        () -> LaneException.badRequest(
                                "The header Gossip-Lane is not valid. Create it with the command gossip lane, and with the present key of the cluster."));
        if (laneHeader.services().isEmpty() && !running.catalog().lanes().containsKey(laneHeader.lane())) {
            throw LaneException.unavailable("The lane " + laneHeader.lane() + " has no instance.");
        }
        Optional<String> named = laneHeader.lane().equals(ownLane)
                ? Optional.empty()
                : ownServices(running).filter(laneHeader::names).findFirst();
        if (named.isPresent()) {
            throw LaneException.unavailable(
                    "This request is for %s in the lane %s, but has reached an instance outside that lane. An ingress and a Service do not know lanes. Open the preview by its own link instead: see \"Share a link\" in the guide \"Preview a change\" (docs/guide/lanes.md)."
                            .formatted(named.get(), laneHeader.lane()));
        }
        return laneHeader;
    }

    /**
     * Includes the configured names, because an application also answers while it is not
     * registered.
     */
    private Stream<String> ownServices(RunningNode running) {
        return Stream.of(
                        Stream.of(
                                StringUtils.hasText(properties.serviceName()) ? properties.serviceName() : application),
                        properties.services().stream().map(ServiceProperties::name),
                        running.registered().stream().map(Instance::service))
                .flatMap(names -> names)
                .filter(it -> it != null && LaneHeaders.canName(it));
    }

    /**
     * Returns the lane header of a call: its own, or else that of the incoming request. An
     * application in a lane adds its own services under test, unless the lane header is for another
     * lane. The receiver verifies a lane header that the application has put on the call.
     *
     * @param onCall the values of the header on the outgoing request. They may be null or blank if
     *     the application copies headers from requests that lack them
     */
    public @Nullable LaneHeader laneHeaderOf(@Nullable Collection<String> onCall, IncomingHeaders incoming) {
        LaneHeader given = onCall != null && onCall.stream().anyMatch(StringUtils::hasText)
                ? LaneHeader.parse(String.join(",", onCall))
                : incoming.laneHeader;
        if (ownLane == null || given != null && !given.lane().equals(ownLane)) {
            return given;
        }
        RunningNode running = node.discovery();
        List<String> services = new ArrayList<>(properties.laneServices());
        ownServices(running).forEach(services::add);
        services.addAll(given == null ? List.of() : given.services());
        return running.laneHeaders()
                .create(ownLane, services)
                .orElseThrow(() ->
                        LaneException.unavailable("The lane " + ownLane + " has no key to sign its lane header."));
    }

    /**
     * Returns whether an instance may see the lane header, which is a credential. Only this site's
     * instances and the fallback may. Clients wrap or replace instances, so addresses are compared.
     */
    public boolean mayReceiveLaneHeader(ServiceInstance instance, String lane) {
        if (ServiceInstances.isRemote(instance)) {
            return false;
        }
        String service = Objects.requireNonNullElse(instance.getServiceId(), "");
        Catalog catalog = node.catalog();
        return instance instanceof GossipServiceInstance
                || hasIdOfOne(instance, catalog.all(service))
                || isAmong(instance, catalog.inLane(service, lane))
                || isAmong(instance, catalog.all(service))
                || routing.balancer(service)
                        .filter(it -> it.isFallback(instance))
                        .isPresent();
    }

    /**
     * During a migration, the other registry may list an instance of ours under another address.
     */
    private static boolean hasIdOfOne(ServiceInstance instance, List<CatalogEntry> entries) {
        String id =
                instance.getMetadata() == null ? null : instance.getMetadata().get(RegistryMerger.ID_KEY);
        return id != null
                && entries.stream()
                        .anyMatch(it -> id.equals(it.instance().metadata().get(RegistryMerger.ID_KEY)));
    }

    static boolean isAmong(ServiceInstance instance, List<CatalogEntry> entries) {
        Target target = ServiceBalancer.targetOf(instance);
        return entries.stream().anyMatch(it -> Target.of(it.instance()).equals(target));
    }
}
