package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.routing.Failover;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What one node knows about the cluster.
 *
 * @param catalog the node's own catalog, with the selections that it has computed
 */
public record ClusterView(Address node, List<Member> members, Catalog catalog) {

    /**
     * Returns the problems of the given kinds that the members and the catalog show by themselves.
     */
    public List<Problem> problems(Predicate<ProblemKind> kinds) {
        return CatalogProblems.of(catalog, members).stream()
                .filter(it -> kinds.test(it.kind()))
                .toList();
    }

    /** Returns the instances of a selection except for last resorts that may have stopped. */
    public static List<CatalogEntry> replying(Selection selection) {
        return selection.entries().stream()
                .filter(it -> !selection.isLastResort() || !it.state().mayHaveStopped())
                .toList();
    }

    /**
     * Returns a text such as "orders: 2 of 6 here, 67 % of calls go to west" if the service is
     * failing over.
     */
    public static Optional<String> failoverText(Catalog catalog, String service) {
        Selection selection = catalog.select(service);
        String how = selection.isLastResort() ? " as a last resort" : "";
        return selection.failover().map(it -> service + ": " + it.text() + how);
    }

    /** Returns the names of all imported services, such as {@code orders--west}. */
    public static List<String> imported(Catalog catalog) {
        return catalog.sites().stream()
                .flatMap(site -> site.services().stream())
                .toList();
    }

    /** Returns the addresses of all members that are alive or suspect. */
    public List<Address> live() {
        return members.stream()
                .filter(member -> member.status().isLive())
                .map(member -> member.id().address())
                .toList();
    }

    /**
     * Finds a member by its address, or by the id, name or address of one of its instances. Prefers
     * a live member, and then the one that started last.
     */
    public Optional<Member> find(String text) {
        return members.stream()
                .filter(member -> isAt(member.id(), text)
                        || member.instances().stream().anyMatch(instance -> isNamed(instance, text)))
                .max(Comparator.comparing((Member member) -> member.status().isLive())
                        .thenComparingLong(member -> member.id().generation()));
    }

    /**
     * Finds a local instance that an agent registers on behalf of another process, by its id, name
     * or address.
     */
    public Optional<CatalogEntry> findExternal(String text) {
        return catalog.services().stream()
                .flatMap(service -> catalog.all(service).stream())
                .filter(entry -> entry.isExternal() && entry.site().isEmpty())
                .filter(entry -> isNamed(entry.instance(), text))
                .findFirst();
    }

    /**
     * Finds an instance of another site by its id, its id with the site, its name or its address.
     */
    public Optional<CatalogEntry> findImport(String text) {
        return imported(catalog).stream()
                .flatMap(name -> catalog.all(name).stream())
                .filter(entry -> isNamed(entry.instance(), text)
                        || text.equals(ClientView.of(entry.instance().service(), entry.instance())
                                .id()))
                .findFirst();
    }

    /**
     * Returns the status of each member, instance and site as text, so that two snapshots can be
     * compared. The keys are display names such as "node 10.0.0.8:7946" or "site west".
     */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>();
        for (Member member : members) {
            facts.put("node " + member.id().address(), text(member.status()));
        }
        for (Site site : catalog.sites()) {
            List<String> parts = new ArrayList<>(site.problems());
            parts.add(0, text(site.state()));
            facts.put("site " + site.name(), String.join(", ", parts));
        }
        Set<String> services = new HashSet<>(catalog.services());
        services.addAll(imported(catalog));
        for (String service : services) {
            if (!catalog.remote(service).isEmpty()) {
                facts.put(
                        "service " + service,
                        catalog.select(service).failover().map(Failover::text).orElse("no calls leave this site"));
            }
            for (CatalogEntry entry : catalog.all(service)) {
                // For an instance of another site, use the status that it has reported, even if
                // that site is disconnected. A lost link then shows up as one change, rather than
                // as one change per instance.
                String status = entry.site().isEmpty()
                        ? status(entry)
                        : text(entry.instance().status());
                String version = entry.instance().version();
                facts.put(
                        "instance " + entry.instance().name() + " at " + address(entry.instance()),
                        status + (version.isEmpty() ? "" : ", version " + version));
            }
        }
        return facts;
    }

    public static String address(Instance instance) {
        boolean isV6 = instance.host().contains(":");
        return (isV6 ? "[" + instance.host() + "]" : instance.host()) + ":" + instance.port();
    }

    /** Returns the status of an instance for callers, such as {@code up} or {@code draining}. */
    public static String status(CatalogEntry entry) {
        return text(entry.state());
    }

    public static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static boolean isAt(NodeId node, String text) {
        return DefaultPort.withPort(text).equals(node.address().toString());
    }

    static boolean isNamed(Instance instance, String text) {
        return text.equals(instance.id()) || text.equals(instance.name()) || text.equals(address(instance));
    }
}
