package io.gossipdiscovery.system;

import io.gossipdiscovery.bridge.internal.registry.EurekaField;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program with Eureka's client and its default timing. It sends a heartbeat every 30 seconds,
 * registers again if the server does not know it, and goes on to the next server after an error.
 */
final class EurekaClient {
    static final Duration RENEWAL = Duration.ofSeconds(30);

    static final Duration LEASE = Duration.ofSeconds(90);

    final Program program;

    /** Whether all Eureka servers in the place of the bridges would know of its cancellation. */
    boolean isCancelled;

    /**
     * When a real Eureka in the place of each bridge would have last got a heartbeat, or its copy.
     */
    final Map<SimBridge, Duration> heardAt = new HashMap<>();

    private final World world;
    private final SimSite site;
    private final EurekaRegistration registration;

    /** Behind a load balancer, any bridge gets the next request. */
    private final boolean isBehindBalancer;

    private @Nullable SimBridge server;

    EurekaClient(World world, SimSite site, Program program, boolean isBehindBalancer) {
        this.world = world;
        this.site = site;
        this.program = program;
        this.isBehindBalancer = isBehindBalancer;
        registration = EurekaRegistration.unpack(program.instance).with(EurekaField.DIRTY, "1");
        world.in(Duration.ZERO, this::beat);
    }

    private void beat() {
        if (!program.isRunning()) {
            return;
        }
        findServer()
                .ifPresent(
                        bridge -> {
                            if (bridge.registry.renew(registration.key(), 1, "") == null) {
                                bridge.registry.register(registration, "");
                            }
                            site.bridges.stream()
                                    .filter(
                                            it ->
                                                    it == bridge
                                                            || world.cluster
                                                                    .network()
                                                                    .isOpen(
                                                                            it.process.index,
                                                                            bridge.process.index))
                                    .forEach(it -> heardAt.put(it, world.now()));
                        });
        world.in(RENEWAL, this::beat);
    }

    private Optional<SimBridge> findServer() {
        List<SimBridge> working =
                site.bridges.stream()
                        .filter(
                                it ->
                                        it.process.isServing()
                                                && !it.process.joinStatus().isJoining())
                        .filter(
                                it ->
                                        world.firewall.pass(
                                                        Firewall.Traffic.HEARTBEAT,
                                                        program.host(),
                                                        it.process.host)
                                                == Result.ACCEPTED)
                        .toList();
        if (isBehindBalancer || server == null || !working.contains(server)) {
            server = working.isEmpty() ? null : world.pick(working);
        }
        return Optional.ofNullable(server);
    }

    /** Cancels the registration, and ends a moment later. */
    void stop() {
        findServer().ifPresent(this::cancelAt);
        end(false);
    }

    void cancelAt(SimBridge bridge) {
        bridge.registry.cancel(registration.key());
        isCancelled = true;
    }

    void end(boolean withMachine) {
        program.end(world.now(), withMachine);
    }
}
