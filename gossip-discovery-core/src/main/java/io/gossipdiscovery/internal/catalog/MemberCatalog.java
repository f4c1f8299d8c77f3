package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.PortStatus;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Catalog} that is built from the metadata of the cluster's members. Immutable.
 *
 * <p>The event loop builds the next catalog after each change, so that readers need no lock. To
 * keep that cheap, {@link #next} touches only the services of the members that have changed.
 */
public final class MemberCatalog implements Catalog {
    /** A catalog without services. */
    public static final MemberCatalog EMPTY =
            new MemberCatalog(0, Map.of(), HeldCatalog.EMPTY, Map.of(), Map.of(), Map.of());

    /**
     * The grace period for instances that a node announced on behalf of other processes. It begins
     * when that node dies, leaves or restarts. When it ends, the instances are marked as suspect,
     * so that callers prefer other instances.
     */
    public static final Duration ORPHAN_TIME = Duration.ofMinutes(2);

    /**
     * The maximum number of instances of dead nodes that the catalog keeps. It keeps up to the same
     * number of {@linkplain CatalogEntry#isOrphan orphans}, which are instances that a node such as
     * a bridge used to announce for other processes. Further instances are dropped.
     */
    static final int MAX_KEPT = 16_384;

    /**
     * The departure of a node, such as a bridge, that was announcing instances on behalf of other
     * processes. The node has died, left or restarted. The instances that it leaves behind are
     * marked as suspect after {@link #ORPHAN_TIME}.
     */
    public static final class HolderEnd {
        /** The last known state of the node before it went away. */
        final Member holder;

        HolderEnd(Member holder) {
            this.holder = holder;
        }
    }

    private final long version;

    /**
     * The instances that the members run themselves, keyed by lower-case service name and sorted by
     * node. No list is empty.
     */
    private final Map<String, List<CatalogEntry>> own;

    private final HeldCatalog held;

    /**
     * Maps each lower-case service name to its live instances: first those that members run
     * themselves, then those that they announce for other processes.
     */
    private final Map<String, List<CatalogEntry>> live;

    private final Map<String, List<CatalogEntry>> dead;
    private final Map<Instance, PortStatus> portChecks;
    private final List<String> services;

    private MemberCatalog(
            long version,
            Map<String, List<CatalogEntry>> own,
            HeldCatalog held,
            Map<String, List<CatalogEntry>> live,
            Map<String, List<CatalogEntry>> dead,
            Map<Instance, PortStatus> portChecks) {
        this.version = version;
        this.own = own;
        this.held = held;
        this.live = live;
        this.dead = dead;
        this.portChecks = portChecks;
        SortedSet<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (var byService : List.of(live, dead, held.sites().failover)) {
            byService.values().forEach(entries -> names.add(entries.get(0).instance().service()));
        }
        names.addAll(held.sites().listedNames());
        this.services = List.copyOf(names);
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
    public List<CatalogEntry> dead(String service) {
        return findHere(dead, service);
    }

    @Override
    public Map<Instance, PortStatus> portChecks() {
        return portChecks;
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
     * @param before the members from which this catalog was built
     */
    public MemberCatalog next(List<Member> before, List<Member> after) {
        Map<NodeId, Member> old = new HashMap<>();
        List<Member> changed = new ArrayList<>();
        for (int i = 0; i < Math.max(before.size(), after.size()); i++) {
            Member was = i < before.size() ? before.get(i) : null;
            Member is = i < after.size() ? after.get(i) : null;
            // Comparing by identity is enough, because a Member object is replaced only when it
            // changes.
            if (was != is && was != null) {
                old.put(was.id(), was);
            }
            if (was != is && is != null) {
                changed.add(is);
            }
        }
        // Ignore members that have only changed their position in the list.
        changed.removeIf(member -> old.remove(member.id(), member));

        HeldCatalog nextHeld =
                held.next(old.values(), changed).withoutReplacedOrphans(changed, after);

        Edit nextOwn = new Edit(own);
        old.values().forEach(nextOwn::remove);
        for (Member member : changed) {
            if (member.status().isLive()) {
                member.instances().forEach(instance -> nextOwn.add(entry(member, instance)));
            }
        }
        return with(nextOwn.result(), nextHeld, nextDead(old.values(), changed, after));
    }

    /**
     * Returns the new value of {@code dead} after a membership change. If a member has disappeared
     * without leaving gracefully, its instances are added. An instance is removed once a node runs
     * at its member's address again, or once a live member uses the instance's host and port.
     */
    private Map<String, List<CatalogEntry>> nextDead(
            Collection<Member> old, List<Member> changed, List<Member> all) {
        Set<Address> speaking = new HashSet<>();
        changed.stream()
                .filter(it -> it.isVisible() || it.status() == MemberStatus.LEFT)
                .forEach(it -> speaking.add(it.id().address()));
        List<CatalogEntry> kept = dead.values().stream().flatMap(List::stream).toList();
        Edit next = new Edit(dead);
        kept.stream()
                .filter(it -> speaking.contains(it.node().address()) || isTaken(it, changed))
                .forEach(next::remove);
        old.stream()
                .filter(it -> it.isVisible() && !speaking.contains(it.id().address()))
                .flatMap(MemberCatalog::asDead)
                .filter(it -> !isTaken(it, all))
                .limit(MAX_KEPT - kept.size())
                .forEach(next::add);
        return next.result();
    }

    private static Stream<CatalogEntry> asDead(Member member) {
        return member.instances().stream()
                .filter(it -> it.status() == InstanceStatus.UP && it.port() != 0)
                .map(it -> new CatalogEntry(member.id(), MemberStatus.DEAD, false, it));
    }

    /**
     * Returns the instances that need port checks: they could receive calls, but no responsive node
     * confirms that they are running.
     */
    List<CatalogEntry> doubtful() {
        List<CatalogEntry> found = new ArrayList<>();
        for (var byService : List.of(live, dead, held.sites().byService)) {
            for (List<CatalogEntry> entries : byService.values()) {
                for (CatalogEntry entry : entries) {
                    if (entry.status() != MemberStatus.ALIVE || entry.isOrphan()) {
                        found.add(entry);
                    }
                }
            }
        }
        found.removeIf(it -> !it.isUp() && !it.isDraining() && !it.isOrphan());
        return found;
    }

    /**
     * Returns the live instances of the local site that have appeared since the catalog {@code
     * earlier}. An instance is not new if {@code earlier} already listed its service at the same
     * address, whether live or dead.
     */
    List<Instance> arrivalsSince(MemberCatalog earlier) {
        List<Instance> arrivals = new ArrayList<>();
        live.forEach(
                (service, entries) -> {
                    if (entries != earlier.live.get(service)) {
                        Set<String> known =
                                Stream.concat(
                                                find(earlier.live, service).stream(),
                                                find(earlier.dead, service).stream())
                                        .map(it -> address(it.instance()))
                                        .collect(Collectors.toSet());
                        entries.stream()
                                .map(CatalogEntry::instance)
                                .filter(it -> !known.contains(address(it)))
                                .forEach(arrivals::add);
                    }
                });
        return arrivals;
    }

    /**
     * Returns a copy of this catalog with the given port check results, or {@code this} if they are
     * unchanged.
     */
    MemberCatalog withPortChecks(Map<Instance, PortStatus> next) {
        return next.equals(portChecks)
                ? this
                : new MemberCatalog(version + 1, own, held, live, dead, next);
    }

    /**
     * Returns a catalog without the given entries, except for those that a live node still
     * announces.
     */
    MemberCatalog without(Set<CatalogEntry> ended) {
        if (ended.isEmpty()) {
            return this;
        }
        Edit nextDead = new Edit(dead);
        Set<Instance> orphans = new HashSet<>();
        for (CatalogEntry entry : ended) {
            if (entry.isOrphan()) {
                orphans.add(entry.instance());
            } else {
                nextDead.remove(entry);
            }
        }
        return with(own, held.withoutOrphans(orphans), nextDead.result());
    }

    /**
     * Returns the nodes, such as bridges, that have stopped since the {@code earlier} catalog and
     * left instances or site links behind. To have those instances marked as suspect, pass each
     * result to {@link #afterOrphanTime} once {@link #ORPHAN_TIME} has elapsed.
     */
    List<HolderEnd> holderEndsSince(MemberCatalog earlier) {
        if (held == earlier.held) {
            return List.of();
        }
        List<HolderEnd> known = earlier.held.ends();
        return held.ends().stream().filter(end -> !known.contains(end)).toList();
    }

    /**
     * Returns a catalog in which the instances that a departed node announced for other processes
     * are marked as suspect. Called {@link #ORPHAN_TIME} after the node went away.
     */
    MemberCatalog afterOrphanTime(HolderEnd end, List<Member> members) {
        return with(
                own, held.afterOrphanTime(end).withoutReplacedOrphans(List.of(), members), dead);
    }

    /**
     * Returns the local site's {@linkplain HeldInstance instances announced on behalf of other
     * processes} that this catalog lists and {@code other} does not.
     */
    public List<CatalogEntry> heldMissingIn(MemberCatalog other) {
        return held == other.held ? List.of() : held.missingIn(other.held);
    }

    /**
     * Returns what nodes other than {@code self} have published about an instance that they
     * announce for another process, or null if they have published nothing. The result may say that
     * the instance was withdrawn. If the nodes disagree, returns the version that takes precedence
     * in the catalog.
     */
    @Nullable HeldInstance heldByOthers(Instance.Key key, NodeId self) {
        return held.ofOthers(key, self);
    }

    private MemberCatalog with(
            Map<String, List<CatalogEntry>> nextOwn,
            HeldCatalog nextHeld,
            Map<String, List<CatalogEntry>> nextDead) {
        if (nextOwn == own && nextHeld == held && nextDead == dead) {
            return this;
        }
        return new MemberCatalog(
                version + 1, nextOwn, nextHeld, merge(nextOwn, nextHeld), nextDead, portChecks);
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

    /**
     * Returns the instances that members run themselves, followed by those that they announce for
     * other processes. An instance of the second group is skipped if one of the first has the same
     * id or address.
     */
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

    static String address(Instance instance) {
        return instance.host().toLowerCase(Locale.ROOT) + ":" + instance.port();
    }

    private static CatalogEntry entry(Member member, Instance instance) {
        MemberStatus status = member.isUnresponsive() ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
        return new CatalogEntry(member.id(), status, member.isFlapping(), instance);
    }

    /** Returns whether a live member announces the address of a dead instance. */
    private static boolean isTaken(CatalogEntry dead, Collection<Member> members) {
        Instance instance = dead.instance();
        for (Member member : members) {
            if (member.status().isLive()
                    && !member.id().equals(dead.node())
                    && (uses(member, instance) || holdsAddressOf(member, instance))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the member uses the host and port of {@code other}, either for gossip or for
     * an instance that it runs.
     */
    static boolean uses(Member member, Instance other) {
        Address gossip = member.id().address();
        return gossip.port() == other.port() && gossip.host().equalsIgnoreCase(other.host())
                || member.instances().stream().anyMatch(it -> haveSameAddress(it, other));
    }

    /**
     * Returns whether a member, such as a Eureka bridge, announces a different service at the host
     * and port of {@code other}. Only instances announced on behalf of other processes are checked.
     * A match within the same service is ignored, because one application may register both through
     * gossip and through a bridge.
     */
    private static boolean holdsAddressOf(Member member, Instance other) {
        return member.held().stream()
                .filter(it -> !it.isWithdrawn() && it.instance().site().isEmpty())
                .map(HeldInstance::instance)
                .anyMatch(
                        it ->
                                haveSameAddress(it, other)
                                        && !it.service().equalsIgnoreCase(other.service()));
    }

    private static boolean haveSameAddress(Instance one, Instance other) {
        return one.port() == other.port() && one.host().equalsIgnoreCase(other.host());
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

    /**
     * A copy-on-write editor for a map from service names to instances. Services that are not
     * edited keep their list objects.
     */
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

        /** Returns the edited map, or the original map object if the edits have changed nothing. */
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

        /**
         * Returns the index at which to insert an entry: directly after the other entries of its
         * node.
         */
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
