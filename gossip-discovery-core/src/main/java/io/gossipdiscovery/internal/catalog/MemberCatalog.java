package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The catalog of a list of members. Immutable.
 *
 * <p>The event loop builds the next catalog after each change, so that readers need no lock. To
 * keep that cheap, {@link #next} touches only the services of the members that have changed.
 */
public final class MemberCatalog implements Catalog {
    /** A catalog without services. */
    public static final MemberCatalog EMPTY =
            new MemberCatalog(0, Map.of(), HeldCatalog.EMPTY, Map.of(), Map.of(), List.of());

    /** How long the instances that a node held stay listed after it has ended. */
    public static final Duration ORPHAN_TIME = Duration.ofMinutes(2);

    /** Stands for one death, departure or restart of a node that held instances. */
    public static final class HolderEnd {
        HolderEnd() {}
    }

    private final long version;

    /** Entries by the name of the service in lower case, sorted by node. No list is empty. */
    private final Map<String, List<CatalogEntry>> own;

    private final HeldCatalog held;

    /** The own entries of each service, and then the held ones. */
    private final Map<String, List<CatalogEntry>> live;

    private final Map<String, List<CatalogEntry>> lost;
    private final List<String> services;

    private MemberCatalog(
            long version,
            Map<String, List<CatalogEntry>> own,
            HeldCatalog held,
            Map<String, List<CatalogEntry>> live,
            Map<String, List<CatalogEntry>> lost,
            List<String> services) {
        this.version = version;
        this.own = own;
        this.held = held;
        this.live = live;
        this.lost = lost;
        this.services = services;
    }

    /** Returns the catalog of these members. */
    public static MemberCatalog of(List<Member> members) {
        return EMPTY.next(List.of(), members);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public List<String> services() {
        return services;
    }

    @Override
    public List<CatalogEntry> all(String service) {
        List<CatalogEntry> imported = find(held.sites().byQualifiedName, service);
        return imported.isEmpty() ? findHere(live, service) : imported;
    }

    @Override
    public List<CatalogEntry> lost(String service) {
        return findHere(lost, service);
    }

    @Override
    public List<CatalogEntry> remote(String service) {
        return find(held.sites().failover, service);
    }

    @Override
    public List<CatalogEntry> imports(String service) {
        return find(held.sites().byService, service);
    }

    @Override
    public List<Site> sites() {
        return held.sites().sites();
    }

    @Override
    public Optional<String> home() {
        return held.sites().home();
    }

    private List<CatalogEntry> findHere(Map<String, List<CatalogEntry>> byKey, String service) {
        List<CatalogEntry> found = find(byKey, service);
        String local = found.isEmpty() ? held.sites().localName(service) : null;
        return local == null ? found : find(byKey, local);
    }

    /**
     * Returns the catalog after a change of the members, or {@code this} if no entry has changed.
     *
     * @param before the members of this catalog
     */
    public MemberCatalog next(List<Member> before, List<Member> after) {
        Map<NodeId, Member> old = new HashMap<>();
        List<Member> changed = new ArrayList<>();
        for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
            Member was = i < before.size() ? before.get(i) : null;
            Member is = i < after.size() ? after.get(i) : null;
            if (was != is && was != null) { // a member keeps its object until it changes
                old.put(was.id(), was);
            }
            if (was != is && is != null) {
                changed.add(is);
            }
        }
        changed.removeIf(member -> old.remove(member.id(), member)); // it has only moved

        long seed = after.isEmpty() ? 0 : after.get(0).id().address().hashCode();
        HeldCatalog nextHeld = held.next(old.values(), changed, seed);
        Edit nextOwn = new Edit(own);
        Edit nextLost = new Edit(lost);
        for (Member member : old.values()) {
            nextOwn.remove(member);
        }
        for (Member member : changed) {
            Member was = old.get(member.id());
            if (member.status().isLive()) {
                member.instances().forEach(instance -> nextOwn.add(entry(member, instance)));
            } else if (member.isLost() && was != null && was.isLost()) {
                old.remove(member.id()); // keep its entries: a removed one must not return
            } else if (member.isLost()) {
                member.instances().stream()
                        .filter(it -> it.status() == InstanceStatus.UP && it.port() != 0)
                        .map(instance -> entry(member, instance))
                        .filter(entry -> !isTaken(entry, after))
                        .forEach(nextLost::add);
            }
        }
        old.values().stream().filter(Member::isLost).forEach(nextLost::remove);
        List<Member> running = changed.stream().filter(it -> it.status().isLive()).toList();
        for (List<CatalogEntry> entries : lost.values()) {
            entries.stream().filter(entry -> isTaken(entry, running)).forEach(nextLost::remove);
        }
        return with(nextOwn.result(), nextHeld, nextLost.result());
    }

    /** Returns the lost instances that an earlier catalog did not have. */
    public List<CatalogEntry> lostSince(MemberCatalog earlier) {
        List<CatalogEntry> added = new ArrayList<>();
        if (lost != earlier.lost) {
            lost.forEach(
                    (key, entries) -> {
                        if (entries != earlier.lost.get(key)) {
                            Set<CatalogEntry> known = new HashSet<>(earlier.lost(key));
                            entries.stream()
                                    .filter(entry -> !known.contains(entry))
                                    .forEach(added::add);
                        }
                    });
        }
        return added;
    }

    /** Returns the lost instances of the member at an address. */
    public List<CatalogEntry> lostAt(Address member) {
        return lost.values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.node().address().equals(member))
                .toList();
    }

    /** Returns the catalog without a lost instance, or {@code this} if it does not have it. */
    public MemberCatalog withoutLost(CatalogEntry entry) {
        Edit nextLost = new Edit(lost);
        nextLost.remove(entry);
        return with(own, held, nextLost.result());
    }

    /**
     * Returns the ends of holders that an earlier catalog did not know. Pass each to {@link
     * #withoutOrphans} after {@link #ORPHAN_TIME}.
     */
    public List<HolderEnd> holderEndsSince(MemberCatalog earlier) {
        if (held == earlier.held) {
            return List.of();
        }
        List<HolderEnd> known = earlier.held.ends();
        return held.ends().stream().filter(end -> !known.contains(end)).toList();
    }

    /** Returns the catalog without the orphans of one holder, or {@code this} if it has none. */
    public MemberCatalog withoutOrphans(HolderEnd end) {
        return with(own, held.withoutOrphans(end), lost);
    }

    /** Returns the held instances of this site that another catalog does not have. */
    public List<CatalogEntry> heldMissingIn(MemberCatalog other) {
        return held == other.held ? List.of() : held.missingIn(other.held);
    }

    /** Returns the best copy or withdrawal of a node other than {@code self}, or null. */
    @Nullable HeldInstance heldByOthers(Instance.Key key, NodeId self) {
        return held.ofOthers(key, self);
    }

    private MemberCatalog with(
            Map<String, List<CatalogEntry>> nextOwn,
            HeldCatalog nextHeld,
            Map<String, List<CatalogEntry>> nextLost) {
        if (nextOwn == own && nextHeld == held && nextLost == lost) {
            return this;
        }
        Map<String, List<CatalogEntry>> nextLive = merge(nextOwn, nextHeld);
        SortedSet<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (var byService : List.of(nextLive, nextLost, nextHeld.sites().failover)) {
            byService.values().forEach(entries -> names.add(entries.get(0).instance().service()));
        }
        names.addAll(nextHeld.sites().listedNames());
        return new MemberCatalog(
                version + 1, nextOwn, nextHeld, nextLive, nextLost, List.copyOf(names));
    }

    private Map<String, List<CatalogEntry>> merge(
            Map<String, List<CatalogEntry>> nextOwn, HeldCatalog nextHeld) {
        if (nextHeld.entries().isEmpty()) {
            return nextOwn;
        }
        Map<String, List<CatalogEntry>> merged = new HashMap<>(nextOwn);
        nextHeld.entries()
                .forEach(
                        (key, entries) -> {
                            List<CatalogEntry> before = live.get(key);
                            boolean isSame =
                                    entries == held.entries().get(key)
                                            && nextOwn.get(key) == own.get(key);
                            List<CatalogEntry> after =
                                    isSame && before != null
                                            ? before
                                            : ownFirst(
                                                    nextOwn.getOrDefault(key, List.of()), entries);
                            merged.put(key, after.equals(before) ? before : after);
                        });
        return merged;
    }

    /** Returns the own entries of a service, and the held ones with another id and address. */
    private static List<CatalogEntry> ownFirst(List<CatalogEntry> own, List<CatalogEntry> held) {
        Set<String> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (CatalogEntry entry : own) {
            ids.add(entry.instance().id());
            addresses.add(address(entry.instance()));
        }
        List<CatalogEntry> all = new ArrayList<>(own);
        for (CatalogEntry entry : held) {
            Instance it = entry.instance();
            if (!ids.contains(it.id()) && (it.port() == 0 || !addresses.contains(address(it)))) {
                all.add(entry);
            }
        }
        return Collections.unmodifiableList(all);
    }

    private static String address(Instance instance) {
        return instance.host().toLowerCase(Locale.ROOT) + ":" + instance.port();
    }

    private static CatalogEntry entry(Member member, Instance instance) {
        boolean isRefutable = member.status().isLive() && !member.isUnresponsive();
        MemberStatus status = isRefutable ? MemberStatus.ALIVE : member.status();
        return new CatalogEntry(
                member.id(), status, member.isFlapping() && !member.isLost(), instance);
    }

    /** Returns whether another node that may be running uses the address of a lost instance. */
    private static boolean isTaken(CatalogEntry lost, Collection<Member> members) {
        for (Member member : members) {
            if ((member.status().isLive() || member.isLost())
                    && !member.id().equals(lost.node())
                    && uses(member, lost.instance().host(), lost.instance().port())) {
                return true;
            }
        }
        return false;
    }

    private static boolean uses(Member member, String host, int port) {
        for (Instance instance : member.instances()) {
            if (instance.port() == port && instance.host().equalsIgnoreCase(host)) {
                return true;
            }
        }
        Address gossip = member.id().address();
        return gossip.port() == port && gossip.host().equalsIgnoreCase(host);
    }

    private static List<CatalogEntry> find(Map<String, List<CatalogEntry>> byKey, String service) {
        if (byKey.isEmpty()) {
            return List.of();
        }
        List<CatalogEntry> exact = byKey.get(service); // most callers use lower case
        return exact != null ? exact : byKey.getOrDefault(key(service), List.of());
    }

    private static String key(String service) {
        return service.toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return "Catalog " + version + " " + services;
    }

    /** Changes to the lists of some services. The other services keep their list objects. */
    private static final class Edit {
        private static final Comparator<CatalogEntry> BY_NODE =
                Comparator.comparing(CatalogEntry::node);

        private final Map<String, List<CatalogEntry>> before;
        private final Map<String, List<CatalogEntry>> copies = new HashMap<>();

        Edit(Map<String, List<CatalogEntry>> before) {
            this.before = before;
        }

        void add(CatalogEntry entry) {
            List<CatalogEntry> entries = copy(entry.instance());
            entries.add(endOfNode(entries, entry), entry);
        }

        void remove(CatalogEntry entry) {
            copy(entry.instance()).remove(entry);
        }

        void remove(Member member) {
            for (Instance instance : member.instances()) {
                List<CatalogEntry> entries = copy(instance);
                int end = endOfNode(entries, entry(member, instance));
                while (end > 0 && entries.get(end - 1).node().equals(member.id())) {
                    entries.remove(--end);
                }
            }
        }

        /** Returns the new map, or the old object if it is equal. */
        Map<String, List<CatalogEntry>> result() {
            copies.entrySet().removeIf(it -> it.getValue().equals(find(before, it.getKey())));
            if (copies.isEmpty()) {
                return before;
            }
            Map<String, List<CatalogEntry>> after = new HashMap<>(before);
            copies.forEach((key, entries) -> after.put(key, Collections.unmodifiableList(entries)));
            after.values().removeIf(List::isEmpty);
            return after;
        }

        private List<CatalogEntry> copy(Instance instance) {
            return copies.computeIfAbsent(
                    key(instance.service()), key -> new ArrayList<>(find(before, key)));
        }

        /** Returns the position behind the entries of the same node, or where they would be. */
        private static int endOfNode(List<CatalogEntry> entries, CatalogEntry entry) {
            int found = Collections.binarySearch(entries, entry, BY_NODE);
            int end = found < 0 ? -found - 1 : found;
            while (end < entries.size() && entries.get(end).node().equals(entry.node())) {
                end++;
            }
            return end;
        }
    }
}
