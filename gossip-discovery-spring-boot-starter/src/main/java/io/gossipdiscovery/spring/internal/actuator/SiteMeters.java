package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.internal.actuator.SitesDescriptor.ImportDescriptor;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Registers and removes Micrometer gauges as other sites appear and disappear. Thread-safe. */
public final class SiteMeters {
    private final GossipNode node;
    private final Tags tags;
    private final MeterRegistry registry;
    private final Map<String, List<Gauge>> bySite = new HashMap<>();

    public SiteMeters(GossipNode node, Tags tags, MeterRegistry registry) {
        this.tags = tags;
        this.node = node;
        this.registry = registry;
    }

    /** Adds and removes gauges to match the sites in the current catalog. */
    public synchronized void update() {
        Set<String> names = node.catalog().sites().stream().map(Site::name).collect(Collectors.toSet());
        bySite.forEach((name, gauges) -> {
            if (!names.contains(name)) {
                gauges.forEach(registry::remove);
            }
        });
        bySite.keySet().retainAll(names);
        names.forEach(name -> bySite.computeIfAbsent(name, this::registerSite));
    }

    private List<Gauge> registerSite(String name) {
        List<Gauge> gauges = new ArrayList<>();
        for (SiteLink.State state : SiteLink.State.values()) {
            gauges.add(ofSite("gossip.site.state", name, site -> site.state() == state ? 1 : 0)
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .description("1 for the present state of another site: linked, connecting,"
                            + " disconnected or export_only")
                    .register(registry));
        }
        gauges.add(ofSite("gossip.site.links", name, Site::workingLinks)
                .description("Link nodes of this site whose link to another site works")
                .register(registry));
        gauges.add(ofSite("gossip.site.imports", name, this::countImports)
                .description("Instances that this site imports from another site")
                .register(registry));
        return gauges;
    }

    private long countImports(Site site) {
        Catalog catalog = node.catalog();
        return site.services().stream()
                .mapToLong(it -> ImportDescriptor.count(catalog.all(it)))
                .sum();
    }

    private Gauge.Builder<GossipNode> ofSite(String meter, String name, ToDoubleFunction<Site> value) {
        return gauge(
                        meter,
                        catalog -> catalog.sites().stream()
                                .filter(site -> site.name().equals(name))
                                .mapToDouble(value)
                                .sum())
                .tag("gossip.site", name);
    }

    private Gauge.Builder<GossipNode> gauge(String meter, ToDoubleFunction<Catalog> value) {
        return Gauge.builder(meter, node, it -> value.applyAsDouble(it.catalog()))
                .tags(tags);
    }
}
