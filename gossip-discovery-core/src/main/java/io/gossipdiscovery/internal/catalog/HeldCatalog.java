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
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of the catalog that contains held instances, which members announce on behalf of other
 * processes. It also contains the members' links to other sites. Immutable.
 *
 * <p>Each announcement has a version number, called its claim. If several members announce the same
 * instance, the highest claim wins.
 *
 * <p>When a member goes away, its held instances stay in the catalog as "orphans" until a live
 * member announces or withdraws them. Its links stay until those orphans are gone and {@link
 * MemberCatalog#ORPHAN_TIME} has passed.
 */
final class HeldCatalog {
    static final HeldCatalog EMPTY = new HeldCatalog(Map.of(), List.of(), List.of(), null);

    /**
     * Decides which announcement wins if several nodes announce the same instance. The catalog
     * lists the one that sorts first.
     */
    private static final Comparator<Copy> RANK =
            Comparator.comparing((Copy copy) -> copy.end != null)
                    .thenComparing(copy -> -copy.held.claim())
                    .thenComparing(copy -> copy.held.isWithdrawn())
                    .thenComparing(Copy::status)
                    .thenComparing(copy -> copy.held.holding())
                    .thenComparing(copy -> copy.holder);

    /**
     * The live members that announce instances for other processes or have links to other sites, by
     * node id.
     */
    private final Map<NodeId, Member> holders;

    /**
     * Maps an instance's key to all announcements of that instance, since several nodes may
     * announce it. Each list is sorted by {@link #RANK}, so the winning announcement comes first.
     */
    private final Map<Instance.Key, List<Copy>> copies = new HashMap<>();

    private final List<Copy> orphans = new ArrayList<>();

    private final List<EndedLink> endedLinks;

    /**
     * Maps each lower-case service name to its entries in the local site, sorted by instance id. No
     * list is empty.
     */
    private final Map<String, List<CatalogEntry>> entries = new HashMap<>();

    private final SiteCatalog sites;

    /**
     * One node's announcement or withdrawal of a {@link HeldInstance}. An announcement may stay in
     * the catalog after the node has stopped making it.
     *
     * @param end the event that ended the announcement, such as the node's death, or null if the
     *     node still announces the instance
     * @param isOld whether the announcement has ended and is no longer trusted, which makes the
     *     instance suspect. If the node dies, this becomes true after a grace period
     */
    private record Copy(
            NodeId holder,
            boolean isUnresponsive,
            boolean isFlapping,
            HeldInstance held,
            MemberCatalog.@Nullable HolderEnd end,
            boolean isOld) {
        static Copy orphan(HeldInstance held, MemberCatalog.HolderEnd end, boolean isOld) {
            return new Copy(end.holder.id(), true, false, held, end, isOld);
        }

        boolean isBeside() {
            return held.holding() == Holding.BESIDE;
        }

        MemberStatus status() {
            boolean isDoubted =
                    switch (held.holding()) {
                        case BESIDE -> isUnresponsive;
                        case ELSEWHERE, OVERDUE -> false;
                        case UNREACHABLE -> true;
                    };
            return isDoubted || isOld ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
        }

        CatalogEntry entry() {
            var hold = new CatalogEntry.Hold(held.holding(), held.claim(), end != null);
            return new CatalogEntry(
                    holder, status(), isBeside() && isFlapping, held.instance(), Optional.of(hold));
        }
    }

    /**
     * The last known state of a link to another site, kept after the node that ran the link has
     * died, left or restarted.
     */
    private record EndedLink(Site.Link link, MemberCatalog.HolderEnd end, boolean isOld) {
        boolean isReplacedBy(Site.Link other) {
            return other.node().address().equals(link.node().address())
                    && other.report().site().equals(link.report().site());
        }
    }

    /**
     * Creates a catalog that reuses the unchanged lists of {@code earlier}, so that readers can
     * detect changes by identity.
     */
    private HeldCatalog(
            Map<NodeId, Member> holders,
            List<Copy> possibleOrphans,
            List<EndedLink> possiblyEnded,
            @Nullable HeldCatalog earlier) {
        this.holders = holders;
        for (Member it : holders.values()) {
            for (HeldInstance held : it.held()) {
                add(new Copy(it.id(), it.isUnresponsive(), it.isFlapping(), held, null, false));
            }
        }
        possibleOrphans.stream()
                .filter(it -> !copies.containsKey(it.held.key()))
                .limit(MemberCatalog.MAX_KEPT)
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
        endedLinks = stillNeeded(possiblyEnded, links);
        endedLinks.forEach(it -> links.add(it.link));
        listed.removeIf(it -> it.site().isEmpty());
        sites = new SiteCatalog(links, listed, earlier == null ? null : earlier.sites);
    }

    /**
     * Returns the site links that must stay in the catalog although their nodes have died or left.
     * Without any link to a site, the catalog would stop listing that site's instances.
     *
     * <p>Each link is kept for {@link MemberCatalog#ORPHAN_TIME}, unless its node restarts and
     * announces it again. After that time, one link per site is kept for as long as the site has
     * {@linkplain CatalogEntry#isOrphan orphaned} instances.
     */
    private List<EndedLink> stillNeeded(List<EndedLink> ended, List<Site.Link> live) {
        List<EndedLink> needed = new ArrayList<>();
        Map<String, EndedLink> oldBySite = new TreeMap<>();
        for (EndedLink it : ended) {
            if (live.stream().anyMatch(it::isReplacedBy)) {
                continue;
            }
            if (it.isOld) {
                oldBySite.put(it.link.report().site(), it);
            } else {
                needed.add(it);
            }
        }
        oldBySite.keySet().removeIf(site -> !hasOrphansOf(site));
        needed.addAll(0, oldBySite.values());
        return needed;
    }

    private boolean hasOrphansOf(String site) {
        return orphans.stream().anyMatch(it -> it.held.instance().site().equals(Optional.of(site)));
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
     * Returns a catalog that reflects a change to the member list, or {@code this} if the change
     * does not affect the catalog.
     *
     * @param old the previous state of the members that were changed or removed
     * @param changed the new state of the members that were changed or added
     */
    HeldCatalog next(Collection<Member> old, List<Member> changed) {
        if (old.stream().noneMatch(it -> holders.containsKey(it.id()))
                && changed.stream().noneMatch(this::concerns)) {
            return this;
        }
        Map<NodeId, Member> next = new HashMap<>(holders);
        old.forEach(member -> next.remove(member.id()));
        List<Member> visible = changed.stream().filter(Member::isVisible).toList();
        visible.stream().filter(HeldCatalog::isHolder).forEach(it -> next.put(it.id(), it));

        Set<NodeId> speaking = visible.stream().map(Member::id).collect(Collectors.toSet());
        Set<NodeId> returned = new HashSet<>(speaking);
        old.stream().filter(Member::isVisible).forEach(it -> returned.remove(it.id()));

        List<Copy> nextOrphans = new ArrayList<>(orphans);
        nextOrphans.removeIf(orphan -> returned.contains(orphan.holder));
        List<EndedLink> nextEnded = new ArrayList<>(endedLinks);
        nextEnded.removeIf(ended -> speaking.contains(ended.link.node()));
        for (Member it : holders.values()) {
            MemberCatalog.HolderEnd end = new MemberCatalog.HolderEnd(it);
            if (speaking.contains(it.id())) {
                // If the member has lost contact with an instance, the instance may still be
                // running. Add it as an orphan, so that it stays in the catalog when the member
                // stops announcing it. The constructor discards the orphan if the instance is still
                // announced or was explicitly withdrawn.
                it.held().stream()
                        .filter(held -> isDoubted(held, next.getOrDefault(it.id(), it)))
                        .forEach(held -> nextOrphans.add(Copy.orphan(held, end, true)));
            } else if (!next.containsKey(it.id())) {
                it.held().forEach(held -> nextOrphans.add(Copy.orphan(held, end, false)));
                linksOf(it, false).forEach(link -> nextEnded.add(new EndedLink(link, end, false)));
            }
        }
        return new HeldCatalog(next, nextOrphans, nextEnded, this);
    }

    /**
     * Returns whether a member, such as an agent, has lost contact with an instance that it
     * announces. The instance may still be running, because the member's own network could be at
     * fault. Every node therefore keeps the instance and checks its port, even after the member
     * stops announcing it.
     */
    private static boolean isDoubted(HeldInstance held, Member holder) {
        Optional<String> site = held.instance().site();
        boolean hasLostTouch =
                site.isPresent()
                        ? stateOfLink(holder, site.get())
                                .equals(Optional.of(SiteLink.State.DISCONNECTED))
                        : held.holding() == Holding.UNREACHABLE;
        return hasLostTouch && !held.isWithdrawn() && held.instance().canBeProbed();
    }

    private static Optional<SiteLink.State> stateOfLink(Member member, String site) {
        return member.links().stream()
                .filter(it -> it.site().equals(site))
                .map(SiteLink::state)
                .findAny();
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

    HeldCatalog withoutOrphans(Set<Instance> ended) {
        return withoutOrphansIf(orphan -> ended.contains(orphan.held.instance()));
    }

    private HeldCatalog withoutOrphansIf(Predicate<Copy> hasEnded) {
        List<Copy> rest = orphans.stream().filter(hasEnded.negate()).toList();
        return rest.size() == orphans.size()
                ? this
                : new HeldCatalog(holders, rest, endedLinks, this);
    }

    /**
     * Removes the {@linkplain CatalogEntry#isOrphan orphans} (instances that no node announces any
     * more) that have evidently stopped. An orphan is removed if a member now uses its host and
     * port. A suspect orphan is also removed if its former node has a {@linkplain #isSuccessor
     * successor}, because the successor would announce the instance if it were still running.
     */
    HeldCatalog withoutReplacedOrphans(List<Member> changed, List<Member> all) {
        if (orphans.isEmpty()) {
            return this;
        }
        List<Member> arrived = changed.stream().filter(it -> it.status().isLive()).toList();
        List<Member> visible = all.stream().filter(Member::isVisible).toList();
        Map<List<Object>, Boolean> hasSuccessor = new HashMap<>();
        return withoutOrphansIf(
                orphan -> {
                    Instance it = orphan.held.instance();
                    return it.port() != 0
                                    && arrived.stream()
                                            .anyMatch(member -> MemberCatalog.uses(member, it))
                            || orphan.isOld
                                    && hasSuccessor.computeIfAbsent(
                                            List.of(orphan.holder, it.site(), orphan.isBeside()),
                                            any ->
                                                    visible.stream()
                                                            .anyMatch(
                                                                    member ->
                                                                            isSuccessor(
                                                                                    member,
                                                                                    orphan)));
                });
    }

    /**
     * Returns whether {@code member} has replaced a stopped node, so that an instance which that
     * node left in the catalog ({@code orphan}) can be removed. If the instance still exists, the
     * replacement announces it again.
     *
     * <p>A restarted Eureka bridge does not count as a replacement, because it learns of a running
     * client only from that client's next heartbeat.
     */
    private static boolean isSuccessor(Member member, Copy orphan) {
        Member ended = Objects.requireNonNull(orphan.end).holder;
        boolean isRestart =
                member.id().address().equals(ended.id().address())
                        && servicesOf(member).equals(servicesOf(ended));
        Optional<String> site = orphan.held.instance().site();
        if (site.isEmpty()) {
            return isRestart && orphan.isBeside();
        }
        // The orphan was imported from another site. A member with a working link to that site now
        // imports its instances, and is therefore a successor. If the member has no link to that
        // site, the link may have been removed from the configuration. In that case, the member is
        // a successor if it is the departed node after a restart, or if both nodes have a linked
        // site in common.
        return stateOfLink(member, site.get())
                .map(it -> it == SiteLink.State.LINKED || it == SiteLink.State.EXPORT_ONLY)
                .orElseGet(
                        () ->
                                isRestart
                                        || ended.links().stream()
                                                .anyMatch(
                                                        it ->
                                                                stateOfLink(member, it.site())
                                                                        .isPresent()));
    }

    private static Set<String> servicesOf(Member member) {
        return member.instances().stream().map(Instance::service).collect(Collectors.toSet());
    }

    /**
     * Marks the instances that a departed node announced for other processes as suspect, so that
     * they are called only if there are no better ones. Instances without a port cannot be called,
     * so they are removed.
     */
    HeldCatalog afterOrphanTime(MemberCatalog.HolderEnd end) {
        if (!ends().contains(end)) {
            return this;
        }
        List<Copy> nextOrphans =
                orphans.stream()
                        .filter(it -> it.end != end || it.held.instance().port() != 0)
                        .map(it -> it.end == end ? Copy.orphan(it.held, end, true) : it)
                        .toList();
        List<EndedLink> nextEnded =
                endedLinks.stream()
                        .map(it -> it.end == end ? new EndedLink(it.link, end, true) : it)
                        .toList();
        return new HeldCatalog(holders, nextOrphans, nextEnded, this);
    }

    /**
     * Returns the stopped nodes that have left instances or site links behind in this catalog. A
     * node is no longer included once its grace period, {@link MemberCatalog#ORPHAN_TIME}, has
     * ended.
     */
    List<MemberCatalog.HolderEnd> ends() {
        return Stream.concat(
                        orphans.stream()
                                .filter(it -> !it.isOld)
                                .flatMap(it -> Stream.ofNullable(it.end)),
                        endedLinks.stream().filter(it -> !it.isOld).map(EndedLink::end))
                .distinct()
                .toList();
    }

    /**
     * Returns the instances of the local site that this catalog lists and {@code other} does not.
     */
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

    /**
     * Returns another node's announcement or withdrawal of an instance, or null if there is none.
     * If several nodes other than {@code self} have one, returns the first in {@link #RANK} order.
     */
    @Nullable HeldInstance ofOthers(Instance.Key key, NodeId self) {
        for (Copy copy : copies.getOrDefault(key, List.of())) {
            if (!copy.holder.equals(self)) {
                return copy.held;
            }
        }
        return null;
    }
}
