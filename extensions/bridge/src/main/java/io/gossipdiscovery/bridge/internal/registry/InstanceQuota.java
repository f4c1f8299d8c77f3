package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.shared.node.Instances;
import io.gossipdiscovery.model.Instance;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits how many instances a node announces on behalf of each party, meaning a token, a client
 * address or a site link. A party may use 80 % of the capacity that the others have left. A single
 * party thus gets 2,048 instances, no party can fill the node, and no accepted instance has to be
 * evicted. Network switches share their buffers by the same dynamic threshold (Choudhury and Hahne,
 * 1998). Not thread-safe.
 */
public final class InstanceQuota {

    /**
     * The number of normal-sized instances that a node can announce on behalf of other processes.
     */
    public static final int TOTAL = Instances.MAX_HELD;

    private static final double SHARE = 0.8;

    /**
     * The encoded size in bytes up to which an instance counts as one unit of the quota. A larger
     * instance counts proportionally more.
     */
    private static final double ORDINARY_BYTES = (double) Instances.MAX_HELD_BYTES / TOTAL;

    private static final double ORDINARY_ENTRIES = 20;

    private record Use(String party, double size) {}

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
                        Instances.heldBytes(instance) / ORDINARY_BYTES,
                        instance.metadata().size() / ORDINARY_ENTRIES);
        // Sizes are multiples of 1/64, so that adding and subtracting them causes no rounding
        // errors.
        return Math.max(1, Math.ceil(size * 64) / 64);
    }

    /**
     * Returns how many normal-sized instances this node may announce for one client or one link to
     * another site. {@code others} is the number that all other clients and links use together.
     */
    public static double shareBeside(double others) {
        return SHARE * (TOTAL - others);
    }

    /**
     * Returns the remaining quota of a client or site link, given everyone's {@link #usage}. The
     * result may be negative.
     */
    static double roomOf(String party, Map<String, Double> usage) {
        return room(usage.getOrDefault(party, 0.0), free(usage));
    }

    private static double room(double own, double free) {
        return SHARE * (own + free) - own;
    }

    private static double free(Map<String, Double> usage) {
        return TOTAL - usage.values().stream().mapToDouble(it -> it).sum();
    }

    /**
     * Returns how much quota the instances use, summed for each {@linkplain #partyOf owner}. The
     * owner of an instance is the client that registered it or the site link that imported it.
     */
    public Map<String, Double> usage(Collection<Instance> instances) {
        Map<Instance, Use> earlier = measured;
        measured = new IdentityHashMap<>(instances.size());
        Map<String, Double> usage = new HashMap<>();
        for (Instance instance : instances) {
            Use use = earlier.computeIfAbsent(instance, it -> new Use(partyOf(it), sizeOf(it)));
            measured.put(instance, use);
            usage.merge(use.party, use.size, Double::sum);
        }
        return usage;
    }

    /**
     * Returns the name of a client that has used up its quota, if there is one. A quota counts as
     * used up if the remaining space is smaller than the client's largest instance. Instances
     * imported from other sites are skipped, because their links report a full quota themselves.
     */
    Optional<String> fullParty(Collection<Instance> instances) {
        Map<String, Double> usage = usage(instances);
        double free = free(usage);
        return measured.entrySet().stream()
                .filter(it -> it.getKey().site().isEmpty())
                .map(Map.Entry::getValue)
                .filter(it -> it.size > room(usage.getOrDefault(it.party, 0.0), free))
                .map(Use::party)
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns the name of the owner whose quota an instance counts against: the site link that
     * imported it, or the client that registered it.
     */
    public static String partyOf(Instance held) {
        return held.site()
                .map(site -> "link-" + site)
                .orElseGet(() -> EurekaRegistration.ownerOf(held));
    }
}
