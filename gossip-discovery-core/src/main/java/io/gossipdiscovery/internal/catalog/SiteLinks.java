package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the link nodes report about the other sites: their order, and whether they are connected.
 * The last report of a link node that has gone stays while unconfirmed imports need it. Not
 * thread-safe.
 */
final class SiteLinks {
    private final Map<NodeId, List<Site.Link>> live = new TreeMap<>();
    private final Map<NodeId, List<Site.Link>> gone = new TreeMap<>();

    /** Follows the change of a member. Either argument is null if the member is unknown. */
    void replace(@Nullable Member before, @Nullable Member after) {
        if (before != null && live.remove(before.id()) != null) {
            gone.put(before.id(), linksOf(before, false));
        }
        if (after != null && after.isVisible()) {
            gone.remove(after.id());
            if (!after.links().isEmpty()) {
                live.put(after.id(), linksOf(after, !after.isUnresponsive()));
            }
        }
    }

    private static List<Site.Link> linksOf(Member member, boolean isReplying) {
        return member.links().stream()
                .map(it -> new Site.Link(member.id(), isReplying, it))
                .toList();
    }

    /**
     * Returns the sites in the order of failover, without their services.
     *
     * @param hasImports whether a node has left unconfirmed imports of a site behind
     */
    List<Site> sites(BiPredicate<NodeId, String> hasImports) {
        Predicate<Site.Link> isNeeded =
                it -> hasImports.test(it.node(), it.report().site());
        gone.values().removeIf(all -> all.stream().noneMatch(isNeeded));
        if (live.isEmpty() && gone.isEmpty()) {
            return List.of();
        }
        List<Site.Link> links = new ArrayList<>();
        live.values().forEach(links::addAll);
        gone.values().stream().flatMap(List::stream).filter(isNeeded).forEach(links::add);
        Map<String, List<Site.Link>> bySite = new TreeMap<>();
        links.sort(Comparator.comparing(Site.Link::node));
        links.forEach(it -> bySite.computeIfAbsent(it.report().site(), any -> new ArrayList<>())
                .add(it));
        return bySite.entrySet().stream()
                .map(it -> new Site(it.getKey(), it.getValue(), List.of()))
                .sorted(Comparator.comparingInt(site -> leading(site.links()).order()))
                .toList();
    }

    /** Returns the report that counts if link nodes disagree: of those that reply, the earliest. */
    static SiteLink leading(Collection<Site.Link> links) {
        return Collections.min(
                        links,
                        Comparator.comparing((Site.Link it) -> !it.isReplying())
                                .thenComparingInt(it -> it.report().order()))
                .report();
    }

    /**
     * Returns whether a live link node would register the imports that a departed one had from a
     * site, if they were still wanted. Either its link to that site works, or it serves another
     * site of the departed node and has been configured without this one.
     */
    boolean isTakenOver(NodeId departed, String site) {
        List<String> served = gone.getOrDefault(departed, List.of()).stream()
                .map(it -> it.report().site())
                .toList();
        return live.values().stream()
                .anyMatch(links -> find(links, site::equals)
                        .map(it -> it.state() == SiteLink.State.LINKED || it.state() == SiteLink.State.EXPORT_ONLY)
                        .orElseGet(() -> find(links, served::contains).isPresent()));
    }

    private static Optional<SiteLink> find(List<Site.Link> links, Predicate<String> site) {
        return links.stream()
                .map(Site.Link::report)
                .filter(it -> site.test(it.site()))
                .findAny();
    }
}
