package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.shared.BackgroundLog;
import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Registers the child program of {@code gossip run} as a service instance, and updates its status
 * from port or health checks.
 */
final class ProgramRegistration {
    private static final Logger log = BackgroundLog.getLogger(ProgramRegistration.class);

    /**
     * The interval between two checks of the child program that {@code gossip run} has started.
     * Until the program's port has accepted a connection, the shorter {@link #FIRST_CHECK_MILLIS}
     * applies.
     */
    private static final long CHECK_MILLIS = 1_000;

    private static final long FIRST_CHECK_MILLIS = 100;

    /** Maximum time to wait until all nodes know that the instance drains. */
    private static final Duration TELL_ALL = Duration.ofSeconds(2);

    private final GossipDiscovery node;
    private final Instance instance;
    private final Address server;
    private final @Nullable HttpHealthCheck health;

    private InstanceStatus status = InstanceStatus.STARTING;
    private volatile boolean isStopped;

    // The following fields are accessed only by the health check thread.
    private boolean hasAccepted;
    private boolean hasWarned;
    private int silent;

    /**
     * Announces the instance as starting.
     *
     * @param server where the program listens on this machine
     */
    ProgramRegistration(
            GossipDiscovery node,
            Instance instance,
            Address server,
            @Nullable HttpHealthCheck health) {
        this.node = node;
        this.instance = instance;
        this.server = server;
        this.health = health;
        node.register(instance.withStatus(status));
    }

    /** Checks the program again and again, on a thread of its own. */
    void startChecks() {
        Thread thread = new Thread(this::checkUntilStopped, "gossip-check");
        thread.setDaemon(true);
        thread.start();
    }

    private void checkUntilStopped() {
        try {
            while (!isStopped) {
                check();
                Thread.sleep(hasAccepted ? CHECK_MILLIS : FIRST_CHECK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Checks the program's health or port once. Blocks until the program responds or the check
     * times out.
     */
    void check() {
        if (health != null) {
            checkHealth(health);
            return;
        }
        try (TcpProbe probe = new TcpProbe(server.host(), server.port(), TcpProbe.USUAL_TIMEOUT)) {
            if (probe.result() == TcpProbe.Result.ACCEPTED) {
                hasAccepted = true;
                up();
                probe.awaitServer(HttpHealthCheck.ANSWER_MILLIS);
            } else if (probe.result() == TcpProbe.Result.REFUSED) {
                refused();
            }
            // Ignore a timeout. On the local machine, it means that the program is listening but
            // its accept queue is full.
        }
    }

    private void checkHealth(HttpHealthCheck path) {
        try {
            int answer = path.ask();
            hasAccepted = true;
            silent = 0;
            if (answer / 100 == 2) {
                up();
            } else {
                down(path + " answers " + answer);
            }
        } catch (ConnectException e) {
            refused();
        } catch (IOException e) {
            hasAccepted = true;
            if (++silent >= TcpProbe.MAX_SILENT) {
                down(path + " does not answer (" + e.getMessage() + ")");
            }
        }
    }

    private void refused() {
        if (hasAccepted) {
            down(server + " refuses connections");
        } else if (!hasWarned && listensOnlyOnLoopback()) {
            hasWarned = true;
            log.warn(
                    "The program listens only on loopback, but callers need {}. It gets no calls until it listens there",
                    server);
        }
    }

    /**
     * Returns whether the program accepts connections on loopback but refuses them at its external
     * address. Loopback is probed first. In the opposite order, a program that opens its port
     * between the two probes would be reported by mistake.
     */
    private boolean listensOnlyOnLoopback() {
        return Stream.of("127.0.0.1", "::1")
                        .filter(host -> !Address.of(host, server.port()).equals(server))
                        .anyMatch(
                                host ->
                                        TcpProbe.once(host, server.port())
                                                == TcpProbe.Result.ACCEPTED)
                && TcpProbe.once(server.host(), server.port()) == TcpProbe.Result.REFUSED;
    }

    private synchronized void up() {
        if (!isStopped && status != InstanceStatus.UP) {
            announce(InstanceStatus.UP);
            log.info("{} is up at {}:{}", instance.name(), instance.host(), instance.port());
        }
    }

    private synchronized void down(String reason) {
        if (isStopped) {
            return;
        }
        if (status == InstanceStatus.UP) {
            announce(InstanceStatus.DOWN);
            log.warn("{} is down, and gets no calls: {}", instance.name(), reason);
        } else if (status == InstanceStatus.STARTING && !hasWarned) {
            hasWarned = true;
            log.info("{} is still starting: {}", instance.name(), reason);
        }
    }

    private void announce(InstanceStatus next) {
        status = next;
        node.register(instance.withStatus(next));
    }

    /**
     * Stops the health checks, and tells callers to use other instances.
     *
     * @param lastCalls how long to keep waiting after all nodes know that the instance is draining
     * @return a future that completes when no more calls are expected
     */
    synchronized CompletableFuture<?> drain(Duration lastCalls) {
        isStopped = true;
        if (status == InstanceStatus.STARTING) {
            return CompletableFuture.completedFuture(null);
        }
        return node.drain(TELL_ALL)
                .handle(
                        (seen, failure) ->
                                failure == null && seen.members() == 0 ? Duration.ZERO : lastCalls)
                .thenCompose(
                        wait ->
                                new CompletableFuture<Boolean>()
                                        .completeOnTimeout(
                                                true, wait.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Ends the checks, and removes the instance. */
    synchronized void remove() {
        if (node.isRunning()) {
            node.deregister(instance);
        }
        isStopped = true;
    }
}
