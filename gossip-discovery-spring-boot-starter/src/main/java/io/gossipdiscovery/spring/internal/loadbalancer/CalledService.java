package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.Caller;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.problems.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Tells the node about the calls of Spring's own load balancer to one service. The node then reports a name that has no instance, and checks the ports of lost instances often enough to keep those that
 * still run. Thread-safe.
 */
public final class CalledService implements Caller, AopInfrastructureBean {

    /** How long after a call the service counts as called. */
    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The number of addresses whose last success is remembered. At the limit, all are forgotten. */
    private static final int MAX_ADDRESSES = 4096;

    private final String service;
    private final NodeLifecycle node;
    private final Map<Target, Long> succeededNanos = new ConcurrentHashMap<>();

    /** Restarting the application context creates a new node, which must be told again. */
    private final AtomicReference<@Nullable Node> toldNode = new AtomicReference<>();

    private volatile long calledNanos;

    public CalledService(String service, NodeLifecycle node) {
        this.service = service;
        this.node = node;
    }

    void called() {
        calledNanos = System.nanoTime();
        Node running = node.runningNode().orElse(null);
        if (running == null) {
            return;
        }
        if (toldNode.get() != running && toldNode.getAndSet(running) != running) {
            running.callers().add(this);
        }
    }

    void found(ServiceInstance instance) {
        Node running = node.runningNode().orElse(null);
        if (running != null) {
            running.callers()
                    .missingServices()
                    .add(service, sourceOf(instance, service, node.catalog()), Instant.now());
        }
    }

    void foundNothing() {
        node.runningNode().ifPresent(it -> it.callers().missingServices().add(service, Found.NOWHERE, Instant.now()));
    }

    void answered(Target instance, int status, long nowNanos) {
        // An error response does not keep an unconfirmed instance listed, because it may come from a proxy.
        if (status < 300) {
            if (succeededNanos.size() >= MAX_ADDRESSES) {
                succeededNanos.clear();
            }
            succeededNanos.put(instance, nowNanos);
        }
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public boolean isActive(long nowNanos) {
        return nowNanos - calledNanos < ACTIVE_NANOS;
    }

    @Override
    public boolean hasSucceededSince(Target target, long nanos) {
        Long last = succeededNanos.get(target);
        return last != null && last - nanos >= 0;
    }

    /** Returns the host and port of an instance. */
    public static Target targetOf(ServiceInstance instance) {
        return new Target(Objects.requireNonNullElse(instance.getHost(), ""), instance.getPort());
    }

    /** Returns where a load balancer has found an instance that it has chosen. The WebMVC gateway wraps the instance, so only its address identifies it. */
    public static Found sourceOf(ServiceInstance instance, String service, Catalog catalog) {
        if (instance instanceof GossipServiceInstance) {
            return Found.BY_GOSSIP;
        }
        Target called = targetOf(instance);
        boolean isOurs = catalog.all(service).stream()
                .map(CatalogEntry::instance)
                .anyMatch(it -> it.port() == called.port() && it.host().equalsIgnoreCase(called.host()));
        return isOurs ? Found.BY_GOSSIP : Found.IN_OTHER_REGISTRY;
    }
}
