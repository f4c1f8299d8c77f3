package io.gossipdiscovery.spring.loadbalancer;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ClusterEvent;
import io.gossipdiscovery.model.ClusterEvent.Kind;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.client.loadbalancer.TimedRequestContext;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Receives the outcome of each load-balanced call. If a connection failed, tells the {@link
 * Resender}, and ejects the instance once a {@link ConnectionCheck} has confirmed the failure. Runs
 * on the threads that make the calls, and never blocks them.
 */
public final class CallOutcomes implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final Logger log = LoggerFactory.getLogger(CallOutcomes.class);

    private final GossipNode node;
    private final OutlierEjection ejection;
    private final Resender resender;
    private final ConnectionCheck check;

    /**
     * Creates the receiver for one application.
     *
     * @param bundles the application's certificates, to check those of instances; null if it has
     *     none
     */
    public CallOutcomes(
            GossipNode node,
            OutlierEjection ejection,
            Resender resender,
            @Nullable SslBundles bundles) {
        this.check = new ConnectionCheck(bundles);
        this.node = node;
        this.ejection = ejection;
        this.resender = resender;
    }

    @Override
    @SuppressWarnings("rawtypes")
    public boolean supports(Class requestContext, Class response, Class serverType) {
        return ServiceInstance.class == serverType;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
        if (request.getContext() instanceof TimedRequestContext context) {
            context.setRequestStartTime(System.nanoTime());
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {
        Response<ServiceInstance> chosen = outcome.getLoadBalancerResponse();
        ServiceInstance called = chosen == null ? null : chosen.getServer();
        Request<Object> request = outcome.getLoadBalancerRequest();
        if (called != null && !GatewayAttempts.isReported(request)) {
            report(called, request, outcome.getThrowable());
        }
    }

    /** Takes the outcome of one attempt. Without an exception, the instance has answered. */
    void report(ServiceInstance called, Request<Object> request, @Nullable Throwable exception) {
        if (exception == null) {
            ejection.callFailures().succeeded(called);
            ejection.readmit(called);
            return;
        }
        ConnectionFailure failure = ConnectionFailure.of(exception, called).orElse(null);
        if (failure == null || failure == ConnectionFailure.TLS && !usesTls(called, request)) {
            return;
        }
        boolean hasSpringRetry = request.getContext() instanceof RetryableRequestContext;
        if (failure != ConnectionFailure.BROKEN && !hasSpringRetry) {
            resender.addFailedConnection(exception);
        }
        CatalogEntry entry = find(called).orElse(null);
        if (entry == null) {
            return; // the instance is deregistered, or comes from another registry
        }
        if (failure != ConnectionFailure.REFUSED && hasAnswered(called, request)) {
            return;
        }
        if (ejection.isEjected(entry.instance())) {
            eject(called, entry, failure, exception);
        } else {
            ejectIfConfirmed(called, entry, failure, exception);
        }
    }

    /** If the call was made without TLS, a failure of TLS is about the target of a redirect. */
    private static boolean usesTls(ServiceInstance called, Request<Object> request) {
        RequestData data = GatewayAttempts.dataOf(request);
        if (called.isSecure() || data == null) {
            return called.isSecure();
        }
        URI url = Objects.requireNonNullElse(GatewayAttempts.urlOf(data), data.getUrl());
        return "https".equalsIgnoreCase(url.getScheme());
    }

    /**
     * Returns whether another call to the instance has succeeded since this failed request started.
     * If so, the instance is reachable, and this application may just be overloaded.
     */
    private boolean hasAnswered(ServiceInstance called, Request<Object> request) {
        return request.getContext() instanceof TimedRequestContext context
                && ejection.hasAnsweredSince(called, context.getRequestStartTime());
    }

    private void ejectIfConfirmed(
            ServiceInstance called,
            CatalogEntry entry,
            ConnectionFailure seen,
            Throwable exception) {
        InstanceAddress address = InstanceAddress.of(called);
        if (!ejection.startCheck(address)) {
            return;
        }
        check.start(address, seen)
                .thenAccept(
                        confirmed ->
                                confirmed.ifPresent(
                                        failure -> eject(called, entry, failure, exception)))
                .whenComplete((done, e) -> ejection.endCheck(address));
    }

    private void eject(
            ServiceInstance called,
            CatalogEntry entry,
            ConnectionFailure failure,
            Throwable exception) {
        ejection.callFailures().failed(called, failure);
        Duration time = ejection.eject(called, failure);
        if (time.isZero()) {
            return; // already ejected, or ejection is disabled
        }
        if (ejection.isFirst(time)) {
            node.running().ifPresent(running -> addEvent(running, entry.node(), failure));
        }
        String instance = entry.instance().service() + "/" + entry.instance().id();
        log.atInfo()
                .addKeyValue("instance", instance)
                .addKeyValue("uri", called.getUri())
                .addKeyValue("member", entry.node())
                .addKeyValue("failure", exception.toString())
                .log(
                        "Ejected {} at {} for {} s, because a call failed: {}",
                        instance,
                        called.getUri(),
                        time.toSeconds(),
                        exception.toString());
        if (failure != ConnectionFailure.BROKEN) {
            node.running().ifPresent(running -> tell(running, entry, failure));
        }
    }

    private static void addEvent(GossipDiscovery node, NodeId owner, ConnectionFailure failure) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        node.members().stream()
                .filter(member -> member.id().equals(owner))
                .map(member -> new ClusterEvent(now, Kind.EJECTED, member))
                .forEach(event -> node.addEvent(event.withDetail(failure.name())));
    }

    private Optional<CatalogEntry> find(ServiceInstance called) {
        InstanceAddress address = InstanceAddress.of(called);
        return node.catalog().all(called.getServiceId()).stream()
                .filter(entry -> InstanceAddress.of(entry.instance()).equals(address))
                .findFirst();
    }

    /**
     * Probes the node of an instance that could not be called, because that node may be dead.
     * Unless the connection timed out, also tells the node by UDP, in case it is alive but has
     * registered a wrong address.
     */
    private static void tell(
            GossipDiscovery running, CatalogEntry entry, ConnectionFailure failure) {
        running.checkNow(entry.node().address());
        if (failure != ConnectionFailure.TIMED_OUT) {
            running.reportUnreachable(entry.node(), entry.instance());
        }
    }
}
