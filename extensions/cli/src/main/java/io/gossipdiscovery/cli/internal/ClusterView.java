package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.common.HostPort;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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

    /** Returns the addresses of all members that are alive or suspect. */
    public List<Address> live() {
        return members.stream()
                .filter(member -> member.status().isLive())
                .map(member -> member.id().address())
                .toList();
    }

    /** Returns the members that are alive or suspect, and that have the module for calls. */
    public List<Member> withCalls() {
        return members.stream()
                .filter(it -> it.status().isLive() && CallsModule.isIn(it))
                .toList();
    }

    /** Returns whether the requests of a service may pass only members that lack the module for calls. */
    public boolean isPartlyCounted(String service) {
        boolean isAbsent = catalog.all(service).isEmpty();
        return members.stream()
                .filter(it -> it.status().isLive() && !CallsModule.isIn(it))
                .anyMatch(it -> isAbsent
                        || it.instances().stream().map(Instance::service).anyMatch(service::equalsIgnoreCase));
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
     * Returns the status of each member and instance as text, so that two snapshots can be
     * compared. The keys are display names such as "node 10.0.0.8:7946".
     */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>();
        for (Member member : members) {
            facts.put("node " + member.id().address(), text(member.status()));
        }
        for (String service : catalog.services()) {
            for (CatalogEntry entry : catalog.all(service)) {
                String version = entry.instance().version();
                facts.put(
                        "instance " + entry.instance().name() + " at " + address(entry.instance()),
                        status(entry) + (version.isEmpty() ? "" : ", version " + version));
            }
        }
        return facts;
    }

    public static String address(Instance instance) {
        return new HostPort(instance.host(), instance.port()).toString();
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
