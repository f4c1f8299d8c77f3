package io.gossipdiscovery.cli.internal;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.MemberCatalog;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Router;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What one node knows about the cluster. */
public record View(Address node, List<Member> members) {

    public Catalog catalog() {
        return MemberCatalog.of(members);
    }

    /** Returns what a caller would call if it had no filters and had seen no failures. */
    public static Route route(Catalog catalog, String service) {
        return Router.create().route(catalog, service, 0);
    }

    /** Returns the entries of a route without those that do not reply. */
    public static List<CatalogEntry> replying(Route route) {
        return route.entries().stream().filter(it -> it.status() == MemberStatus.ALIVE).toList();
    }

    /** Returns whether the service has instances, and none of them replies. */
    private static boolean isSilent(Catalog catalog, String service) {
        List<CatalogEntry> all = catalog.all(service);
        return !all.isEmpty() && all.stream().noneMatch(it -> it.status() == MemberStatus.ALIVE);
    }

    /** Returns whether no instance of the service works, not even one without a port. */
    public static boolean isDown(Catalog catalog, String service) {
        Router router = Router.create().withInstancesWithoutPort();
        return replying(router.route(catalog, service, 0)).isEmpty();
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
                .filter(
                        member ->
                                isAt(member.id(), text)
                                        || member.instances().stream()
                                                .anyMatch(instance -> isNamed(instance, text)))
                .max(
                        Comparator.comparing((Member member) -> member.status().isLive())
                                .thenComparingLong(member -> member.id().generation()));
    }

    /** Finds a held instance by its id, name or address. */
    public Optional<CatalogEntry> findHeld(String text) {
        Catalog catalog = catalog();
        return catalog.services().stream()
                .flatMap(service -> catalog.all(service).stream())
                .filter(entry -> entry.isHeld() && isNamed(entry.instance(), text))
                .findFirst();
    }

    /** Returns the status of each member and instance as text, to compare two views. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>();
        for (Member member : members) {
            facts.put("node " + member.id().address(), text(member.status()));
        }
        Catalog catalog = catalog();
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

    /** Returns what to say about a service that is down. */
    public static String downText(Catalog catalog, String service) {
        return service + ": 0 up" + (isSilent(catalog, service) ? ", no instance replies" : "");
    }

    public static String address(Instance instance) {
        boolean isV6 = instance.host().contains(":");
        return (isV6 ? "[" + instance.host() + "]" : instance.host()) + ":" + instance.port();
    }

    /** Returns the status of an instance for callers, such as {@code up} or {@code draining}. */
    public static String status(CatalogEntry entry) {
        return text(
                entry.status() != MemberStatus.ALIVE ? entry.status() : entry.instance().status());
    }

    public static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static boolean isAt(NodeId node, String text) {
        return Ports.withPort(text).equals(node.address().toString());
    }

    static boolean isNamed(Instance instance, String text) {
        return text.equals(instance.id())
                || text.equals(instance.name())
                || text.equals(address(instance));
    }
}
