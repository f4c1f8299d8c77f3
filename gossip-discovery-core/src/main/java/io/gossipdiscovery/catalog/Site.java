package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Another cluster that is linked to this one. Its state is reported by the local link nodes, which
 * are the nodes that connect to other sites. Immutable.
 *
 * <p>A link node imports the other site's instances and {@linkplain ExternalInstances registers}
 * them locally. They carry the name of their {@linkplain io.gossipdiscovery.model.Instance#site
 * site}, and callers find them under names such as {@code orders--west}.
 *
 * @param links one for each link node, sorted by node. Not empty
 * @param services the sorted names of the imported services, such as {@code orders--west}
 * @since 0.1.0
 */
@UnstableApi
public record Site(String name, List<Link> links, List<String> services) {
    /**
     * One local node's report on its connection to the remote site. Several local nodes may be
     * connected to the same site.
     *
     * @param isReplying false if the reporting node is suspect, or has died, left or restarted
     */
    @UnstableApi
    public record Link(NodeId node, boolean isReplying, SiteLink report) {
        /** Checks that no value is null. */
        public Link {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(report, "report");
        }
    }

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if there is no link, or if a link leads to another site
     */
    public Site {
        if (links.isEmpty() || !links.stream().allMatch(it -> it.report.site().equals(name))) {
            throw new IllegalArgumentException("a site needs at least one link, and all must lead to it");
        }
        links = List.copyOf(links);
        services = List.copyOf(services);
    }

    /**
     * Returns the state of the connection to this site. If several local nodes link to it, this is
     * the best state among those that are responsive, or DISCONNECTED if none is.
     */
    public SiteLink.State state() {
        return best().map(SiteLink::state).orElse(SiteLink.State.DISCONNECTED);
    }

    /**
     * Returns when the connection to this site entered its current {@link #state}, by the clock of
     * the node that reports it. The result is empty if none of the nodes that link to the site is
     * responsive.
     */
    public Optional<Instant> since() {
        return best().map(SiteLink::since);
    }

    /**
     * Returns the typical round-trip time to this site, or empty if the site is not linked or no
     * time has been measured.
     */
    public Optional<Duration> roundTrip() {
        return best().filter(it -> it.state() == SiteLink.State.LINKED)
                .map(SiteLink::roundTrip)
                .filter(it -> !it.isZero());
    }

    /**
     * Returns the number of nodes in the local site whose link to this remote site is {@code
     * LINKED} or {@code EXPORT_ONLY}. Nodes that are suspect or no longer running are not counted.
     */
    public int workingLinks() {
        return (int) replying().stream()
                .map(SiteLink::state)
                .filter(it -> it == SiteLink.State.LINKED || it == SiteLink.State.EXPORT_ONLY)
                .count();
    }

    /**
     * Returns descriptions of the problems with the connection to this site, such as "west uses
     * another key", or an empty list if there are none. The problems are reported by the local
     * nodes that link to the site. Duplicates and the reports of unresponsive nodes are left out.
     */
    public List<String> problems() {
        List<SiteLink> reports = replying();
        return reports.isEmpty()
                ? List.of("no link node of " + links.get(0).report.home() + " replies")
                : reports.stream()
                        .map(SiteLink::problem)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList();
    }

    private Optional<SiteLink> best() {
        return replying().stream().min(Comparator.comparing(SiteLink::state).thenComparing(SiteLink::since));
    }

    private List<SiteLink> replying() {
        return links.stream().filter(Link::isReplying).map(Link::report).toList();
    }
}
