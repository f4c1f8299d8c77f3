package io.gossipdiscovery.sites.internal.exports;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.sites.internal.link.Ingress;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.SharedMetadata;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects and encodes the instances that are exported to other sites. A service is encoded once per
 * change, however many sites ask for it. Not thread-safe.
 */
final class ExportedServices {
    /**
     * Maximum number of {@link Export} objects that are cached for answering the polls of other
     * sites. At the limit, the least recently used one is dropped.
     */
    private static final int MAX_CACHED = 128;

    private final Router router = Router.create().withoutFailover();
    private final String home;
    private final int weight;
    private final @Nullable Ingress ingress;
    private final Map<String, Service> services = new HashMap<>();
    private final Map<List<String>, Cached> cache = new LruMap<>(MAX_CACHED);

    /**
     * The data that is exported in response to one poll. See {@link
     * io.gossipdiscovery.sites.internal.link.PollResponse}.
     *
     * @param services the services that the other site has requested and is allowed to import
     * @param callable the number of instances of these services that can be called normally.
     *     Instances that are called only as a last resort, such as suspect or draining ones, are
     *     not counted
     */
    record Export(
            InstanceBatches groups,
            List<String> notExported,
            List<String> tooLarge,
            List<String> services,
            int callable) {}

    private record Service(Selection selection, List<InstanceBatches.Entry> entries, int bytes) {}

    private record Cached(Catalog catalog, List<Selection> selections, InstanceBatches groups, List<String> tooLarge) {}

    ExportedServices(SiteSettings settings, int weight) {
        this.weight = weight;
        home = settings.name();
        ingress = settings.address().map(Ingress::new).orElse(null);
    }

    int weight() {
        return weight;
    }

    Export of(Catalog catalog, LinkSettings link, List<String> wanted) {
        List<String> allowed = new ArrayList<>();
        List<String> notExported = new ArrayList<>();
        for (String name : wanted.stream().distinct().toList()) {
            (link.exports().contains(name) && !hasSite(name, catalog) ? allowed : notExported).add(name);
        }
        Cached cached = cache.get(allowed);
        if (cached == null || cached.catalog != catalog) {
            List<Selection> selections =
                    allowed.stream().map(it -> router.select(catalog, it)).toList();
            cached = cached != null && cached.selections.equals(selections)
                    ? new Cached(catalog, selections, cached.groups, cached.tooLarge)
                    : build(catalog, allowed, selections);
            cache.put(allowed, cached);
        }
        int callable = cached.selections.stream()
                .mapToInt(it -> it.isLastResort() ? 0 : it.entries().size())
                .sum();
        return new Export(cached.groups, notExported, cached.tooLarge, allowed, callable);
    }

    /**
     * Returns whether a service name ends in the name of a known site, as in {@code orders--west}.
     * The sites are taken from the catalog, because other nodes may have links to sites that are
     * not in this node's configuration.
     */
    private static boolean hasSite(String service, Catalog catalog) {
        return ServiceName.parse(service)
                .site()
                .filter(site ->
                        catalog.sites().stream().anyMatch(it -> it.name().equals(site)))
                .isPresent();
    }

    private Cached build(Catalog catalog, List<String> names, List<Selection> selections) {
        List<InstanceBatches.Entry> entries = new ArrayList<>();
        List<String> tooLarge = new ArrayList<>();
        List<Map.Entry<String, Service>> bySize = new ArrayList<>();
        int bytes = 0;
        for (int i = 0; i < names.size(); i++) {
            Service service = services.get(names.get(i));
            if (service == null || service.selection != selections.get(i)) {
                service = encode(selections.get(i));
                services.put(names.get(i), service);
            }
            bySize.add(Map.entry(names.get(i), service));
        }
        // Add the smallest services first. If the response is full, the largest ones are omitted,
        // so one growing service cannot displace the others.
        bySize.sort(Comparator.comparingDouble(it -> partOfLink(it.getValue())));
        for (Map.Entry<String, Service> named : bySize) {
            Service service = named.getValue();
            if (entries.size() + service.entries.size() > InstanceBatches.MAX_INSTANCES
                    || bytes + service.bytes > InstanceBatches.MAX_BYTES) {
                tooLarge.add(named.getKey());
            } else {
                entries.addAll(service.entries);
                bytes += service.bytes;
            }
        }
        return new Cached(catalog, selections, InstanceBatches.of(entries), tooLarge);
    }

    private static double partOfLink(Service service) {
        return Math.max(
                (double) service.entries.size() / InstanceBatches.MAX_INSTANCES,
                (double) service.bytes / InstanceBatches.MAX_BYTES);
    }

    private Service encode(Selection selection) {
        InstanceStatus status = selection.isLastResort() ? InstanceStatus.DRAINING : InstanceStatus.UP;
        // The other site would not check the port of a silent instance, and might prefer it to one that answers.
        List<CatalogEntry> answering = selection.entries().stream()
                .filter(it -> it.state() != InstanceState.UNREACHABLE)
                .toList();
        List<InstanceBatches.Entry> entries = instances(answering)
                .sorted(Comparator.comparing(Instance::id))
                .map(it -> new InstanceBatches.Entry(withWeight(it).withStatus(status)))
                .toList();
        return new Service(
                selection,
                entries,
                entries.stream().mapToInt(InstanceBatches.Entry::size).sum());
    }

    /**
     * Attaches this site's weight, which scales the failover traffic that it receives, to an
     * exported instance. Other sites then know the weight for as long as they know the instance.
     */
    private Instance withWeight(Instance instance) {
        int behind = instance.remote().map(Instance.Remote::instancesBehind).orElse(0);
        return weight == SiteLink.FULL_WEIGHT
                ? instance
                : instance.withRemote(new Instance.Remote(home, false, false, behind, weight));
    }

    private Stream<Instance> instances(List<CatalogEntry> entries) {
        if (ingress != null && !entries.isEmpty()) {
            return Stream.of(ingress.of(home, entries));
        }
        return entries.stream()
                .map(CatalogEntry::instance)
                .map(it -> it.withMetadata(SharedMetadata.of(it.metadata())));
    }
}
