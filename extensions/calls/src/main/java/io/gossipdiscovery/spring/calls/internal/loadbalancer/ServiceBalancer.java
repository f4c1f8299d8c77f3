package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.Choice;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.LoadBalancer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Holds the load balancing state ({@link PriorityBalancer}) for one service that this application calls,
 * and keeps its list of {@link ServiceInstance} objects up to date. Thread-safe.
 */
public final class ServiceBalancer {

    /** The metadata key that Spring Cloud LoadBalancer's zone preference reads. */
    private static final String ZONE = "zone";

    private static final Logger log = BackgroundLog.getLogger(ServiceBalancer.class);

    private final String service;
    private final Router router;
    private final PriorityBalancer<ServiceInstance> balancer;
    private final @Nullable Fallback fallback;
    private volatile boolean usesFallback;

    /** Whether the fallback would outrank the instances if a check could connect to it. */
    volatile boolean needsFallbackCheck;

    /** The number of ejections that a second failed connection has confirmed. */
    final LongAdder ejections = new LongAdder();

    /** The number of times that an instance was chosen after a failed attempt. */
    public final LongAdder retries = new LongAdder();

    /** The number of calls that were sent to the fallback. */
    final LongAdder fallbackCalls = new LongAdder();

    /** Where the candidates came from. They are not rebuilt while this stays equal. */
    private volatile Source source = new Gossip(null);

    private @Nullable String zone;
    private List<Candidate<ServiceInstance>> candidates = List.of();

    private sealed interface Source {}

    /**
     * Instances from this node's catalog. The selection is null until the catalog is first read, and is compared by
     * identity.
     */
    private record Gossip(@Nullable Selection selection) implements Source {}

    /** Addresses from the properties. */
    private record Fixed(List<ServiceInstance> instances) implements Source {}

    /** Gossip and another registry together, during a migration. */
    private record Merged(List<Candidate<ServiceInstance>> candidates) implements Source {}

    /**
     * Creates the load balancing state for a service, initially without instances.
     *
     * @param router applies the application's instance filters
     */
    ServiceBalancer(String service, Router router, LoadBalancer settings, @Nullable Fallback fallback) {
        this.fallback = fallback;
        this.service = service;
        this.router = router;
        this.balancer = new PriorityBalancer<>(
                service,
                CalledService::targetOf,
                () -> ThreadLocalRandom.current().nextDouble(),
                new Rules(
                        true,
                        settings.choice() == Choice.ADAPTIVE,
                        settings.avoidUnresponsive(),
                        settings.ejectionTime()));
    }

    /** Returns the service name as the application has written it. */
    public String service() {
        return service;
    }

    public PriorityBalancer<ServiceInstance> balancer() {
        return balancer;
    }

    /** Makes the load balancer prefer the instances of a zone. */
    synchronized void preferZone(@Nullable String zone) {
        this.zone = zone;
        update(candidates, source);
    }

    /** Updates the {@link PriorityBalancer} with the instances from the catalog. */
    void useGossip(Catalog catalog) {
        Selection selection = router.select(catalog, service);
        Gossip latest = new Gossip(selection);
        if (!latest.equals(source)) {
            synchronized (this) {
                if (!latest.equals(source)) {
                    if (fallback != null) {
                        fallback.see(catalog.all(service));
                    }
                    update(candidatesOf(selection), latest);
                }
            }
        }
    }

    /** Updates the {@link PriorityBalancer} with fixed addresses from the properties. */
    synchronized void useFixed(List<ServiceInstance> listed) {
        Fixed latest = new Fixed(List.copyOf(listed));
        if (!latest.equals(source)) {
            List<Candidate<ServiceInstance>> all = new ArrayList<>();
            listed.forEach(it -> all.add(Candidate.of(it, Priority.HEALTHY)));
            update(all, latest);
        }
    }

    /**
     * Updates the {@link PriorityBalancer} with the merged instances of both registries during a migration.
     */
    public synchronized void useMerged(List<Candidate<ServiceInstance>> merged) {
        Merged latest = new Merged(merged);
        if (!latest.equals(source)) {
            update(merged, latest);
        }
    }

    private List<Candidate<ServiceInstance>> candidatesOf(Selection selection) {
        return selection.candidates(ServiceInstances.reusing(
                candidates.stream().map(Candidate::instance).toList()));
    }

    private void update(List<Candidate<ServiceInstance>> latest, Source from) {
        List<Candidate<ServiceInstance>> all = new ArrayList<>();
        latest.stream().filter(it -> it.instance().getPort() != 0).forEach(it -> all.add(withMetadata(it)));
        // Add the fallback only if the instances come from gossip alone, and not from another registry or from fixed
        // addresses.
        if (fallback != null && from instanceof Gossip && isUnrestricted(fallback, all.isEmpty())) {
            updateWith(fallback, all, System.nanoTime());
        } else {
            needsFallbackCheck = false;
            balancer.update(all, System.nanoTime());
        }
        candidates = latest;
        source = from; // written last, because useGossip reads it without the lock
    }

    private boolean isUnrestricted(Fallback fallback, boolean isNeeded) {
        Optional<String> restriction = fallback.restriction();
        if (restriction.isPresent() && isNeeded) {
            log.warn("Calls to {} do not use the fallback, because the instance {}", service, restriction.get());
        }
        return restriction.isEmpty();
    }

    private void updateWith(Fallback fallback, List<Candidate<ServiceInstance>> all, long now) {
        boolean hasOnlyLastResorts =
                !all.isEmpty() && all.stream().allMatch(it -> it.priority() == Priority.LAST_RESORT);
        fallback.connects &= hasOnlyLastResorts;
        all.add(fallback.candidate());
        balancer.update(all, now);
        needsFallbackCheck = hasOnlyLastResorts && !fallback.connects;
    }

    /** Records that a check could connect to the fallback, which raises its priority. */
    synchronized void fallbackConnects() {
        if (fallback != null && needsFallbackCheck) {
            fallback.connects = true;
            update(candidates, source);
        }
    }

    /** Returns the address to which calls would go without gossip, or null if there is none. */
    public @Nullable ServiceInstance fallback() {
        return fallback == null ? null : fallback.instance;
    }

    public boolean isFallback(@Nullable ServiceInstance instance) {
        // The gateway on WebMVC wraps the instance, so only the address identifies it.
        return fallback != null
                && instance != null
                && fallback.instance.getPort() == instance.getPort()
                && fallback.instance.getHost().equals(instance.getHost());
    }

    /**
     * Records whether the latest call was answered by the fallback.
     *
     * @param instance the instance that answered, or null if the call got no response
     */
    void answeredBy(@Nullable ServiceInstance instance) {
        usesFallback = isFallback(instance);
    }

    /**
     * Returns the number of listed instances that are not ejected. The result is at least 1 if the fallback has
     * answered the latest call.
     */
    public long countCallable(List<ServiceInstance> listed) {
        Set<Target> ejected = balancer.engine().ejections().keySet();
        long connectable = listed.stream()
                .filter(it -> !ejected.contains(CalledService.targetOf(it)))
                .count();
        return Math.max(connectable, usesFallback ? 1 : 0);
    }

    /**
     * Returns whether the fallback answered the latest call, although the service is, or once was, registered through
     * gossip. Takes no lock, because it is called on the node's event loop.
     */
    boolean hasFallenBack() {
        return usesFallback && fallback != null && fallback.hasKnownInstances();
    }

    private Candidate<ServiceInstance> withMetadata(Candidate<ServiceInstance> candidate) {
        Map<String, String> metadata =
                Objects.requireNonNullElse(candidate.instance().getMetadata(), Map.of());
        return candidate
                .withApiVersion(Objects.requireNonNullElse(metadata.get(CalledService.API_VERSION), ""))
                .withInZone(zone != null && zone.equalsIgnoreCase(metadata.get(ZONE)));
    }

    /**
     * Returns the selection for this service, which says which instances in the catalog get calls,
     * and why the others do not. Instances from other registries are not included.
     */
    public Selection select(Catalog catalog, long nowNanos) {
        Selection selection = router.select(catalog, service);
        if (!refreshIfFromGossip(catalog)) {
            return selection; // The load balancer's instances did not come from this selection.
        }
        Snapshot calls = balancer.snapshot(nowNanos);
        return BalancedSelection.of(selection, calls.ejections().keySet(), calls.called());
    }

    /** Updates the instances if they came from gossip, and returns whether they did. */
    boolean refreshIfFromGossip(Catalog catalog) {
        boolean isGossip = source instanceof Gossip;
        if (isGossip) {
            useGossip(catalog);
        }
        return isGossip;
    }
}
