package io.gossipdiscovery.network.sites;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.ServiceName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the changes of one node's members and catalog into facts. */
final class FactReporter implements MemberListener {
    private final String site;
    private final int node;
    private final Consumer<Fact> output;
    private final Router router = Router.create();
    private Map<String, String> known = Map.of();
    private int liveMembers;

    FactReporter(String site, int node, Consumer<Fact> output) {
        this.site = site;
        this.node = node;
        this.output = output;
    }

    void watch(GossipDiscovery discovery) {
        discovery.watch(this::catalogChanged);
    }

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        if (after != null && (after.status() == MemberStatus.SUSPECT || after.status() == MemberStatus.DEAD)) {
            report(System.nanoTime(), Fact.SUSPECTED, after.id().address().host());
        }
        if (live(after) != live(before)) {
            liveMembers += live(after) - live(before);
            report(System.nanoTime(), Fact.MEMBERS, "" + liveMembers);
        }
    }

    private static int live(@Nullable Member member) {
        return member != null && member.status().isLive() ? 1 : 0;
    }

    private void catalogChanged(Catalog catalog) {
        long nanos = System.nanoTime();
        Map<String, String> facts = new HashMap<>();
        known.keySet().forEach(topic -> facts.put(topic, ""));
        Set<String> services = new TreeSet<>(catalog.services());
        catalog.home().ifPresent(home -> catalog.services().forEach(it -> services.add(ServiceName.inSite(it, home))));
        for (Site other : catalog.sites()) {
            facts.put(Fact.state(other.name()), other.state().name());
            facts.put(Fact.links(other.name()), "" + other.workingLinks());
            facts.put(Fact.problems(other.name()), String.join("; ", other.problems()));
            services.addAll(other.services());
        }
        for (String service : services) {
            facts.put(Fact.listed(service), hosts(catalog.all(service)));
            facts.put(
                    Fact.called(service), hosts(router.select(catalog, service).entries()));
        }
        facts.forEach((topic, value) -> {
            if (!value.equals(known.getOrDefault(topic, ""))) {
                report(nanos, topic, value);
            }
        });
        known = facts;
    }

    private static String hosts(List<CatalogEntry> entries) {
        return entries.stream()
                .map(entry -> entry.instance().host())
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    private void report(long nanos, String topic, String value) {
        output.accept(new Fact(nanos, site, node, topic, value));
    }
}
