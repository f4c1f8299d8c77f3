package io.gossipdiscovery.bridge.internal.imports;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spi.node.Instances;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Divides the number and the size of the instances that a node can hold among its links. No site
 * takes room that another one uses. Not thread-safe.
 */
final class ImportQuota {
    /** What a node can hold. */
    private static final Size NODE = new Size(Instances.MAX_HELD, Instances.MAX_HELD_BYTES);

    private final Map<String, Size> used = new HashMap<>();

    /**
     * What a site gets.
     *
     * @param leftOut the services of which some or all instances are missing
     */
    record Share(Map<Instance.Key, Instance> imports, List<String> leftOut) {}

    private record Size(int count, int bytes) {
        static final Size ZERO = new Size(0, 0);

        static Size of(Collection<Instance> instances) {
            return new Size(
                    instances.size(), instances.stream().mapToInt(Instances::heldBytes).sum());
        }

        Size minus(Size other) {
            return new Size(count - other.count, bytes - other.bytes);
        }

        boolean fits(Size room) {
            return count == 0 || count <= room.count && bytes <= room.bytes;
        }
    }

    /**
     * Chooses the imports of a site, and reserves their room. A service that does not fit is left
     * out as a whole. But if it lacks room only because of other sites, it keeps as many instances
     * as it has.
     *
     * @param services the instances of each service, the most important service first
     * @param before the keys of the site's last share
     * @param held all that the node holds, also for the clients of a bridge
     */
    Share divide(
            String site,
            Map<String, List<Instance>> services,
            Set<Instance.Key> before,
            List<Instance> held) {
        List<Instance> others = held.stream().filter(it -> it.site().isEmpty()).toList();
        Size room = NODE.minus(Size.of(others));
        Map<String, List<Instance>> waiting = fitAlone(services, room);
        used.put(site, Size.ZERO);
        for (Size it : used.values()) {
            room = room.minus(it);
        }
        Map<Instance.Key, Instance> imports = new LinkedHashMap<>();
        Map<String, Long> places =
                before.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Instance.Key::service, Collectors.counting()));
        for (Map.Entry<String, List<Instance>> it : waiting.entrySet()) {
            List<Instance> all = it.getValue();
            all.sort(Comparator.comparing(instance -> !before.contains(instance.key())));
            int count = (int) Math.min(all.size(), places.getOrDefault(it.getKey(), 0L));
            room = take(all.subList(0, count), room, imports);
        }
        for (List<Instance> rest : waiting.values()) {
            room = take(rest, room, imports);
        }
        used.put(site, Size.of(imports.values()));
        List<String> leftOut = new ArrayList<>(services.keySet());
        leftOut.removeIf(name -> waiting.containsKey(name) && waiting.get(name).isEmpty());
        return new Share(imports, leftOut);
    }

    /** Returns the services that would fit if the node had no other link. */
    private static Map<String, List<Instance>> fitAlone(
            Map<String, List<Instance>> services, Size room) {
        Map<String, List<Instance>> fitting = new LinkedHashMap<>();
        Size left = room;
        for (Map.Entry<String, List<Instance>> it : services.entrySet()) {
            Size size = Size.of(it.getValue());
            if (size.fits(left)) {
                fitting.put(it.getKey(), new ArrayList<>(it.getValue()));
                left = left.minus(size);
            }
        }
        return fitting;
    }

    /** Moves all instances to the imports, or none. Returns the room that is left. */
    private static Size take(List<Instance> all, Size room, Map<Instance.Key, Instance> imports) {
        Size size = Size.of(all);
        if (!size.fits(room)) {
            return room;
        }
        all.forEach(it -> imports.put(it.key(), it));
        all.clear();
        return room.minus(size);
    }

    void free(String site) {
        used.put(site, Size.ZERO);
    }
}
