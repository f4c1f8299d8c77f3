package io.gossipdiscovery.system;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.registry.Registry;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A bridge for Eureka's clients, without its HTTP server. */
final class SimBridge {
    /** The service whose ports must not be probed. */
    static final String NOT_PROBED = "batch";

    private static final long TICK_MILLIS = 500;

    final NodeProcess process;
    final Duration startedAt;
    final Registry registry;

    SimBridge(NodeProcess process) {
        this.process = process;
        startedAt = process.world.now();
        registry =
                new Registry(
                        process,
                        new BridgeCounters(),
                        new ServicePatterns(List.of(NOT_PROBED)),
                        process.nanoTime());
        process.watch(registry::catalogChanged);
        process.every(
                TICK_MILLIS,
                () -> {
                    registry.tick(process.nanoTime());
                    process.announce(
                            ProblemKind.BRIDGE_SELF_PRESERVATION,
                            Optional.of("Heartbeats are missing.")
                                    .filter(any -> registry.isPreserving()));
                });
    }

    /** Returns whether Eureka's clients get an instance from this bridge with the status UP. */
    boolean lists(Program program) {
        return process.catalog().select(program.service()).instances().stream()
                .anyMatch(it -> it.host().equals(program.host()));
    }

    @Override
    public String toString() {
        List<Member> members = process.members();
        return "the bridge %s knows %s, and has registered %s"
                .formatted(
                        process,
                        members.stream()
                                .skip(1)
                                .map(it -> it.id().address().host() + " " + it.status())
                                .toList(),
                        members.get(0).externalInstances().stream()
                                .filter(it -> !it.isDeregistered())
                                .map(it -> it.instance().host() + " " + it.state())
                                .toList());
    }
}
