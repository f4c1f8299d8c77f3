package io.gossipdiscovery.spring.loadbalancer;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ClusterEvent;
import io.gossipdiscovery.model.ClusterEvent.Kind;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.node.GossipNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.TimedRequestContext;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Receives the outcome of each load-balanced call. If the connection to an instance failed, ejects
 * the instance and tells the {@link Resender} whether the request was sent. Runs on the threads
 * that make the calls.
 */
public final class CallOutcomes implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final Logger log = LoggerFactory.getLogger(CallOutcomes.class);

    private final GossipNode node;
    private final OutlierEjection ejection;
    private final Resender resender;

    public CallOutcomes(GossipNode node, OutlierEjection ejection, Resender resender) {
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
        if (called == null) {
            return;
        }
        Throwable exception = outcome.getThrowable();
        if (exception == null) {
            ejection.callFailures().succeeded(called);
            ejection.readmit(called);
            return;
        }
        ConnectionFailure failure = ConnectionFailure.of(exception, called).orElse(null);
        if (failure == ConnectionFailure.REFUSED || failure == ConnectionFailure.TIMED_OUT) {
            resender.addUnsent(exception);
        }
        if (failure == ConnectionFailure.REFUSED
                || failure != null && !hasAnswered(called, outcome.getLoadBalancerRequest())) {
            eject(called, failure, exception);
        }
    }

    /**
     * Returns whether another call to the instance has succeeded since this failed request started.
     * If so, the instance is reachable, and this application may just be overloaded.
     */
    private boolean hasAnswered(ServiceInstance called, Request<Object> request) {
        return request.getContext() instanceof TimedRequestContext context
                && ejection.hasAnsweredSince(called, context.getRequestStartTime());
    }

    private void eject(ServiceInstance called, ConnectionFailure failure, Throwable exception) {
        CatalogEntry entry = find(called).orElse(null);
        if (entry == null) {
            return; // the instance is deregistered, or comes from another registry
        }
        ejection.callFailures().failed(called, failure);
        Duration time = ejection.eject(called);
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
            node.running().ifPresent(running -> check(running, entry, failure));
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
     * Probes the node of an instance that could not be called, because that node may be dead. After
     * a refused connection, also tells the node by UDP, in case it is alive but registered a wrong
     * port.
     */
    private static void check(
            GossipDiscovery running, CatalogEntry entry, ConnectionFailure failure) {
        running.checkNow(entry.node().address());
        if (failure == ConnectionFailure.REFUSED) {
            running.reportUnreachable(entry.node(), entry.instance());
        }
    }
}
