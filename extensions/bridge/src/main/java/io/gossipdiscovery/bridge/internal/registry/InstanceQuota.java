package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits how many instances a node registers on behalf of each tenant. A tenant is an access token,
 * a client address or a link to another site. Not thread-safe.
 *
 * <p>Each tenant may use 80 % of the capacity that the other tenants are not using. For example, a
 * tenant that is alone may use 2,048 of the node's 2,560 slots. This leaves room for a new tenant
 * without evicting any instance. Network switches share their buffers in the same way (Choudhury
 * and Hahne, 1998).
 */
public final class InstanceQuota {

    /**
     * The number of normal-sized instances that a node can register on behalf of other processes.
     */
    public static final int TOTAL = Limits.EXTERNAL_INSTANCES;

    private static final double SHARE = 0.8;

    /**
     * The encoded size in bytes up to which an instance counts as one unit of the quota. A larger
     * instance counts proportionally more.
     */
    private static final double ORDINARY_BYTES = (double) Limits.FULL_EXTERNAL_BYTES / TOTAL;

    private static final double ORDINARY_ENTRIES = 20;

    private record Use(String tenant, double size) {}

    /**
     * The owner and size of each instance in the last call to {@link #usage}. They are cached
     * because an instance must be encoded to determine its size.
     */
    private Map<Instance, Use> measured = new IdentityHashMap<>();

    /**
     * Returns how much of the quota an instance uses. An instance normally counts as 1. It counts
     * proportionally more if it exceeds {@link #ORDINARY_BYTES} bytes or {@link #ORDINARY_ENTRIES}
     * metadata entries.
     */
    public static double sizeOf(Instance instance) {
        double size =
                Math.max(
                        RecordCodec.size(
                                        new ExternalInstance(
                                                instance, ExternalState.ELSEWHERE, 1, false))
                                / ORDINARY_BYTES,
                        instance.metadata().size() / ORDINARY_ENTRIES);
        // Sizes are multiples of 1/64, so that adding and subtracting them causes no rounding
        // errors.
        return Math.max(1, Math.ceil(size * 64) / 64);
    }

    /**
     * Returns the quota of one client, or of one link to another site, as a number of normal-sized
     * instances. The quota is a fixed share of the capacity that the other clients and links leave
     * free.
     *
     * @param others the capacity that the other clients and links use, in the same unit
     */
    public static double shareBeside(double others) {
        return SHARE * (TOTAL - others);
    }

    /**
     * Returns the remaining quota of a client or site link, given everyone's {@link #usage}. The
     * result may be negative.
     */
    static double roomOf(String tenant, Map<String, Double> usage) {
        return room(usage.getOrDefault(tenant, 0.0), free(usage));
    }

    private static double room(double own, double free) {
        return SHARE * (own + free) - own;
    }

    private static double free(Map<String, Double> usage) {
        return TOTAL - usage.values().stream().mapToDouble(it -> it).sum();
    }

    /**
     * Returns how much quota the instances use, summed for each {@linkplain #tenantOf owner}. The
     * owner of an instance is the client that registered it or the site link that imported it.
     */
    public Map<String, Double> usage(Collection<Instance> instances) {
        Map<Instance, Use> earlier = measured;
        measured = new IdentityHashMap<>(instances.size());
        Map<String, Double> usage = new HashMap<>();
        for (Instance instance : instances) {
            Use use = earlier.computeIfAbsent(instance, it -> new Use(tenantOf(it), sizeOf(it)));
            measured.put(instance, use);
            usage.merge(use.tenant, use.size, Double::sum);
        }
        return usage;
    }

    /**
     * Returns the name of a Eureka client that has used up its quota, if there is one. The quota is
     * used up if there is no room for another instance as large as the client's largest one. The
     * quotas for imports from other sites are not checked here, because they are reported
     * separately.
     */
    Optional<String> fullTenant(Collection<Instance> instances) {
        Map<String, Double> usage = usage(instances);
        double free = free(usage);
        return measured.entrySet().stream()
                .filter(it -> it.getKey().site().isEmpty())
                .map(Map.Entry::getValue)
                .filter(it -> it.size > room(usage.getOrDefault(it.tenant, 0.0), free))
                .map(Use::tenant)
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the name of the owner whose quota an instance counts against: the site link that
     * imported it, or the client that registered it.
     */
    public static String tenantOf(Instance external) {
        return external.site()
                .map(site -> "link-" + site)
                .orElseGet(() -> EurekaRegistration.ownerOf(external));
    }
}
