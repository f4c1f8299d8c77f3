package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The instances that members hold for others, with one entry for each key. Immutable.
 *
 * <p>Of the copies of live members, the highest claim wins. An orphan counts only until a live
 * member has a copy or a withdrawal with its key.
 */
final class HeldCatalog {
    static final HeldCatalog EMPTY = new HeldCatalog(Map.of(), List.of(), 0, null);

    /** The better copy first. */
    private static final Comparator<Copy> RANK =
            Comparator.comparing((Copy copy) -> copy.end != null)
                    .thenComparing(copy -> -copy.held.claim())
                    .thenComparing(copy -> copy.held.isWithdrawn())
                    .thenComparing(Copy::status)
                    .thenComparing(copy -> copy.holder);

    /** The live members that hold instances. */
    private final Map<NodeId, Member> holders;

    /** The copies of each key, best first. */
    private final Map<Instance.Key, List<Copy>> copies = new HashMap<>();

    private final List<Copy> orphans = new ArrayList<>();

    /** Entries by the name of the service in lower case, sorted by id. No list is empty. */
    private final Map<String, List<CatalogEntry>> entries = new HashMap<>();

    private final long seed;
    private final SiteCatalog sites;

    /**
     * What one node says about one instance.
     *
     * @param end null while that node lives
     */
    private record Copy(
            NodeId holder,
            boolean isUnresponsive,
            boolean isFlapping,
            HeldInstance held,
            MemberCatalog.@Nullable HolderEnd end) {

        boolean isBeside() {
            return held.holding() == Holding.BESIDE;
        }

        MemberStatus status() {
            return isBeside() && isUnresponsive ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
        }

        CatalogEntry entry() {
            var hold =
                    new CatalogEntry.Hold(
                            held.holding(), held.claim(), end != null, Optional.empty());
            return new CatalogEntry(
                    holder, status(), isBeside() && isFlapping, held.instance(), Optional.of(hold));
        }
    }

    /** Takes the lists that are equal from {@code earlier}, so that they keep their identity. */
    private HeldCatalog(
            Map<NodeId, Member> holders,
            List<Copy> possibleOrphans,
            long seed,
            @Nullable HeldCatalog earlier) {
        this.holders = holders;
        this.seed = seed;
        for (Member it : holders.values()) {
            for (HeldInstance held : it.held()) {
                add(new Copy(it.id(), it.isUnresponsive(), it.isFlapping(), held, null));
            }
        }
        possibleOrphans.stream()
                .filter(it -> !copies.containsKey(it.held.key()))
                .forEach(orphans::add);
        orphans.forEach(this::add);
        orphans.removeIf(it -> it.held.isWithdrawn());

        Map<String, Map<String, CatalogEntry>> byId = new HashMap<>();
        copies.forEach(
                (key, all) -> {
                    all.sort(RANK);
                    if (!all.get(0).held.isWithdrawn()) {
                        byId.computeIfAbsent(key.service(), any -> new TreeMap<>())
                                .put(key.id(), all.get(0).entry());
                    } else {
                        orphans.removeAll(all);
                    }
                });
        byId.forEach(
                (service, sorted) -> {
                    List<CatalogEntry> list = List.copyOf(sorted.values());
                    List<CatalogEntry> old = earlier == null ? null : earlier.entries.get(service);
                    entries.put(service, old != null && list.equals(old) ? old : list);
                });
        sites = new SiteCatalog(entries, seed, earlier == null ? null : earlier.sites);
    }

    private void add(Copy copy) {
        copies.computeIfAbsent(copy.held.key(), any -> new ArrayList<>(1)).add(copy);
    }

    /**
     * Returns the held instances after a change of some members, or {@code this}.
     *
     * @param old the earlier state of the members that have changed or are forgotten
     * @param changed the state of the members that have changed or are new
     * @param nextSeed differs between nodes, see {@link SiteCatalog}
     */
    HeldCatalog next(Collection<Member> old, List<Member> changed, long nextSeed) {
        if (old.stream().noneMatch(it -> holders.containsKey(it.id()))
                && changed.stream().noneMatch(this::concerns)) {
            return this;
        }
        Map<NodeId, Member> next = new HashMap<>(holders);
        old.forEach(member -> next.remove(member.id()));
        List<Member> visible = changed.stream().filter(Member::isVisible).toList();
        visible.stream().filter(it -> !it.held().isEmpty()).forEach(it -> next.put(it.id(), it));

        Set<NodeId> speaking = visible.stream().map(Member::id).collect(Collectors.toSet());
        List<Copy> nextOrphans = new ArrayList<>(orphans);
        nextOrphans.removeIf(orphan -> speaking.contains(orphan.holder));
        for (Member it : holders.values()) {
            if (!next.containsKey(it.id()) && !speaking.contains(it.id())) {
                MemberCatalog.HolderEnd end = new MemberCatalog.HolderEnd();
                it.held()
                        .forEach(
                                held -> nextOrphans.add(new Copy(it.id(), true, false, held, end)));
            }
        }
        return new HeldCatalog(next, nextOrphans, nextSeed, this);
    }

    private boolean concerns(Member member) {
        return member.isVisible()
                && (!member.held().isEmpty()
                        || orphans.stream().anyMatch(it -> it.holder.equals(member.id())));
    }

    HeldCatalog withoutOrphans(MemberCatalog.HolderEnd end) {
        List<Copy> rest = orphans.stream().filter(orphan -> orphan.end != end).toList();
        return rest.size() == orphans.size() ? this : new HeldCatalog(holders, rest, seed, this);
    }

    /** Returns the ends of the nodes that have left orphans. */
    List<MemberCatalog.HolderEnd> ends() {
        return orphans.stream()
                .flatMap(it -> Optional.ofNullable(it.end).stream())
                .distinct()
                .toList();
    }

    /** Returns the entries of this site whose keys another catalog does not list. */
    List<CatalogEntry> missingIn(HeldCatalog other) {
        List<CatalogEntry> missing = new ArrayList<>();
        entries()
                .forEach(
                        (service, list) -> {
                            if (list != other.entries().get(service)
                                    && !sites.isImported(service)) {
                                list.stream()
                                        .filter(it -> !other.lists(it.instance().key()))
                                        .forEach(missing::add);
                            }
                        });
        return missing;
    }

    private boolean lists(Instance.Key key) {
        List<Copy> all = copies.get(key);
        return all != null && !all.get(0).held.isWithdrawn();
    }

    Map<String, List<CatalogEntry>> entries() {
        return sites.held();
    }

    SiteCatalog sites() {
        return sites;
    }

    /** Returns the best copy or withdrawal of a node other than {@code self}, or null. */
    @Nullable HeldInstance ofOthers(Instance.Key key, NodeId self) {
        for (Copy copy : copies.getOrDefault(key, List.of())) {
            if (!copy.holder.equals(self)) {
                return copy.held;
            }
        }
        return null;
    }
}
