package io.gossipdiscovery.bridge.internal.consul;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.CatalogCompleteness;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.RecentLookups;
import io.gossipdiscovery.model.Subscription;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements the endpoints of Consul's API that read services.
 *
 * <p>A blocking query waits only if the index that it sends equals the current index. A client that
 * switches over from another bridge, or from Consul, therefore gets an immediate answer.
 */
public final class ConsulApi implements RequestHandler {
    private static final Set<String> STATES = Set.of("any", "passing", "warning", "critical");

    /**
     * The path segments that can follow {@code /v1} in Consul's API, including those that the
     * bridge does not support.
     */
    private static final Set<String> CONSULS = Set.of(
            "acl",
            "agent",
            "catalog",
            "config",
            "connect",
            "coordinate",
            "discovery-chain",
            "event",
            "health",
            "internal",
            "kv",
            "namespace",
            "namespaces",
            "operator",
            "partition",
            "partitions",
            "peering",
            "peerings",
            "query",
            "session",
            "snapshot",
            "status",
            "txn");

    private final BridgeContext context;
    private final BooleanSupplier isReady;
    private final CatalogCompleteness completeness;
    private final ConsulJson json;
    private final SnapshotCache snapshots = new SnapshotCache(
            System.currentTimeMillis(), ThreadLocalRandom.current().nextInt());

    /**
     * The blocking queries (Consul's long polls) that are waiting for a change, keyed by the name
     * of the snapshot that they watch in {@link SnapshotCache}. The map needs no size limit,
     * because each query occupies one of a limited number of connections.
     */
    private final Map<String, Set<CompletableFuture<Boolean>>> waiting = new HashMap<>();

    /**
     * Describes how one read endpoint of Consul's API is answered.
     *
     * @param snapshot the name of the service to read, or {@link SnapshotCache#ALL}
     * @param parameters the query parameters that are specific to this endpoint
     * @param canWait whether the endpoint supports blocking queries
     * @param body renders the matching instances as JSON
     */
    private record Read(
            String snapshot, Set<String> parameters, boolean canWait, Function<Stream<ConsulEntry>, String> body) {}

    public ConsulApi(BridgeContext context, BooleanSupplier isReady) {
        this.context = context;
        this.isReady = isReady;
        completeness = new CatalogCompleteness(context.node());
        json = new ConsulJson(context.config().datacenter());
    }

    /**
     * Starts watching the catalog, so that a blocking query is answered as soon as its service
     * changes.
     */
    public Subscription watch() {
        return context.node().watch(context.node()::catalog, any -> update(), context.loop());
    }

    private void update() {
        Catalog catalog = context.node().catalog();
        for (String name : snapshots.update(catalog, System.currentTimeMillis())) {
            List.copyOf(waiting.getOrDefault(name, Set.of())).forEach(it -> it.complete(true));
        }
    }

    @Override
    public CompletableFuture<Response> handle(Request request) {
        List<String> path = request.path();
        if (path.size() < 2 || !path.get(0).equals("v1") || !CONSULS.contains(path.get(1))) {
            throw new HttpStatusException(404, "This port serves Consul's API below /v1, and /prometheus.");
        }
        if (!request.method().equals("GET") || path.size() < 3 || path.size() > 4) {
            throw notSupported(request);
        }
        update();
        Read read = path.size() == 3 ? read(request) : read(request, path.get(3).toLowerCase(Locale.ROOT));
        ConsulQuery query = ConsulQuery.of(request, json.datacenter(), read.parameters);
        requireReady();
        if (!read.canWait || query.index() != snapshots.get(read.snapshot).index) {
            return CompletableFuture.completedFuture(answer(path, read, query));
        }
        CompletableFuture<Boolean> change = change(read.snapshot, query);
        CompletableFuture<Response> response =
                change.thenApplyAsync(any -> answer(path, read, query), request.executor());
        response.whenComplete((any, error) -> change.cancel(false));
        return response;
    }

    /**
     * Returns the future on which a blocking query waits. It completes with true when the queried
     * data changes, or with false when the query's wait time has elapsed.
     *
     * @param snapshot the name of the queried data in the {@link SnapshotCache}
     */
    private CompletableFuture<Boolean> change(String snapshot, ConsulQuery query) {
        CompletableFuture<Boolean> change = new CompletableFuture<>();
        Set<CompletableFuture<Boolean>> all = waiting.computeIfAbsent(snapshot, any -> new LinkedHashSet<>());
        all.add(change);
        Future<?> timer = context.loop()
                .schedule(() -> change.complete(false), query.maxWait().toNanos(), TimeUnit.NANOSECONDS);
        change.whenComplete((any, error) -> {
            timer.cancel(false);
            all.remove(change);
            if (all.isEmpty()) {
                waiting.remove(snapshot);
            }
        });
        return change;
    }

    private Response answer(List<String> path, Read read, ConsulQuery query) {
        requireReady();
        RecentLookups.record(context.node().catalog(), read.snapshot);
        IndexedSnapshot snapshot = snapshots.get(read.snapshot);
        if (!completeness.isComplete() && read.canWait && snapshot.entries.isEmpty()) {
            throw new HttpStatusException(503, "This bridge has not found its cluster yet. See its log.");
        }
        Function<List<ConsulEntry>, String> body =
                all -> read.body.apply(all.stream().filter(query::matches));
        if (!read.canWait) {
            return Response.json(body.apply(snapshot.entries));
        }
        List<Object> key = List.of(String.join("/", path).toLowerCase(Locale.ROOT), query.tags(), query.onlyPassing());
        return snapshot.answer(key, body);
    }

    private void requireReady() {
        if (!isReady.getAsBoolean()) {
            throw HttpStatusException.notReady();
        }
    }

    /**
     * Determines how to answer a request to an endpoint with a fixed path, such as {@code
     * catalog/services}, as opposed to {@code catalog/service/NAME}.
     */
    private Read read(Request request) {
        String self = context.node().self().address().toString();
        return switch (route(request)) {
            case "catalog/services" -> ofAll(all -> json.names(all.toList()).toString());
            case "catalog/nodes" -> ofAll(this::nodes);
            case "catalog/datacenters" -> fixed(ConsulJson.texts(List.of(json.datacenter())));
            case "agent/services" ->
                new Read(
                        SnapshotCache.ALL,
                        Set.of(),
                        false,
                        all -> json.byId(all.toList()).toString());
            case "agent/self" -> fixed(json.self(context.node().self().address()));
            case "status/leader" -> fixed(new JsonPrimitive(self));
            case "status/peers" -> fixed(ConsulJson.texts(List.of(self)));
            case "health/service", "health/checks", "health/state", "catalog/service" ->
                throw new HttpStatusException(400, "The name at the end of the path is missing.");
            default -> throw notSupported(request);
        };
    }

    /**
     * Determines how to answer a request whose path ends in a name, such as {@code
     * /v1/health/service/orders}.
     */
    private Read read(Request request, String name) {
        return switch (route(request)) {
            case "health/service" ->
                new Read(name, Set.of("tag", "passing"), true, all -> array(all.map(json::health)));
            case "health/checks" -> new Read(name, Set.of(), true, all -> array(all.map(json::check)));
            case "catalog/service" -> new Read(name, Set.of("tag"), true, all -> array(all.map(json::catalog)));
            case "health/state" -> {
                if (!STATES.contains(name)) {
                    throw new HttpStatusException(400, "The state must be any, passing, warning or critical.");
                }
                yield ofAll(all -> array(all.filter(it -> name.equals("any") || name.equals(it.status()))
                        .map(json::check)));
            }
            default -> throw notSupported(request);
        };
    }

    private static String route(Request request) {
        return request.path().get(1) + "/" + request.path().get(2);
    }

    private static Read ofAll(Function<Stream<ConsulEntry>, String> body) {
        return new Read(SnapshotCache.ALL, Set.of(), true, body);
    }

    private static Read fixed(JsonElement body) {
        return new Read(SnapshotCache.ALL, Set.of(), false, any -> body.toString());
    }

    private String nodes(Stream<ConsulEntry> all) {
        Set<String> names = new HashSet<>();
        return array(all.filter(it -> names.add(it.node())).map(json::node));
    }

    private static String array(Stream<? extends JsonElement> elements) {
        return elements.map(JsonElement::toString).collect(Collectors.joining(",", "[", "]"));
    }

    private static HttpStatusException notSupported(Request request) {
        String area = request.path().get(1);
        boolean isRegistration = !request.method().equals("GET") && area.matches("agent|catalog");
        String reason;
        if (isRegistration) {
            reason =
                    "This bridge does not register by Consul's API: switch the client's registration off, and register the program with `gossip agent --service`.";
        } else if (area.matches("agent|catalog|health|status")) {
            reason = "This bridge does not have this route: read instances with GET /v1/health/service/NAME.";
        } else {
            reason = "This bridge only lists services and has no /v1/"
                    + area
                    + ": switch that feature off in the client, or keep Consul for it.";
        }
        return new HttpStatusException(501, reason);
    }
}
