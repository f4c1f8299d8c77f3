package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.CallWindow;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.model.ServiceLane;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Has a {@link Balancer} for each lane and called service. It is plain round robin, raises no
 * problem and has no fallback. It also takes the outcome of the lane's calls to a shared service,
 * which may fail only because a later hop in the lane does. Thread-safe.
 */
public final class LaneBalancers {

    private static final Logger log = BackgroundLog.getLogger(LaneBalancers.class);

    private static final String UNKNOWN_LANE = "";
    private static final String NO_INSTANCE = "the lane has no instance of that service";

    private final NodeLifecycle node;
    private final Router router;
    private final @Nullable String ownLane;
    private final Map<ServiceLane, LaneBalancer> balancers = new ConcurrentHashMap<>();

    LaneBalancers(NodeLifecycle node, Router router, @Nullable String ownLane) {
        this.node = node;
        this.router = router;
        this.ownLane = ownLane;
    }

    /**
     * Picks an instance of the lane, or returns empty if a shared instance may answer.
     *
     * @throws LaneException if the call needs an instance of the lane, and none is usable
     */
    public Optional<ServiceInstance> pick(String service, LaneHeader laneHeader, List<Target> tried) {
        Catalog catalog = node.awaitCatalog(service);
        return needsLane(service, laneHeader, catalog)
                ? Optional.of(
                        of(service, laneHeader).pick(laneHeader, catalog.inLane(service, laneHeader.lane()), tried))
                : Optional.empty();
    }

    private static boolean needsLane(String service, LaneHeader laneHeader, Catalog catalog) {
        ServiceName name = ServiceName.parse(service);
        return laneHeader.names(name.site().equals(catalog.home()) ? name.service() : service)
                || !catalog.inLane(service, laneHeader.lane()).isEmpty();
    }

    /** Returns the balancer that learns from a lane call, wherever that call goes. */
    public Balancer<ServiceInstance> recorderOf(String service, LaneHeader laneHeader) {
        return of(service, laneHeader).balancer;
    }

    /**
     * Refuses a lane call that the application's own load balancer would send past the lane.
     *
     * @throws LaneException if it would
     */
    public void requireInLane(String service, LaneHeader laneHeader, ServiceInstance chosen) {
        Catalog catalog = node.catalog();
        if (needsLane(service, laneHeader, catalog)
                && !Lanes.isAmong(chosen, catalog.inLane(service, laneHeader.lane()))) {
            throw of(service, laneHeader)
                    .failure(
                            laneHeader,
                            "this application chooses its instances with a load balancer of its own, which does not know lanes");
        }
    }

    /** All lanes without instances share one balancer for each service, which bounds the memory. */
    private LaneBalancer of(String service, LaneHeader laneHeader) {
        Catalog catalog = node.catalog();
        String lane = catalog.lanes().containsKey(laneHeader.lane()) ? laneHeader.lane() : UNKNOWN_LANE;
        ServiceLane key = new ServiceLane(service.toLowerCase(Locale.ROOT), lane);
        if (!balancers.containsKey(key)) {
            dropEnded(catalog);
        }
        // A restart of the context brings a new node.
        node.runningNode().ifPresent(it -> it.diagnostics().setLaneCalls(() -> calls(it.catalog())));
        return balancers.computeIfAbsent(key, LaneBalancer::new);
    }

    private void dropEnded(Catalog catalog) {
        balancers
                .keySet()
                .removeIf(it ->
                        !it.lane().equals(UNKNOWN_LANE) && !catalog.lanes().containsKey(it.lane()));
    }

    /** Returns the calls to instances of lanes, and this application's own if it is in a lane. */
    private Map<String, CallWindow> calls(Catalog catalog) {
        dropEnded(catalog);
        Map<String, CallWindow> calls = new HashMap<>();
        balancers.forEach((key, it) -> {
            if (!catalog.inLane(key.service(), key.lane()).isEmpty()) {
                calls.put(key.toString(), it.balancer.window());
            } else if (key.lane().equals(ownLane)) {
                calls.put(key.service(), it.balancer.window());
            }
        });
        return calls;
    }

    private final class LaneBalancer {
        final Balancer<ServiceInstance> balancer = new Balancer<>(
                ServiceBalancer::targetOf, () -> ThreadLocalRandom.current().nextDouble(), Duration.ZERO, false);

        private final ServiceLane key;
        private List<CatalogEntry> entries = List.of();
        private String reasons = NO_INSTANCE;
        private String logged = "";

        LaneBalancer(ServiceLane key) {
            this.key = key;
        }

        synchronized ServiceInstance pick(LaneHeader laneHeader, List<CatalogEntry> latest, List<Target> tried) {
            long now = System.nanoTime();
            if (latest != entries) {
                Selection selection = router.selectInLane(latest);
                balancer.update(selection.candidates(it -> GossipServiceInstance.of(key.service(), it)), now);
                reasons = latest.isEmpty()
                        ? NO_INSTANCE
                        : selection.leftOut().entrySet().stream()
                                .map(it -> it.getKey().instance().id()
                                        + ": "
                                        + it.getValue().text())
                                .collect(Collectors.joining("; ", "it has no usable instance (", ")"));
                entries = latest;
                logged = "";
            }
            return balancer.pick(tried, now).orElseThrow(() -> failure(laneHeader, reasons));
        }

        /** Logs a reason once, because a fallback of the application may hide it. */
        synchronized RuntimeException failure(LaneHeader laneHeader, String reason) {
            balancer.foundNoInstance(System.nanoTime());
            String text = "Calls to "
                    + key.service()
                    + " in the lane "
                    + laneHeader.lane()
                    + " fail, because "
                    + reason
                    + ".";
            if (!text.equals(logged)) {
                logged = text;
                log.warn("{}", text);
            }
            return LaneException.unavailable(text);
        }
    }
}
