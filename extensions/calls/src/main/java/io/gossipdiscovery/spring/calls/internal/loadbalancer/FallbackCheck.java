package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;

/**
 * Verifies that the fallback address of each called service accepts connections, so that a misconfiguration is reported
 * before the fallback is needed. A failed attempt is repeated until one succeeds. It also finds out whether the fallback may
 * outrank the last resorts. Thread-safe.
 */
public final class FallbackCheck implements AutoCloseable, AopInfrastructureBean {
    /**
     * The delay between connection attempts until the warning is logged. Several attempts are made because a platform
     * such as Kubernetes may start routing to a new instance later than gossip discovers it.
     */
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /** The number of failed attempts that cause the warning. */
    private static final int ATTEMPTS = 4;

    /** The factor by which the delay between attempts is multiplied once the warning has been logged. */
    private static final int DELAY_FACTOR_AFTER_WARNING = 6;

    private static final Logger log = LoggerFactory.getLogger(FallbackCheck.class);

    private final NodeLifecycle node;
    private final ObjectProvider<DiscoveryClient> clients;
    private final Duration pause;
    private final Set<String> started = ConcurrentHashMap.newKeySet();
    private final Set<ServiceBalancer> connecting = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = DaemonThreads.named("gossip-fallback-check");

    public FallbackCheck(NodeLifecycle node, ObjectProvider<DiscoveryClient> clients, Duration pause) {
        this.node = node;
        this.clients = clients;
        this.pause = pause;
    }

    /** Starts the check after the first successful call to a service that gossip knows. */
    void succeeded(ServiceBalancer service) {
        ServiceInstance fallback = service.fallback();
        String name = service.service();
        if (fallback != null
                && !started.contains(name)
                && !node.catalog().all(name).isEmpty()
                && started.add(name)) {
            timer.execute(() -> check(name, fallback, 1));
        }
    }

    /** Checks the fallback of a service that has only last resorts, at most once a second. */
    void connectIfNeeded(ServiceBalancer service) {
        ServiceInstance fallback = service.fallback();
        if (fallback != null && service.needsFallbackCheck && connecting.add(service)) {
            timer.execute(() -> {
                if (!fails(fallback)) {
                    service.fallbackConnects();
                }
                timer.schedule(() -> connecting.remove(service), 1, TimeUnit.SECONDS);
            });
        }
    }

    private static boolean fails(ServiceInstance fallback) {
        Result result =
                TcpProbe.of(fallback.getHost(), fallback.getPort(), fallback.isSecure(), PortCheckScheduler.TIMEOUT);
        return result == Result.REFUSED || result == Result.NO_REPLY;
    }

    private void check(String service, ServiceInstance fallback, int attempt) {
        if (isKnownElsewhere(service)) {
            node.runningNode().ifPresent(it -> NodeCalls.of(it).local().setFallbackUnreachable(service, false));
            return;
        }
        boolean hasFailed = fails(fallback);
        if (attempt >= ATTEMPTS) {
            node.runningNode().ifPresent(it -> NodeCalls.of(it).local().setFallbackUnreachable(service, hasFailed));
        }
        if (hasFailed && attempt == ATTEMPTS) {
            log.warn(
                    "The fallback of {} at {} accepts no connection. Calls work now, but would fail if gossip were switched off. Expose that port at the fallback address, for example in the Kubernetes Service, or change {}. If the service has no fallback on purpose, ignore this.",
                    service,
                    CalledService.targetOf(fallback),
                    FallbackTemplate.PROPERTY);
        }
        if (hasFailed) {
            long nanos = pause.toNanos() * (attempt < ATTEMPTS ? 1 : DELAY_FACTOR_AFTER_WARNING);
            timer.schedule(() -> check(service, fallback, attempt + 1), nanos, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Returns whether another discovery client, such as one with fixed addresses, has instances of the service. Without
     * gossip, calls would then go to those instances instead of the fallback.
     */
    private boolean isKnownElsewhere(String service) {
        return clients.stream()
                .filter(it -> !(it instanceof GossipDiscoveryClient || it instanceof CompositeDiscoveryClient))
                .anyMatch(it -> !it.getInstances(service).isEmpty());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
