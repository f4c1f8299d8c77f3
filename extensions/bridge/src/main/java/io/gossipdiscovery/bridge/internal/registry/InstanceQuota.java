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
 * Shares the instances that a node can hold among its parties, which are tokens, addresses and
 * links. A party may grow to 80 % of what the others have left. So one party alone gets 2,048
 * instances, no party can fill the node, and nothing that was accepted has to be evicted. This is
 * the dynamic threshold with which switches share their buffers (Choudhury and Hahne, 1998). Not
 * thread-safe.
 */
public final class InstanceQuota {

    /** The number of ordinary instances that a node can hold. */
    public static final int TOTAL = Instances.MAX_HELD;

    private static final double SHARE = 0.8;

    /** An instance with more bytes or metadata entries than these counts as more than one. */
    private static final double ORDINARY_BYTES = (double) Instances.MAX_HELD_BYTES / TOTAL;

    private static final double ORDINARY_ENTRIES = 20;

    private record Use(String party, double size) {}

    /**
     * Caches the sizes from the previous call, because measuring an instance requires encoding it.
     */
    private Map<Instance, Use> measured = new IdentityHashMap<>();

    /**
     * Returns the size of an instance in units of one ordinary instance. The result is at least 1.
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

    /** Returns the size to which a party may grow while all others together have this size. */
    public static double shareBeside(double others) {
        return SHARE * (TOTAL - others);
    }

    /**
     * Returns by how much a party may grow, given the {@link #usage} of all. The result may be
     * negative.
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

    /** Returns the total size of each party's instances. */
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
     * Returns a party whose quota has no room for another instance like its existing ones. Links
     * are skipped, because they report this themselves.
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

    /** Returns the name of the party for which a node holds an instance. */
    public static String partyOf(Instance held) {
        return held.site()
                .map(site -> "link-" + site)
                .orElseGet(() -> EurekaRegistration.ownerOf(held));
    }
}
