package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the imported instances that are missing, outdated or obsolete in the local catalog,
 * compared with the list that the remote site has sent.
 *
 * <p>Instances that another local node has registered over a working link are left alone.
 * Otherwise, two link nodes that receive different lists would keep correcting each other. The
 * caller supplies the time. Not thread-safe.
 */
final class ImportRepair {
    /**
     * How long an imported instance must differ between the catalog and the remote site's list
     * before this node corrects the catalog. A brief difference is normal, because another local
     * node that polls the same site may have learned of a change first.
     */
    static final Duration DELAY = Duration.ofMillis(500);

    private final String site;
    private Map<Instance.Key, Long> wrongSinceNanos = new HashMap<>();

    /**
     * A snapshot of this node's catalog and member list. The first member is the node itself.
     *
     * @param isRegisteredHere tests whether this node itself registers an imported instance
     */
    record View(Catalog catalog, List<Member> members, Predicate<Instance.Key> isRegisteredHere) {}

    ImportRepair(String site) {
        this.site = site;
    }

    /**
     * Compares the local catalog with {@code imports}, the instances received from the remote site.
     * Returns the keys of the instances that have differed for at least {@link #DELAY}. To repair
     * the catalog, the caller should register those that are in {@code imports} again, and
     * deregister the others.
     */
    List<Instance.Key> due(Map<Instance.Key, Instance> imports, View view, long nowNanos) {
        Map<Instance.Key, Long> earlier = wrongSinceNanos;
        wrongSinceNanos = new HashMap<>();
        wrong(imports, view).forEach(it -> wrongSinceNanos.put(it, earlier.getOrDefault(it, nowNanos)));
        return wrongSinceNanos.entrySet().stream()
                .filter(it -> nowNanos - it.getValue() >= DELAY.toNanos())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Records that this node has just registered or deregistered an imported instance. The catalog
     * takes a moment to reflect that, so {@link #due} waits for another {@link #DELAY} before it
     * reports the catalog's entry as out of date.
     */
    void changed(Instance.Key key) {
        wrongSinceNanos.remove(key);
    }

    boolean hasDifferences() {
        return !wrongSinceNanos.isEmpty();
    }

    private Set<Instance.Key> wrong(Map<Instance.Key, Instance> imports, View view) {
        Set<Instance.Key> wrong = new HashSet<>(imports.keySet());
        for (Site it : view.catalog.sites()) {
            if (it.name().equals(site)) {
                Set<Instance> confirmed = registeredByLinkedNodes(it, view.members);
                for (String service : it.services()) {
                    for (CatalogEntry entry : view.catalog.all(service)) {
                        Instance listed = entry.instance();
                        boolean isRight = listed.equals(imports.get(listed.key()))
                                ? view.isRegisteredHere.test(listed.key())
                                : confirmed.contains(listed);
                        if (isRight) {
                            wrong.remove(listed.key());
                        } else {
                            wrong.add(listed.key());
                        }
                    }
                }
            }
        }
        return wrong;
    }

    private Set<Instance> registeredByLinkedNodes(Site it, List<Member> members) {
        Set<NodeId> linked = new HashSet<>();
        it.links().stream()
                .filter(link -> link.isReplying() && link.report().state() == SiteLink.State.LINKED)
                .forEach(link -> linked.add(link.node()));
        Set<Instance> external = new HashSet<>();
        members.stream()
                .skip(1)
                .filter(member -> linked.contains(member.id()))
                .flatMap(member -> member.externalInstances().stream())
                .filter(copy -> !copy.isDeregistered())
                .map(ExternalInstance::instance)
                .filter(instance -> instance.site().equals(Optional.of(site)))
                .forEach(external::add);
        return external;
    }
}
