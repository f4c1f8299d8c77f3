package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Decides whether, and with which priority, calls may go to the fallback address of a service, such as the DNS name of
 * a Kubernetes {@code Service}. Guarded by its {@link ServiceBalancer}.
 *
 * <p>The fallback normally has a lower priority than all discovered instances. If all of those are last resorts, which
 * may stop without notice, the fallback takes precedence as soon as a port check has connected to it.
 *
 * <p>That check is needed because the fallback's template may be wrong. Failing calls also move to the fallback,
 * because the platform may have pods that gossip does not know.
 */
final class Fallback {
    final ServiceInstance instance;

    private final Predicate<Instance> filter;
    private final Supplier<Optional<Instance>> lastTerminated;

    /** The instances in the catalog, including the unconfirmed ones. */
    private List<Instance> listed = List.of();

    /**
     * The current instances of the service, or the last known ones if it has none. Their use of TLS or of an API
     * version still restricts the fallback after they have gone.
     */
    private volatile List<Instance> lastKnown = List.of();

    /**
     * Whether the latest port check could connect to the fallback. It is retained only while all discovered instances
     * are last resorts.
     */
    boolean connects;

    /**
     * Creates the fallback of one service.
     *
     * @param lastTerminated returns the service's instance that stopped last, if the node remembers
     *     one
     */
    Fallback(Instance address, Predicate<Instance> filter, Supplier<Optional<Instance>> lastTerminated) {
        this.instance = new GossipServiceInstance(address);
        this.filter = filter;
        this.lastTerminated = lastTerminated;
    }

    /**
     * Updates the known instances from the catalog.
     */
    void see(List<CatalogEntry> entries) {
        listed = entries.stream().map(CatalogEntry::instance).toList();
        if (!listed.isEmpty()) {
            lastKnown = listed;
        } else {
            // Prefer the instance that terminated last, which may have started and stopped since the previous update.
            lastKnown = lastTerminated.get().map(List::of).orElse(lastKnown);
        }
    }

    boolean hasKnownInstances() {
        return !lastKnown.isEmpty();
    }

    /**
     * Returns why calls must not go to the fallback, or empty if they may. The fallback address can route a call to any
     * instance, so it is unusable if even one instance must not get arbitrary calls.
     */
    Optional<String> restriction() {
        for (Instance it : listed) {
            if (it.status() == InstanceStatus.OUT_OF_SERVICE) {
                return Optional.of(it.id() + " is out of service");
            }
            if (!filter.test(it)) {
                return Optional.of(it.id() + " is rejected by an InstanceFilter");
            }
        }
        for (Instance known : lastKnown) {
            if (known.metadata().containsKey(CalledService.API_VERSION)) {
                return Optional.of(known.id() + " declares an API version");
            }
            if (!instance.isSecure() && new GossipServiceInstance(known).isSecure()) {
                return Optional.of(
                        known.id() + " uses TLS, and gossip.discovery.load-balancer.fallback is not an https URL");
            }
        }
        return Optional.empty();
    }

    Candidate<ServiceInstance> candidate() {
        Priority priority = connects ? Priority.STANDBY : Priority.LAST_RESORT;
        return Candidate.of(instance, priority).withPriority(priority, PriorityOrder.FALLBACK_RANK);
    }
}
