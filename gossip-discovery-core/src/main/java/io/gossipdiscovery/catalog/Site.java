package io.gossipdiscovery.catalog;

import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Another site, as the link nodes of this site report it. Immutable.
 *
 * <p>A link node {@linkplain HeldInstances holds} the instances that it gets from there. These
 * <em>imports</em> have the name of the site after that of their service: {@code orders--us}.
 *
 * @param links one for each link node, sorted by node. Not empty
 * @param services the sorted names of the imported services, such as {@code orders--us}
 */
public record Site(String name, List<Link> links, List<String> services) {
    /**
     * Metadata key for the number of instances that a service needs in its own site. With fewer,
     * other sites get the calls of the missing ones. The default is 1. The highest value of the
     * service's instances counts, up to 1,000.
     */
    public static final String MIN_INSTANCES = "gossip.min-instances";

    /**
     * Metadata key of an import that also gets calls to the plain name of its service. If the value
     * is {@link #UNLISTED}, {@link Catalog#services} leaves out the name with the site.
     */
    public static final String FAIL_OVER = "gossip.fail-over";

    /** See {@link #FAIL_OVER}. */
    public static final String UNLISTED = "only";

    /**
     * Metadata key of an import that is the ingress of a site: the number of instances behind it,
     * or a lower number if there are many.
     */
    public static final String INSTANCES = "gossip.instances";

    private static final String SEPARATOR = "--";

    /**
     * One link node's word about the site.
     *
     * @param isReplying false if that node is suspect, or has ended in the last two minutes
     */
    public record Link(NodeId node, boolean isReplying, SiteLink report) {}

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if there is no link
     */
    public Site {
        if (links.isEmpty()) {
            throw new IllegalArgumentException("a site needs a link");
        }
        links = List.copyOf(links);
        services = List.copyOf(services);
    }

    /** Returns the name of a service in one site, such as {@code orders--us}. */
    public static String nameIn(String service, String site) {
        return service + SEPARATOR + site;
    }

    /**
     * Returns the site at the end of a name in lower case: {@code us} for {@code orders--us}. Reads
     * only the text, so the site may not exist.
     */
    public static Optional<String> siteOf(String service) {
        int at = service.lastIndexOf(SEPARATOR);
        return at < 1
                ? Optional.empty()
                : Optional.of(service.substring(at + SEPARATOR.length()).toLowerCase(Locale.ROOT))
                        .filter(SiteLink::isName);
    }

    /** Returns {@code orders} for {@code orders--us}, and a name without a site as it is. */
    public static String withoutSite(String service) {
        return siteOf(service).isEmpty()
                ? service
                : service.substring(0, service.lastIndexOf(SEPARATOR));
    }

    /** Returns the best state that a replying link node reports, or SILENT if none replies. */
    public SiteLink.State state() {
        return best().map(SiteLink::state).orElse(SiteLink.State.SILENT);
    }

    /** Returns when the state began, by the clock of a link node. Empty if none replies. */
    public Optional<Instant> since() {
        return best().map(SiteLink::since);
    }

    /** Returns the usual time for a request and its answer. Empty unless the site is linked. */
    public Optional<Duration> roundTrip() {
        return best().filter(it -> it.state() == SiteLink.State.LINKED)
                .map(SiteLink::roundTrip)
                .filter(it -> !it.isZero());
    }

    /** Returns the number of link nodes that reply, and whose link works or only exports. */
    public int workingLinks() {
        return (int)
                replying().stream()
                        .map(SiteLink::state)
                        .filter(
                                it ->
                                        it == SiteLink.State.LINKED
                                                || it == SiteLink.State.EXPORT_ONLY)
                        .count();
    }

    /**
     * Returns what is wrong in English for people, such as "us uses another key". Each problem of a
     * replying link node is listed once. Empty if there is none.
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
        return replying().stream()
                .min(Comparator.comparing(SiteLink::state).thenComparing(SiteLink::since));
    }

    private List<SiteLink> replying() {
        return links.stream().filter(Link::isReplying).map(Link::report).toList();
    }
}
