package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.HistoryEntry;
import io.gossipdiscovery.diagnostics.HistoryEntry.Kind;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallHistory;
import io.gossipdiscovery.routing.CallHistory.Failures;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.routing.ConnectionFailure;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spring.internal.choice.RunningCalls;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.discovery.EventMember;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Receives the outcome of each load-balanced call, and passes it to the balancer. If a connection
 * failed, tells the {@link Resender}, and ejects the instance once a {@link ConnectionCheck} has
 * confirmed the failure. Runs on the threads that make the calls, and never blocks them.
 */
public final class CallOutcomes implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final Logger log = LoggerFactory.getLogger(CallOutcomes.class);

    /** Minimum time between two probes that read timeouts start. */
    private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GossipNode node;
    private final CallHistory history;
    private final RunningCalls calls;
    private final Resender resender;
    private final ConnectionCheck check;
    private final CallTargets targets;

    /** The instances for which a check is running. */
    private final Set<Target> checked = ConcurrentHashMap.newKeySet();

    private final AtomicLong probedNanos = new AtomicLong(System.nanoTime() - PROBE_INTERVAL_NANOS);

    /** Creates the receiver for one application. */
    public CallOutcomes(
            GossipNode node,
            CallHistory history,
            RunningCalls calls,
            Resender resender,
            CallTargets targets,
            ConnectionCheck check) {
        this.targets = targets;
        this.check = check;
        this.node = node;
        this.history = history;
        this.calls = calls;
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
    public void onStartRequest(
            Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        if (request.getContext() instanceof TimedRequestContext context) {
            context.setRequestStartTime(System.nanoTime());
        }
        // With Spring's retry, Feign also reports a start if there is no instance.
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        if (instance != null) {
            calls.start(request, targetOf(instance));
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {
        Response<ServiceInstance> chosen = outcome.getLoadBalancerResponse();
        ServiceInstance called = chosen == null ? null : chosen.getServer();
        Request<Object> request = outcome.getLoadBalancerRequest();
        if (called != null && !GatewayAttempts.isReported(request)) {
            Throwable exception = outcome.getThrowable();
            if (exception == null) {
                answered(called, request, outcome.getClientResponse());
            } else {
                failed(called, request, exception);
            }
        }
    }

    /** Takes an attempt that has got a response, whatever its status. */
    void answered(ServiceInstance called, Request<Object> request, @Nullable Object response) {
        Outcome outcome = RunningCalls.outcomeOf(response);
        end(called, request, outcome);
        if (outcome != Outcome.TIMEOUT) {
            history.succeeded(targetOf(called), System.nanoTime());
        }
    }

    /** If the instance has not answered in time, its process may be frozen. A probe finds out. */
    private void end(ServiceInstance called, Request<Object> request, Outcome outcome) {
        calls.end(request, targetOf(called), outcome);
        if (outcome != Outcome.TIMEOUT) {
            return;
        }
        long last = probedNanos.get();
        long now = System.nanoTime();
        if (now - last >= PROBE_INTERVAL_NANOS && probedNanos.compareAndSet(last, now)) {
            find(called)
                    .filter(entry -> entry.site().isEmpty())
                    .map(entry -> entry.node().address())
                    .ifPresent(address -> node.running().ifPresent(it -> it.checkNow(address)));
        }
    }

    /** Takes an attempt that has ended with an exception. */
    void failed(ServiceInstance called, Request<Object> request, Throwable exception) {
        end(called, request, ClientExceptions.outcomeOf(exception, called));
        ConnectionFailure failure = ClientExceptions.failureOf(exception, called).orElse(null);
        if (failure == null || failure == ConnectionFailure.TLS && !usesTls(called, request)) {
            return;
        }
        boolean hasSpringRetry = request.getContext() instanceof RetryableRequestContext;
        if (failure != ConnectionFailure.BROKEN && !hasSpringRetry) {
            resender.addFailedConnection(exception, () -> avoidInSecondAttempt(called));
        }
        CatalogEntry entry = find(called).orElse(null);
        if (entry == null) {
            return; // the instance is deregistered, or comes from another registry
        }
        if (failure != ConnectionFailure.REFUSED && hasAnswered(called, request)) {
            return;
        }
        if (isEjected(entry)) {
            eject(called, entry, failure, exception);
        } else {
            ejectIfConfirmed(called, entry, failure, exception);
        }
    }

    /**
     * Keeps the load balancer away from an instance that has failed, until the result is closed. If
     * ejection is on, the check and the ejection do that. But they do not keep it away from the
     * other instances of a remote site.
     */
    Subscription avoidInSecondAttempt(ServiceInstance failed) {
        return history.ejectionTime().isZero() || ServiceInstances.isRemote(failed)
                ? history.avoid(targetOf(failed), System.nanoTime())
                : () -> {};
    }

    /**
     * If the route lacks its ejected instances, finds out in the background which connect again.
     */
    void checkEjected(Route route, long nowNanos) {
        for (CatalogEntry entry : history.startChecks(route, nowNanos)) {
            Target target = Target.of(entry.instance());
            Failures failures = history.failures(entry, nowNanos).orElse(null);
            if (failures != null && checked.add(target)) {
                check.start(target, failures.last())
                        .thenAccept(
                                failure -> {
                                    if (failure.isEmpty()) {
                                        history.connected(target);
                                    }
                                })
                        .whenComplete((done, e) -> checked.remove(target));
            }
        }
    }

    Target targetOf(ServiceInstance chosen) {
        return targets.targetOf(chosen);
    }

    private boolean isEjected(CatalogEntry entry) {
        return history.failures(entry, System.nanoTime())
                .filter(it -> !it.ejectedFor().isZero())
                .isPresent();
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
                && history.hasAnsweredSince(targetOf(called), context.getRequestStartTime());
    }

    private void ejectIfConfirmed(
            ServiceInstance called,
            CatalogEntry entry,
            ConnectionFailure seen,
            Throwable exception) {
        Target target = targetOf(called);
        // Avoid it first. A thread that finds a running check relies on that for its next call.
        Subscription avoided =
                history.ejectionTime().isZero()
                        ? () -> {}
                        : history.avoid(target, System.nanoTime());
        if (!checked.add(target)) {
            avoided.close();
            return;
        }
        check.start(target, seen)
                .thenAccept(
                        confirmed ->
                                confirmed.ifPresent(
                                        failure -> eject(called, entry, failure, exception)))
                .whenComplete(
                        (done, e) -> {
                            checked.remove(target);
                            avoided.close();
                        });
    }

    private void eject(
            ServiceInstance called,
            CatalogEntry entry,
            ConnectionFailure failure,
            Throwable exception) {
        Duration time = history.failed(entry, failure, System.nanoTime());
        if (time.isZero()) {
            return; // already ejected, or ejection is disabled
        }
        if (history.failures(entry, System.nanoTime()).filter(it -> it.ejections() > 1).isEmpty()) {
            node.running().ifPresent(running -> addEvent(running, entry, failure));
        }
        String instance = entry.instance().qualifiedService() + "/" + entry.instance().id();
        URI uri = targets.unwrap(called).getUri();
        log.atInfo()
                .addKeyValue("instance", instance)
                .addKeyValue("uri", uri)
                .addKeyValue(entry.site().isEmpty() ? "member" : "site", EventMember.where(entry))
                .addKeyValue("failure", exception.toString())
                .log(
                        "Ejected {} at {} for {} s, because a call failed: {}",
                        instance,
                        uri,
                        time.toSeconds(),
                        exception.toString());
        // The node of an import is a link node, which has no part in the call.
        if (failure != ConnectionFailure.BROKEN && entry.site().isEmpty()) {
            node.running().ifPresent(running -> tell(running, entry, failure));
        }
    }

    private static void addEvent(
            GossipDiscovery node, CatalogEntry entry, ConnectionFailure failure) {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        EventMember.of(node, entry).stream()
                .map(member -> new HistoryEntry(now, Kind.EJECTED, member))
                .forEach(
                        event -> node.diagnostics().addToHistory(event.withDetail(failure.name())));
    }

    private Optional<CatalogEntry> find(ServiceInstance called) {
        Target target = targetOf(called);
        Catalog catalog = node.catalog();
        return Stream.of(
                        catalog.all(target.service()),
                        catalog.lost(target.service()),
                        catalog.imports(target.service()))
                .flatMap(List::stream)
                .filter(entry -> Target.of(entry.instance()).equals(target))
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
            running.diagnostics().reportUnreachable(entry.node(), entry.instance());
        }
    }
}
