package io.gossipdiscovery.spring.internal.lane;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.RecentCalls;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.ServiceLane;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Has a {@link Balancer} for each lane and called service. It is plain round robin, raises no
 * problem and has no fallback. It also takes the outcome of the lane's calls to a shared service,
 * which may fail only because a later hop in the lane does. Thread-safe.
 */
public final class LaneBalancers {

    private static final Logger log = BackgroundLog.getLogger(LaneBalancers.class);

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
     * Picks an instance of the lane, or returns empty if the lane does not have the service.
     *
     * @throws ResponseStatusException with the status 503 if the lane has no usable instance
     */
    public Optional<ServiceInstance> pick(String service, String lane, List<Target> tried) {
        List<CatalogEntry> entries = node.awaitCatalog(service).inLane(service, lane);
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(of(service, lane).pick(entries, tried));
    }

    /** Returns the balancer that learns from a marked call, or empty if the lane is unknown. */
    public Optional<Balancer<ServiceInstance>> recorderOf(String service, String lane) {
        return node.catalog().lanes().containsKey(lane)
                ? Optional.of(of(service, lane).balancer)
                : Optional.empty();
    }

    /**
     * Refuses a marked call that something else would send past the lane.
     *
     * @throws ResponseStatusException with the status 503 if it would
     */
    public void requireInLane(String service, String lane, ServiceInstance chosen) {
        List<CatalogEntry> entries = node.catalog().inLane(service, lane);
        if (!entries.isEmpty() && !Lanes.isAmong(chosen, entries)) {
            throw of(service, lane)
                    .failure(
                            "this application chooses its instances with a load balancer of its own, which does not know lanes");
        }
    }

    private LaneBalancer of(String service, String lane) {
        ServiceLane key = new ServiceLane(service.toLowerCase(Locale.ROOT), lane);
        if (!balancers.containsKey(key)) {
            node.runningNode()
                    .ifPresent(
                            running -> {
                                dropEnded(running.catalog());
                                running.diagnostics().setLaneCalls(() -> calls(running.catalog()));
                            });
        }
        return balancers.computeIfAbsent(key, LaneBalancer::new);
    }

    private void dropEnded(Catalog catalog) {
        balancers.keySet().removeIf(it -> !catalog.lanes().containsKey(it.lane()));
    }

    /** Returns the calls to instances of lanes, and this application's own if it is in a lane. */
    private Map<String, RecentCalls> calls(Catalog catalog) {
        dropEnded(catalog);
        Map<String, RecentCalls> calls = new HashMap<>();
        balancers.forEach(
                (key, it) -> {
                    if (!catalog.inLane(key.service(), key.lane()).isEmpty()) {
                        calls.put(key.toString(), it.balancer.recentCalls());
                    } else if (key.lane().equals(ownLane)) {
                        calls.put(key.service(), it.balancer.recentCalls());
                    }
                });
        return calls;
    }

    private final class LaneBalancer {
        final Balancer<ServiceInstance> balancer =
                new Balancer<>(
                        ServiceBalancer::targetOf,
                        () -> ThreadLocalRandom.current().nextDouble(),
                        Duration.ZERO,
                        false);

        private final ServiceLane key;
        private List<CatalogEntry> entries = List.of();
        private String reasons = "";
        private String logged = "";

        LaneBalancer(ServiceLane key) {
            this.key = key;
        }

        synchronized ServiceInstance pick(List<CatalogEntry> latest, List<Target> tried) {
            long now = System.nanoTime();
            if (latest != entries) {
                Selection selection = router.selectInLane(latest);
                balancer.update(
                        selection.candidates(it -> GossipServiceInstance.of(key.service(), it)),
                        now);
                reasons =
                        selection.leftOut().entrySet().stream()
                                .map(
                                        it ->
                                                it.getKey().instance().id()
                                                        + ": "
                                                        + it.getValue().text())
                                .collect(
                                        Collectors.joining(
                                                "; ", "it has no usable instance (", ")"));
                entries = latest;
                logged = "";
            }
            return balancer.pick(tried, now).orElseThrow(() -> failure(reasons));
        }

        /** Logs a reason once, because Spring Boot leaves it out of the response by default. */
        synchronized RuntimeException failure(String reason) {
            balancer.foundNoInstance(System.nanoTime());
            String text =
                    "Calls to "
                            + key.service()
                            + " in the lane "
                            + key.lane()
                            + " fail, because "
                            + reason;
            if (!text.equals(logged)) {
                logged = text;
                log.warn("{}", text);
            }
            return Web.unavailable(text);
        }
    }

    /** Isolates spring-web, which an application that makes no HTTP calls may lack. */
    private static final class Web {
        static RuntimeException unavailable(String text) {
            return new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, text);
        }
    }
}
