package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses which instances to import from each remote site, so that every site stays within its
 * share of the node's capacity for external instances. Not thread-safe.
 *
 * <p>Each site may use 80 % of the capacity that is not used otherwise. For example, a site that is
 * alone may use 2,048 of the node's 2,560 slots. This leaves room for another site without evicting
 * any instance. Network switches share their buffers in the same way (Choudhury and Hahne, 1998).
 */
final class ImportQuota {
    private static final double SHARE = 0.8;

    /** The encoded size up to which an instance takes one slot. A larger one takes more. */
    private static final double ORDINARY_BYTES = (double) Limits.FULL_EXTERNAL_BYTES / Limits.EXTERNAL_INSTANCES;

    /** The number of metadata entries up to which an instance takes one slot. */
    private static final double ORDINARY_ENTRIES = 20;

    private final Map<String, Double> used = new HashMap<>();

    /**
     * The instances of one site that fit into the quota.
     *
     * @param leftOut the services of which some or all instances are missing
     */
    record Share(Map<Instance.Key, Instance> imports, List<String> leftOut) {}

    private static double sizeOf(Collection<Instance> instances) {
        return instances.stream().mapToDouble(ImportQuota::slotsOf).sum();
    }

    private static double slotsOf(Instance instance) {
        int bytes = RecordCodec.size(new ExternalInstance(instance, ExternalState.ELSEWHERE, 1, false));
        double slots = Math.max(bytes / ORDINARY_BYTES, instance.metadata().size() / ORDINARY_ENTRIES);
        // Multiples of 1/64 can be added and subtracted without rounding errors.
        return Math.max(1, Math.ceil(slots * 64) / 64);
    }

    private static double shareBeside(double usedSlots) {
        return SHARE * (Limits.EXTERNAL_INSTANCES - usedSlots);
    }

    /**
     * Chooses which instances of a site to import, and reserves quota for them.
     *
     * <p>If the site has more instances than a link may ever import, its largest services are
     * omitted. The others may still not fit, because other sites and the agent's services share
     * this node's capacity. Each service therefore first gets room for as many instances as it had
     * before. Any remaining room is used for additional instances.
     *
     * @param services the instances by service name, the most important service first
     * @param before the keys of the instances that were chosen last time
     * @param external all instances that this node registers for other processes
     */
    Share divide(String site, Map<String, List<Instance>> services, Set<Instance.Key> before, List<Instance> external) {
        double own = Objects.requireNonNullElse(used.remove(site), 0.0);
        double others =
                sizeOf(external.stream().filter(it -> it.site().isEmpty()).toList())
                        + used.values().stream().mapToDouble(it -> it).sum();
        double room = Math.max(own, shareBeside(others));
        Map<String, List<Instance>> waiting = fitAlone(services, shareBeside(0));
        Map<Instance.Key, Instance> imports = new LinkedHashMap<>();
        Map<String, Long> places =
                before.stream().collect(Collectors.groupingBy(Instance.Key::service, Collectors.counting()));
        for (Map.Entry<String, List<Instance>> it : waiting.entrySet()) {
            List<Instance> all = it.getValue();
            all.sort(Comparator.comparing(instance -> !before.contains(instance.key())));
            int count = (int) Math.min(all.size(), places.getOrDefault(it.getKey(), 0L));
            room = take(all.subList(0, count), room, imports);
        }
        for (List<Instance> rest : waiting.values()) {
            room = take(rest, room, imports);
        }
        used.put(site, sizeOf(imports.values()));
        List<String> leftOut = new ArrayList<>(services.keySet());
        leftOut.removeIf(name -> waiting.containsKey(name) && waiting.get(name).isEmpty());
        return new Share(imports, leftOut);
    }

    /**
     * Returns the services that would fit into the quota if no other site used any of it. The
     * largest services are omitted first.
     */
    private static Map<String, List<Instance>> fitAlone(Map<String, List<Instance>> services, double room) {
        Map<String, List<Instance>> fitting = new LinkedHashMap<>();
        services.forEach((name, instances) -> fitting.put(name, new ArrayList<>(instances)));
        List<Map.Entry<String, Double>> bySize = services.entrySet().stream()
                .map(it -> Map.entry(it.getKey(), sizeOf(it.getValue())))
                .sorted(Map.Entry.comparingByValue())
                .toList();
        double total = 0;
        for (Map.Entry<String, Double> service : bySize) {
            total += service.getValue();
            if (total > room) {
                fitting.remove(service.getKey());
            }
        }
        return fitting;
    }

    /**
     * Adds the instances to the imports if all of them fit, and otherwise none. Returns the
     * remaining quota.
     */
    private static double take(List<Instance> all, double room, Map<Instance.Key, Instance> imports) {
        double size = sizeOf(all);
        if (size > room) {
            return room;
        }
        all.forEach(it -> imports.put(it.key(), it));
        all.clear();
        return room - size;
    }
}
