package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;

/**
 * Opens one connection to the fallback of each called service, so that a wrong one is found while
 * gossip still works. The result changes no routing. Thread-safe.
 */
public final class FallbackCheck implements AutoCloseable {
    /**
     * The time between the first attempts. A platform lists a new instance later than gossip does.
     */
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /** The number of failed attempts that cause the warning. */
    private static final int ATTEMPTS = 4;

    /** After the warning, this many pauses lie between two attempts, until one succeeds. */
    private static final int LATER_PAUSES = 6;

    private static final Logger log = LoggerFactory.getLogger(FallbackCheck.class);

    private final NodeLifecycle node;
    private final ObjectProvider<DiscoveryClient> clients;
    private final Duration pause;
    private final Set<String> started = ConcurrentHashMap.newKeySet();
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

    private void check(String service, ServiceInstance fallback, int attempt) {
        if (isKnownElsewhere(service)) {
            node.runningNode().ifPresent(it -> it.diagnostics().setFallbackUnreachable(service, false));
            return;
        }
        Result result =
                TcpProbe.of(fallback.getHost(), fallback.getPort(), fallback.isSecure(), PortCheckScheduler.TIMEOUT);
        boolean hasFailed = result == Result.REFUSED || result == Result.NO_REPLY;
        if (attempt >= ATTEMPTS) {
            node.runningNode().ifPresent(it -> it.diagnostics().setFallbackUnreachable(service, hasFailed));
        }
        if (hasFailed && attempt == ATTEMPTS) {
            log.warn(
                    "The fallback of {} at {} accepts no connection. Calls work now, but would fail if gossip were switched off. Let its Service listen on that port, or change {}. If the service has no fallback on purpose, ignore this.",
                    service,
                    ServiceInstances.targetOf(fallback),
                    FallbackTemplate.PROPERTY);
        }
        if (hasFailed) {
            long nanos = pause.toNanos() * (attempt < ATTEMPTS ? 1 : LATER_PAUSES);
            timer.schedule(() -> check(service, fallback, attempt + 1), nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Another registry or a list of fixed addresses would take the place of the fallback. */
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
