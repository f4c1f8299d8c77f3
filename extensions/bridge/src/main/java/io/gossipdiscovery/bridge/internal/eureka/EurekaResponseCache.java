package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.eureka.EurekaResponseWriter.Action;
import io.gossipdiscovery.bridge.internal.eureka.RecentChanges.Listed;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.bridge.internal.registry.InstanceQuota;
import io.gossipdiscovery.bridge.internal.runtime.DnsCache;
import io.gossipdiscovery.bridge.internal.runtime.RemoteInstances;
import io.gossipdiscovery.bridge.internal.runtime.ServiceAliases;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.internal.catalog.RecentLookups;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Answers Eureka's read requests, and caches the responses until the catalog changes. */
final class EurekaResponseCache {
    /**
     * Maximum total size in bytes of the cached responses. Above the limit, the cache is cleared.
     */
    private static final int MAX_KEPT_BYTES = 8 << 20;

    /**
     * Limits how often responses are rebuilt while the catalog keeps changing. The cache is kept
     * for this multiple of the time that it took to fill, for example for 100 ms after 20 ms of
     * work. That leaves the event loop time to handle heartbeats.
     */
    private static final int REST_FACTOR = 5;

    private static final long MAX_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Key(String kind, String name, EurekaResponseWriter format) {}

    private final GossipDiscovery node;
    private final DnsCache names;
    private final Router router = Router.create().inBackground();
    private final Map<Key, Response> kept = new HashMap<>();
    private final Map<EurekaField, ServiceAliases> vips =
            Map.of(
                    EurekaField.VIP,
                    vipsIn(EurekaField.VIP),
                    EurekaField.SECURE_VIP,
                    vipsIn(EurekaField.SECURE_VIP));
    private final RecentChanges changes = new RecentChanges();
    private @Nullable Catalog compared;
    private Catalog catalog;
    private long namesVersion;
    private long keptBytes;
    private long sinceNanos;
    private long workNanos;

    /**
     * A version number of the cached list. It starts at a random value, so that it differs between
     * bridges.
     */
    private long edition = ThreadLocalRandom.current().nextLong();

    EurekaResponseCache(GossipDiscovery node, DnsCache.Resolver resolver) {
        this.node = node;
        names = new DnsCache(resolver, Duration.ofMinutes(1));
        catalog = node.catalog();
    }

    private static ServiceAliases vipsIn(EurekaField field) {
        return new ServiceAliases(it -> EurekaRegistration.unpack(it).vips(field));
    }

    /**
     * Records the VIP addresses of the local instances, so that instances from other sites can be
     * listed under the same addresses. Must be called after each change of the catalog.
     */
    void remember(Catalog latest) {
        vips.values().forEach(it -> it.update(latest));
    }

    Response all(EurekaResponseWriter format) {
        return keep(
                new Key("apps", "", format), () -> select(format, catalog.services(), any -> true));
    }

    /**
     * Answers a request to Eureka's {@code /apps/delta} with the recently changed instances.
     *
     * <p>A client checks its updated list against a hash in the response, and fetches the full list
     * on a mismatch. Eureka's hash only counts the instances in each status, so it would not reveal
     * that one instance has replaced another. The bridge therefore sends a hash that never matches.
     * That hash still varies with the contents, because the Python client skips a delta whose hash
     * it has seen before.
     */
    Response delta(EurekaResponseWriter format) {
        refresh();
        List<RecentChanges.Change> recent = changes.list(System.nanoTime());
        // The size of the list is sufficient as a cache key. The cache is cleared whenever the
        // catalog changes, and in between, the list only shrinks as old entries expire.
        return keptAnswer(
                new Key("delta", String.valueOf(recent.size()), format),
                () -> delta(recent, format));
    }

    private Response delta(List<RecentChanges.Change> recent, EurekaResponseWriter format) {
        Map<String, List<EurekaRegistration>> applications =
                new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<EurekaRegistration, Action> actions = new IdentityHashMap<>();
        for (RecentChanges.Change change : recent) {
            EurekaRegistration it = describe(change.listed());
            applications
                    .computeIfAbsent(change.listed().service(), any -> new ArrayList<>())
                    .add(it);
            actions.put(it, change.action());
        }
        return format.applications(
                applications.values(),
                "FULL_" + Long.toHexString(edition) + "_",
                it -> actions.getOrDefault(it, Action.ADDED));
    }

    Response vip(EurekaField field, String vip, EurekaResponseWriter format) {
        Predicate<EurekaRegistration> hasVip =
                it -> Arrays.stream(it.get(field).split(",")).anyMatch(vip::equalsIgnoreCase);
        return keep(
                new Key(field.name(), vip, format),
                () ->
                        select(
                                format,
                                SiteNameValidator.hasSite(catalog, vip)
                                        ? List.of(vip)
                                        : catalog.services(),
                                hasVip));
    }

    Response application(String service, EurekaResponseWriter format) {
        return keep(
                new Key("app", service, format),
                () -> {
                    List<EurekaRegistration> instances = instances(catalog, service, any -> true);
                    if (instances.isEmpty()) {
                        throw new HttpStatusException(404, "This application has no instances.");
                    }
                    return format.application(instances);
                });
    }

    /**
     * Returns the instance with the given id, or null if there is none. If {@code service} is null,
     * all services are searched.
     */
    @Nullable EurekaRegistration instance(@Nullable String service, String id) {
        Catalog latest = node.catalog();
        for (String name : service == null ? latest.services() : List.of(service)) {
            List<EurekaRegistration> found =
                    instances(latest, name, it -> ClientView.of(name, it).id().equals(id));
            if (!found.isEmpty()) {
                return found.get(0);
            }
        }
        return null;
    }

    /**
     * Brings the cache up to date with the latest catalog, and records which instances have
     * changed. Call it regularly even if there are no requests. A client may switch over from
     * another bridge at any time and ask for the recent changes (Eureka's delta).
     */
    void refresh() {
        long start = System.nanoTime();
        boolean isOld = catalog != node.catalog() || namesVersion != names.version();
        boolean isRested = start - sinceNanos >= Math.min(MAX_REST_NANOS, REST_FACTOR * workNanos);
        if (isOld && (workNanos == 0 || isRested) || keptBytes > MAX_KEPT_BYTES) {
            catalog = node.catalog();
            namesVersion = names.version();
            edition++;
            kept.clear();
            keptBytes = 0;
            workNanos = 0;
        }
        if (compared != catalog) {
            compared = catalog;
            changes.update(
                    catalog.services().stream()
                            .flatMap(it -> listed(catalog, it).stream())
                            .toList(),
                    start);
        }
    }

    private Response keep(Key key, Supplier<Response> write) {
        refresh();
        return keptAnswer(key, write);
    }

    private Response keptAnswer(Key key, Supplier<Response> write) {
        RecentLookups.record(catalog, key.kind.equals("app") ? key.name : RecentLookups.ALL);
        long start = System.nanoTime();
        Response response = kept.get(key);
        if (response == null) {
            response = write.get();
            kept.put(key, response);
            keptBytes += response.body().length + 2L * key.name.length() + 500;
            sinceNanos = workNanos == 0 ? start : sinceNanos;
            workNanos += System.nanoTime() - start;
        }
        return response;
    }

    private Response select(
            EurekaResponseWriter format,
            List<String> services,
            Predicate<EurekaRegistration> filter) {
        List<List<EurekaRegistration>> applications = new ArrayList<>();
        Map<String, Integer> statuses = new TreeMap<>();
        for (String service : services) {
            List<EurekaRegistration> instances =
                    instances(catalog, service, any -> true).stream().filter(filter).toList();
            if (!instances.isEmpty()) {
                applications.add(instances);
            }
            instances.forEach(it -> statuses.merge(it.instance().status().name(), 1, Integer::sum));
        }
        StringBuilder hash = new StringBuilder();
        statuses.forEach((status, count) -> hash.append(status + "_" + count + "_"));
        return format.applications(applications, hash.toString());
    }

    private List<EurekaRegistration> instances(
            Catalog from, String service, Predicate<Instance> filter) {
        return listed(from, service).stream()
                .filter(it -> filter.test(it.entry().instance()))
                .map(this::describe)
                .toList();
    }

    /**
     * Returns the instances of a service, each with the status that Eureka clients should see.
     *
     * <p>In general, an instance is shown as UP only if routing would send calls to it. There are
     * two exceptions, which a Eureka server would also show as UP: a Eureka client that has no
     * port, and an application that has stopped gossiping but still accepts connections.
     */
    private List<Listed> listed(Catalog from, String service) {
        remember(from);
        Selection selection = router.select(from, service.toLowerCase(Locale.ROOT));
        List<Listed> all = new ArrayList<>();
        selection.entries().forEach(it -> all.add(new Listed(service, it, InstanceStatus.UP)));
        selection
                .leftOut()
                .forEach(
                        (entry, reason) -> {
                            if (entry.isUp() && staysUp(entry, reason)) {
                                all.add(new Listed(service, entry, InstanceStatus.UP));
                            } else if (reason != InstanceState.DEAD
                                    && reason != InstanceState.UNREACHABLE) {
                                all.add(
                                        new Listed(
                                                service, entry, notUp(entry.instance().status())));
                            }
                        });
        return all;
    }

    /**
     * Returns whether Eureka's clients may call an instance that is not in the selection. The
     * client of a lost bridge is unconfirmed only until this one has taken it over, but callers
     * would keep it as DOWN until their next fetch.
     */
    private static boolean staysUp(CatalogEntry entry, InstanceState reason) {
        if (reason == InstanceState.UNCONFIRMED) {
            return EurekaRegistration.isMarked(entry);
        }
        return entry.isExternal() ? reason == InstanceState.NO_PORT : entry.isAnswering();
    }

    private static InstanceStatus notUp(InstanceStatus status) {
        return switch (status) {
            case UP -> InstanceStatus.DOWN;
            case DRAINING -> InstanceStatus.OUT_OF_SERVICE;
            default -> status;
        };
    }

    /** Gives an instance the name that the client has asked for, such as {@code orders--east}. */
    private EurekaRegistration named(String service, CatalogEntry entry, EurekaRegistration it) {
        if (!service.equalsIgnoreCase(it.instance().service())) {
            try {
                return new EurekaRegistration(it.instance().withService(service), it.fields())
                        .with(EurekaField.ORIGINAL_APP, "")
                        .with(EurekaField.VIP, service)
                        .with(EurekaField.SECURE_VIP, service);
            } catch (IllegalArgumentException e) {
                throw new HttpStatusException(404, "This name is too long.");
            }
        }
        if (entry.site().isEmpty()) {
            return it;
        }
        // Eureka clients look up instances by a logical name, the VIP address. The VIP addresses
        // that another site has chosen could attract calls meant for local instances. Replace them
        // with those of the service's local instances, or with the service name if there are none.
        EurekaRegistration remote = it;
        for (Map.Entry<EurekaField, ServiceAliases> field : vips.entrySet()) {
            List<String> inherited = field.getValue().of(service, entry);
            remote =
                    remote.with(
                            field.getKey(),
                            inherited.isEmpty()
                                    ? it.instance().service()
                                    : String.join(",", inherited));
        }
        return remote;
    }

    private EurekaRegistration describe(Listed listed) {
        String service = listed.service();
        CatalogEntry entry = listed.entry();
        EurekaRegistration it =
                named(
                        service,
                        entry,
                        EurekaRegistration.unpack(
                                        RemoteInstances.shown(service, entry.instance())
                                                .withStatus(listed.status()))
                                .withAllowedAddresses(node.self().address()));
        if (EurekaRegistration.isMarked(entry)) {
            return it;
        }
        // Resolve the host to an IP address, because some clients drop an instance whose ipAddr is
        // a host name.
        Instance instance = entry.instance();
        List<InetAddress> known =
                names.get(
                        instance.host(), () -> InstanceQuota.tenantOf(instance), System.nanoTime());
        return known.isEmpty()
                ? it
                : it.with(EurekaField.IP, NetUtil.toAddressString(known.get(0)));
    }
}
