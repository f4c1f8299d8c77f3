package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.access.Tenant;
import io.gossipdiscovery.bridge.internal.access.TokenChange;
import io.gossipdiscovery.bridge.internal.consul.ConsulTags;
import io.gossipdiscovery.bridge.internal.http.AccessCheck;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.http.Request;
import io.gossipdiscovery.bridge.internal.http.RequestHandler;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.readiness.ReadinessTracker;
import io.gossipdiscovery.bridge.internal.registry.ClusterRegistrations;
import io.gossipdiscovery.bridge.internal.registry.DoubleRegistrationWarnings;
import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.bridge.internal.registry.InstanceQuota;
import io.gossipdiscovery.bridge.internal.registry.Registry;
import io.gossipdiscovery.bridge.internal.runtime.BackgroundResolver;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The routes of Eureka's API, below {@code /eureka} and {@code /eureka/v2}. */
public final class EurekaApi implements RequestHandler {
    private static final long TICK_MILLIS = 500;
    private static final String FULL =
            "It refuses further Eureka clients of %s. Move some of them to the starter, or register less metadata.";
    private static final String PRESERVING =
            "The heartbeats of many clients reach no bridge. Check their network, or cancel the registrations of those that have stopped.";
    private static final Response OK = Response.empty(200);

    private static final Logger log = BackgroundLog.getLogger(EurekaApi.class);

    private final RefusalLog refusals = new RefusalLog();
    private final BridgeContext context;
    private final RunningNode node;
    private final ReadinessTracker readiness;
    private final BackgroundResolver resolver;
    private final Registry registry;
    private final EurekaResponseCache responses;
    private final DoubleRegistrationWarnings doubleRegistrations;

    public EurekaApi(BridgeContext context, ReadinessTracker readiness) {
        this.context = context;
        this.readiness = readiness;
        node = context.node();
        resolver = BackgroundResolver.forInstances(node);
        registry =
                new Registry(
                        ClusterNode.of(node),
                        context.counters(),
                        new ServicePatterns(context.config().noProbe()),
                        System.nanoTime());
        responses = new EurekaResponseCache(node, resolver);
        doubleRegistrations = new DoubleRegistrationWarnings(node);
    }

    /**
     * Starts the timers, catalog watchers and background threads. Closing the returned subscription
     * stops the watchers and threads; the timers stop with the event loop.
     *
     * @param access the bridge's access rules. They are used to warn if a service that is copied
     *     from a Eureka server would not be allowed to register at this bridge
     */
    public Subscription start(AccessCheck access) {
        List<Subscription> parts = new ArrayList<>();
        parts.add(resolver::close);
        parts.add(node.watch(node::catalog, any -> registry.catalogChanged(), context.loop()));
        parts.add(node.watch(node::catalog, responses::remember, context.loop()));
        parts.add(readiness.compareWithOtherBridges());
        if (!context.config().copyFrom().isEmpty()) {
            parts.add(
                    new EurekaServerCopier(
                                    context,
                                    registry,
                                    readiness,
                                    doubleRegistrations,
                                    access::mayAnyoneRegister)
                            .start());
        }
        context.loop()
                .scheduleWithFixedDelay(
                        ThreadFailureGuard.task(this::tick),
                        TICK_MILLIS,
                        TICK_MILLIS,
                        TimeUnit.MILLISECONDS);
        return () -> parts.forEach(Subscription::close);
    }

    private void tick() {
        registry.tick(System.nanoTime());
        node.externalInstances()
                .announce(
                        ProblemKind.BRIDGE_SELF_PRESERVATION,
                        Optional.of(PRESERVING).filter(any -> registry.isPreserving()));
        node.externalInstances()
                .announce(ProblemKind.BRIDGE_FULL, registry.fullTenant().map(FULL::formatted));
        responses.refresh();
    }

    /**
     * Removes the registrations that the token file no longer permits. Must be called on the event
     * loop.
     */
    public void revoke(TokenChange change) {
        int count =
                registry.revoke(
                        (it, credential) ->
                                change.revokes(
                                        InstanceQuota.tenantOf(it),
                                        credential,
                                        tenant -> mayHave(tenant, it)));
        if (count > 0) {
            log.info(
                    "The bridge has removed {} instances that the token file no longer permits",
                    count);
        }
    }

    private static boolean mayHave(Tenant tenant, Instance instance) {
        return tenant.mayRegister().matches(instance.service())
                && (tenant.maySetTags() || ConsulTags.of(instance).isEmpty());
    }

    @Override
    public void refused(Request request, HttpStatusException refusal) {
        List<String> path = request.path();
        if (request.method().equals("POST")
                && path.size() > 2
                && path.get(path.size() - 2).equals("apps")) {
            context.counters().add(Count.EUREKA_REFUSED);
            refusals.refused(
                    request.tenant().name(),
                    NameSanitizer.service(path.get(path.size() - 1)),
                    refusal,
                    System.nanoTime());
        }
    }

    @Override
    public CompletableFuture<Response> handle(Request request) {
        List<String> path = request.path();
        if (path.size() < 2 || !path.get(0).equals("eureka")) {
            throw unknownPath();
        }
        path = path.subList(path.get(1).equals("v2") ? 2 : 1, path.size());
        if (request.method().equals("GET")) {
            return CompletableFuture.completedFuture(read(request, path));
        }
        if (node.diagnostics().joinStatus().isJoining()) {
            throw new HttpStatusException(
                    503, "This bridge is joining its cluster. That takes up to 5 s.");
        }
        try {
            return CompletableFuture.completedFuture(write(request, path));
        } catch (HttpStatusException refusal) {
            refused(request, refusal);
            throw refusal;
        }
    }

    private static HttpStatusException unknownPath() {
        return new HttpStatusException(
                404, "This bridge serves apps, instances, vips and svips below /eureka/.");
    }

    private Response read(Request request, List<String> path) {
        if (request.header("User-Agent").equals(EurekaServerClient.USER_AGENT)) {
            // The request comes from another bridge that is set up to copy registrations from this
            // one. Return nothing, because two bridges that copied from each other would keep
            // renewing the leases of stopped clients.
            return Response.empty(204);
        }
        readiness.checkReady();
        EurekaResponseWriter format = EurekaResponseWriter.of(request);
        String name = path.size() > 1 ? path.get(1) : "";
        String service = NameSanitizer.service(name);
        return switch (path.isEmpty() ? "" : path.get(0) + "/" + (path.size() - 1)) {
            case "apps/0" -> responses.all(format);
            case "apps/1" ->
                    name.equals("delta")
                            ? responses.delta(format)
                            : responses.application(service, format);
            case "apps/2" -> {
                Instance.Key key = NameSanitizer.key(name, path.get(2));
                EurekaRegistration listed = responses.instance(service, key.id());
                yield instance(listed != null ? listed : registry.findUnlisted(key), format);
            }
            case "instances/1" ->
                    instance(responses.instance(null, NameSanitizer.id(name)), format);
            case "vips/1" -> responses.vip(EurekaField.VIP, name, format);
            case "svips/1" -> responses.vip(EurekaField.SECURE_VIP, name, format);
            default -> throw unknownPath();
        };
    }

    private static Response instance(
            @Nullable EurekaRegistration found, EurekaResponseWriter format) {
        return found == null
                ? notFound()
                : new EurekaResponseWriter(format.isJson(), false).instance(found);
    }

    /**
     * Returns a 404 response without a body, because Spring's client would try to parse a body as
     * an instance.
     */
    private static Response notFound() {
        return Response.empty(404);
    }

    private Response write(Request request, List<String> path) {
        if (path.size() < 2 || path.size() > 4 || !path.get(0).equals("apps")) {
            throw unknownPath();
        }
        String service = NameSanitizer.service(path.get(1));
        if (!request.tenant().mayRegister().matches(service)) {
            throw new HttpStatusException(
                    403, "This token may not register or change this application.");
        }

        if (SiteNameValidator.hasSite(node.catalog(), service)) {
            throw new HttpStatusException(
                    403,
                    "This name ends in the name of a site. Use the plain name, at a bridge of that site.");
        }
        String target = path.size() == 4 ? "id/" + path.get(3) : path.size() == 3 ? "id" : "app";
        Instance.Key key = NameSanitizer.key(service, path.size() > 2 ? path.get(2) : "");
        try {
            return switch (request.method() + " " + target) {
                case "POST app" -> register(request, service);
                case "PUT id" -> renew(request, key);
                case "DELETE id" -> cancel(key);
                case "PUT id/status", "DELETE id/status" -> changeStatus(request, key);
                case "PUT id/metadata" -> changeMetadata(request, key);
                default -> throw new HttpStatusException(405, "Eureka's API has no such request.");
            };
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(
                    400, "The bridge cannot list this: " + e.getMessage() + ".");
        }
    }

    private static EurekaRegistration readRegistration(Request request) {
        String type = request.header("Content-Type").toLowerCase(Locale.ROOT);
        if (!type.contains("json") && !type.contains("xml")) {
            throw new HttpStatusException(
                    415, "Set the Content-Type to application/json or application/xml.");
        }
        EurekaRegistration sent =
                type.contains("json")
                        ? RegistrationReader.read(request.body())
                        : RegistrationReader.readXml(request.body());
        return RegistrationReader.withMetadata(sent, Map.of(), request.tenant().maySetTags())
                .with(EurekaField.OWNER, request.tenant().name());
    }

    private Response register(Request request, String service) {
        EurekaRegistration registration = readRegistration(request);
        if (!registration.instance().service().equals(service)) {
            throw new HttpStatusException(
                    400, "The URL names another application than 'app' in the body.");
        }
        if (!registration.vips().stream().allMatch(request.tenant().mayRegister()::matches)) {
            throw new HttpStatusException(403, "This token may not register this VIP address.");
        }
        SiteNameValidator.check(node.catalog(), registration);
        registry.register(registration, request.tenant().credential());
        doubleRegistrations.check(registration);
        return Response.empty(204);
    }

    private Response renew(Request request, Instance.Key key) {
        String dirty = request.parameter("lastDirtyTimestamp");
        if (dirty != null && !dirty.matches("\\d{0,18}")) {
            throw new HttpStatusException(400, "lastDirtyTimestamp must be a whole number.");
        }
        EurekaRegistration renewed =
                registry.renew(
                        key,
                        dirty == null ? 0 : Long.parseLong("0" + dirty),
                        request.tenant().credential());
        if (renewed == null) {
            return notFound();
        }
        String tenant = request.tenant().name();
        if (Tenant.isToken(tenant) && !tenant.equals(renewed.get(EurekaField.OWNER))) {
            // The client now uses a different token. Record the new owner, so that revoking the old
            // token does not remove the registration.
            registry.change(renewed.with(EurekaField.OWNER, tenant));
        }
        return OK;
    }

    private Response cancel(Instance.Key key) {
        Response response = registry.find(key) == null ? notRegistered(key) : OK;
        registry.cancel(key);
        return response;
    }

    /**
     * Sets or removes a status override. After a removal the status defaults to UNKNOWN, which
     * makes the client register again.
     */
    private Response changeStatus(Request request, Instance.Key key) {
        boolean isSet = request.method().equals("PUT");
        String value = request.parameter("value");
        InstanceStatus status = EurekaRegistration.status(String.valueOf(value));
        if (!status.name().equals(value) && (isSet || value != null)) {
            throw new HttpStatusException(
                    400, "value must be UP, DOWN, STARTING, OUT_OF_SERVICE or UNKNOWN.");
        }
        EurekaRegistration known = registry.find(key);
        if (known == null) {
            return notRegistered(key);
        }
        // If the instance also runs a gossip node, it publishes its status through gossip. In that
        // case, only the instance's own Eureka client may change the status here, because the
        // instance then updates its gossip status too. That client is recognized by the
        // lastDirtyTimestamp parameter, which other callers do not send.
        if (registry.isMember(key) && request.parameter("lastDirtyTimestamp") == null) {
            throw belongsToMember();
        }
        // As in Eureka, setting the status that an instance already has creates no override.
        boolean changes =
                isSet
                        ? status != known.instance().status()
                        : known.override() != InstanceStatus.UNKNOWN;
        registry.change(
                changes
                        ? known.withStatus(status, isSet ? status : InstanceStatus.UNKNOWN)
                        : known);
        return OK;
    }

    private Response changeMetadata(Request request, Instance.Key key) {
        EurekaRegistration known = registry.find(key);
        if (known == null) {
            return notRegistered(key);
        }
        if (registry.isMember(key)) {
            throw belongsToMember();
        }
        Map<String, String> more = new HashMap<>();
        request.query().forEach((name, values) -> more.put(name, values.get(0)));
        // Never store the token as metadata, where every client could read it.
        more.remove("token");
        EurekaRegistration changed =
                RegistrationReader.withMetadata(known, more, request.tenant().maySetTags());
        registry.requireRoom(changed);
        registry.change(SiteNameValidator.check(node.catalog(), changed));
        return OK;
    }

    private Response notRegistered(Instance.Key key) {
        if (ClusterRegistrations.hasOtherInstance(node.catalog(), key)) {
            throw belongsToMember();
        }
        return notFound();
    }

    private static HttpStatusException belongsToMember() {
        return new HttpStatusException(
                403, "This instance belongs to a member of the cluster. Change it there.");
    }
}
