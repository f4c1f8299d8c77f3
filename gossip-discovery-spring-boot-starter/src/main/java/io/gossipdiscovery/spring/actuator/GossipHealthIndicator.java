package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.NodeDiagnostics;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.actuator.SelfDescriptor.Encryption;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import io.gossipdiscovery.spring.internal.serviceregistry.HealthPathCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * Reports the node's health. A node without peers is {@code UP}, because the first node of a
 * cluster starts alone. While the start waits for other nodes or for its health path, it is {@code OUT_OF_SERVICE}. A node that has failed or makes no progress is {@code DOWN}. Thread-safe.
 *
 * @since 0.1.0
 */
public final class GossipHealthIndicator implements HealthIndicator, AopInfrastructureBean {
    /** The number of entries in a list of the details. One more entry then says that the list goes on. */
    static final int MAX_LISTED = 20;

    private final NodeLifecycle node;
    private final StartupJoin join;
    private final HealthPathCheck pathCheck;
    private final Status isolated;

    /**
     * Creates an indicator that reports the health of the given node.
     *
     * @param isolated status to report while this node has peers but none of them replies
     */
    GossipHealthIndicator(NodeLifecycle node, StartupJoin join, HealthPathCheck pathCheck, Status isolated) {
        this.node = node;
        this.join = join;
        this.pathCheck = pathCheck;
        this.isolated = isolated;
    }

    @Override
    public Health health() {
        return node.runningNode()
                .map(this::health)
                .orElseGet(() -> Health.down()
                        .withDetail("reason", "The node is stopped")
                        .build());
    }

    private Health health(Node running) {
        NodeDiagnostics diagnostics = running.diagnostics();
        Health.Builder health = running.diagnostics()
                .failure()
                .map(reason -> Health.down().withDetail("reason", reason))
                .orElseGet(() -> join.reasonToWait()
                        .or(pathCheck::failure)
                        .map(it -> Health.outOfService().withDetail("notReady", it))
                        .orElseGet(() -> Health.status(diagnostics.isIsolated() ? isolated : Status.UP)));
        if (running.calls().isPresent()) { // without that module, an empty list would suggest that somebody has checked
            health.withDetail("unreachableInstances", unreachable(running));
        }
        // Report cluster problems only as details. They must not turn the health status to DOWN,
        // because restarting this application would not fix them.
        return health.withDetail(
                        "problems", bounded(diagnostics.problems().stream().map(Problem::text)))
                .withDetail("self", running.self().toString())
                .withDetail("cluster", node.cluster())
                .withDetail("peers", (long) diagnostics.peers())
                .withDetail("members", countByStatus(diagnostics))
                .withDetail("localHealth", running.diagnostics().localHealth())
                .withDetail("isolated", running.diagnostics().isIsolated())
                .withDetail("unreached", running.diagnostics().isUnreached())
                .withDetail("seeds", running.config().seeds())
                .withDetail("failingSeeds", failures(running.diagnostics().seeds()))
                .withDetail("encryption", Encryption.of(running).name().toLowerCase(Locale.ROOT))
                .withDetail("keys", diagnostics.encryption().keys())
                .withDetail(
                        "membersWithoutLastKey",
                        bounded(diagnostics.membersWithoutLastKey().map(Address::toString)))
                .build();
    }

    private static List<String> bounded(Stream<String> all) {
        List<String> first = new ArrayList<>(all.limit(MAX_LISTED + 1).toList());
        if (first.size() > MAX_LISTED) {
            first.set(MAX_LISTED, "and more");
        }
        return first;
    }

    /** Returns instances of this application to which callers could not connect. */
    private static List<String> unreachable(Node running) {
        return running.diagnostics().unreachableInstances().stream()
                .map(instance -> new GossipServiceInstance(instance).toString())
                .toList();
    }

    private static Map<String, Integer> countByStatus(NodeDiagnostics diagnostics) {
        Map<String, Integer> counts = new TreeMap<>();
        Stream.of(MemberStatus.values()).forEach(it -> counts.put(it.name(), diagnostics.count(it)));
        counts.values().removeIf(it -> it == 0);
        return counts;
    }

    private static Map<String, String> failures(List<SeedLookup> seeds) {
        Map<String, String> failures = new TreeMap<>();
        for (SeedLookup answer : seeds) {
            if (!answer.failure().isEmpty()) {
                failures.put(answer.source(), answer.failure());
            }
        }
        return failures;
    }
}
