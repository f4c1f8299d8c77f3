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
 * Tracks what the link nodes report about other sites: their failover order, and whether they are connected. The last
 * report of a departed link node is retained as long as instances that it imported remain in the catalog as
 * unconfirmed. Not thread-safe.
 */
final class SiteLinks {
    private final Map<NodeId, List<Site.Link>> live = new TreeMap<>();
    private final Map<NodeId, List<Site.Link>> gone = new TreeMap<>();

    /**
     * Updates the link reports after a member has changed. {@code before} is null for a new member, and {@code after}
     * is null for a removed one.
     */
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
     * Returns the sites in failover order, without their services.
     *
     * @param hasImports tests whether the catalog still has unconfirmed instances that the given node imported from the
     *     given site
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
                .sorted(Comparator.comparingInt(
                        site -> authoritativeReport(site.links()).order()))
                .toList();
    }

    /**
     * Returns the report that takes precedence if link nodes disagree. Responsive nodes are preferred, and then the
     * report with the lowest position in the failover order.
     */
    static SiteLink authoritativeReport(Collection<Site.Link> links) {
        return Collections.min(
                        links,
                        Comparator.comparing((Site.Link it) -> !it.isReplying())
                                .thenComparingInt(it -> it.report().order()))
                .report();
    }

    /**
     * Returns whether a live link node has replaced a departed one for the given site, so that instances which it does
     * not import are obsolete. This is the case if it has a working link to that site, or if it is configured without
     * that site but with another site of the departed node.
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
