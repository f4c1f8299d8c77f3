package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instances that members hold for others, with one entry for each key, and the links of members
 * to other sites. Immutable.
 *
 * <p>Of the copies of live members, the highest claim wins. An orphan counts only until a live
 * member has a copy or a withdrawal with its key. The links of a node that has ended stay for as
 * long as its orphans.
 */
final class HeldCatalog {
    static final HeldCatalog EMPTY = new HeldCatalog(Map.of(), List.of(), List.of(), 0, null);

    /** The better copy first. */
    private static final Comparator<Copy> RANK =
            Comparator.comparing((Copy copy) -> copy.end != null)
                    .thenComparing(copy -> -copy.held.claim())
                    .thenComparing(copy -> copy.held.isWithdrawn())
                    .thenComparing(Copy::status)
                    .thenComparing(copy -> copy.holder);

    /** The live members that hold instances or have links. */
    private final Map<NodeId, Member> holders;

    /** The copies of each key, best first. */
    private final Map<Instance.Key, List<Copy>> copies = new HashMap<>();

    private final List<Copy> orphans = new ArrayList<>();

    private final List<EndedLink> endedLinks;

    /**
     * The entries of this site by the name of the service in lower case, sorted by id. No list is
     * empty.
     */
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
            var hold = new CatalogEntry.Hold(held.holding(), held.claim(), end != null);
            return new CatalogEntry(
                    holder, status(), isBeside() && isFlapping, held.instance(), Optional.of(hold));
        }
    }

    /** The last state of a link whose node has died, left or restarted. */
    private record EndedLink(Site.Link link, MemberCatalog.HolderEnd end) {
        boolean isReplacedBy(Site.Link other) {
            return other.node().address().equals(link.node().address())
                    && other.report().site().equals(link.report().site());
        }
    }

    /** Takes the lists that are equal from {@code earlier}, so that they keep their identity. */
    private HeldCatalog(
            Map<NodeId, Member> holders,
            List<Copy> possibleOrphans,
            List<EndedLink> possiblyEnded,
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

        List<CatalogEntry> listed = new ArrayList<>();
        for (List<Copy> all : copies.values()) {
            all.sort(RANK);
            if (all.get(0).held.isWithdrawn()) {
                orphans.removeAll(all);
            } else {
                listed.add(all.get(0).entry());
            }
        }
        listed.sort(Comparator.comparing(it -> it.instance().key(), HeldInstance.ORDER));
        listed.stream()
                .filter(it -> it.site().isEmpty())
                .collect(Collectors.groupingBy(it -> it.instance().key().service()))
                .forEach(
                        (service, list) ->
                                entries.put(
                                        service,
                                        SiteCatalog.reuse(
                                                list,
                                                earlier == null
                                                        ? null
                                                        : earlier.entries.get(service))));

        List<Site.Link> links = new ArrayList<>();
        holders.values().forEach(it -> links.addAll(linksOf(it, !it.isUnresponsive())));
        endedLinks =
                possiblyEnded.stream()
                        .filter(it -> links.stream().noneMatch(it::isReplacedBy))
                        .toList();
        endedLinks.forEach(it -> links.add(it.link));
        listed.removeIf(it -> it.site().isEmpty());
        sites = new SiteCatalog(links, listed, seed, earlier == null ? null : earlier.sites);
    }

    private static List<Site.Link> linksOf(Member member, boolean isReplying) {
        return member.links().stream()
                .map(it -> new Site.Link(member.id(), isReplying, it))
                .toList();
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
        visible.stream().filter(HeldCatalog::isHolder).forEach(it -> next.put(it.id(), it));

        Set<NodeId> speaking = visible.stream().map(Member::id).collect(Collectors.toSet());
        List<Copy> nextOrphans = new ArrayList<>(orphans);
        nextOrphans.removeIf(orphan -> speaking.contains(orphan.holder));
        List<EndedLink> nextEnded = new ArrayList<>(endedLinks);
        nextEnded.removeIf(ended -> speaking.contains(ended.link.node()));
        for (Member it : holders.values()) {
            if (!next.containsKey(it.id()) && !speaking.contains(it.id())) {
                MemberCatalog.HolderEnd end = new MemberCatalog.HolderEnd();
                it.held()
                        .forEach(
                                held -> nextOrphans.add(new Copy(it.id(), true, false, held, end)));
                linksOf(it, false).forEach(link -> nextEnded.add(new EndedLink(link, end)));
            }
        }
        return new HeldCatalog(next, nextOrphans, nextEnded, nextSeed, this);
    }

    private static boolean isHolder(Member member) {
        return member.metadata().filter(NodeMetadata::speaksForOthers).isPresent();
    }

    private boolean concerns(Member member) {
        return member.isVisible()
                && (isHolder(member)
                        || orphans.stream().anyMatch(it -> it.holder.equals(member.id()))
                        || endedLinks.stream().anyMatch(it -> it.link.node().equals(member.id())));
    }

    HeldCatalog withoutOrphans(MemberCatalog.HolderEnd end) {
        List<Copy> rest = orphans.stream().filter(orphan -> orphan.end != end).toList();
        List<EndedLink> links = endedLinks.stream().filter(it -> it.end != end).toList();
        return rest.size() == orphans.size() && links.size() == endedLinks.size()
                ? this
                : new HeldCatalog(holders, rest, links, seed, this);
    }

    /** Returns the ends of the nodes that have left orphans or links. */
    List<MemberCatalog.HolderEnd> ends() {
        return Stream.concat(
                        orphans.stream().flatMap(it -> Stream.ofNullable(it.end)),
                        endedLinks.stream().map(EndedLink::end))
                .distinct()
                .toList();
    }

    /** Returns the entries of this site whose keys another catalog does not list. */
    List<CatalogEntry> missingIn(HeldCatalog other) {
        List<CatalogEntry> missing = new ArrayList<>();
        entries.forEach(
                (service, list) -> {
                    if (list != other.entries.get(service)) {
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
        return entries;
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
