package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Keeps the web server open at shutdown until callers use other instances.
 *
 * <p>This bean tells the registry that the drain begins. If the cluster has other members, it then waits for all of
 * {@code shutdown.drain}, although they usually acknowledge the change much sooner. A call that has already got its
 * instance may still be waiting in the caller, for example for a pooled connection.
 */
final class ShutdownDrain implements SmartLifecycle, AopInfrastructureBean {

    private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";
    private static final Duration DEFAULT_PHASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Logger log = LoggerFactory.getLogger(ShutdownDrain.class);

    private final GossipNode node;
    private final GossipServiceRegistry registry;
    private final Duration duration;
    private final Environment environment;
    private final @Nullable GossipAutoServiceRegistration child;
    private volatile boolean running;

    /**
     * Creates the bean that delays shutdown while callers switch to other instances.
     *
     * @param duration the delay; 0 means none
     * @param child in a child application context, the bean that registers that context's
     *     instances. Only those instances are then drained. Null in the context that owns the node
     */
    ShutdownDrain(
            GossipNode node,
            GossipServiceRegistry registry,
            Duration duration,
            Environment environment,
            @Nullable GossipAutoServiceRegistration child) {
        this.child = child;
        this.node = node;
        this.registry = registry;
        this.duration = duration;
        this.environment = environment;
    }

    @Override
    public void start() {
        if (!running) {
            running = true;
            warnIfPhaseIsShorter();
        }
    }

    /** Tells other nodes that this application is shutting down. Does not wait for replies. */
    @Override
    public void stop() {
        running = false;
        if (child == null) {
            registry.drain();
        } else {
            child.deregister();
        }
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        if (child == null) {
            registry.drain();
        }
        GossipDiscovery gossip = node.running().orElse(null);
        if (gossip == null || gossip.registered().isEmpty()) {
            callback.run();
            return;
        }
        long start = System.nanoTime();
        long peers = GossipServiceRegistry.peers(gossip);
        gossip.awaitVisible(Limits.fractionToConfirm(peers), duration)
                .thenAccept(seen -> logAcknowledgement(seen, start));
        ScheduledExecutorService timer = DaemonThreads.named("gossip-drain");
        timer.schedule(() -> end(callback), peers > 0 ? duration.toNanos() : 0, TimeUnit.NANOSECONDS);
        timer.shutdown(); // the scheduled task still runs
    }

    private void logAcknowledgement(Visibility seen, long startNanos) {
        if (seen.members() > 0 && !duration.isZero()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            log.atInfo()
                    .addKeyValue("seen", seen.seen())
                    .addKeyValue("members", seen.members())
                    .addKeyValue("millis", millis)
                    .log("Shutdown was acknowledged by {} nodes in {} ms", seen, millis);
        }
    }

    /** Deregisters the instances and lets the shutdown continue. */
    private void end(Runnable callback) {
        try {
            if (child == null) {
                registry.withdraw();
            } else {
                child.deregister();
            }
        } finally {
            callback.run();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Stops after {@link GossipAutoServiceRegistration} and before the servers. */
    @Override
    public int getPhase() {
        return RegisteredServer.PHASE + 1;
    }

    private void warnIfPhaseIsShorter() {
        Duration phase =
                Binder.get(environment).bind(PHASE_TIMEOUT, Duration.class).orElse(DEFAULT_PHASE_TIMEOUT);
        if (duration.compareTo(phase) >= 0) {
            log.warn(
                    "{}.shutdown.drain is {} ms, but {} limits draining to {} ms. Raise that timeout,"
                            + " or drain for a shorter time.",
                    GossipDiscoveryProperties.PREFIX,
                    duration.toMillis(),
                    PHASE_TIMEOUT,
                    phase.toMillis());
        }
    }
}
