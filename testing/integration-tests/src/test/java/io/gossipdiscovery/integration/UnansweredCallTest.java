package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With each client and gateway, a single call that gets no answer makes the caller's node probe the instance. */
@Tag("integration")
class UnansweredCallTest {

    @ParameterizedTest
    @ValueSource(strings = {"spring.cloud.loadbalancer.retry.enabled=false", Applications.LOAD_BALANCER})
    void theNodeProbesTheInstanceWhileTheCallIsStillWaiting(String mode) throws IOException {
        // By themselves, the callers' nodes probe only once a minute.
        try (Backend backend = Backend.plain();
                Node store = Node.start(NodeConfig.local().cluster("test-" + UUID.randomUUID()));
                Callers callers = new Callers(
                        mode,
                        "gossip.discovery.probe.interval=1m",
                        "gossip.discovery.cluster=" + store.cluster(),
                        "gossip.discovery.seeds=" + store.self().address())) {
            store.register(Instance.of(SERVICE, SERVICE, "127.0.0.1", backend.port()));
            callers.nodes()
                    .forEach(it -> await().atMost(LIMIT)
                            .until(() -> !it.select(SERVICE).entries().isEmpty()));
            assertThat(callers.byName).isNotEmpty();

            for (Map.Entry<String, Callers.Caller> it : callers.byName.entrySet()) {
                GossipDiscovery node =
                        it.getValue().application().getBean(GossipNode.class).discovery();
                long probes = probesOf(node);
                backend.arrivals.clear();
                backend.neverAnswer();

                var call = CompletableFuture.supplyAsync(() -> it.getValue().succeeds("http", "GET", ""));

                await(it.getKey())
                        .atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> !backend.arrivals.isEmpty() && probesOf(node) > probes);
                backend.answerAgain();
                assertThat(call).as(it.getKey()).succeedsWithin(LIMIT).isEqualTo(true);
            }
        }
    }

    private static long probesOf(GossipDiscovery node) {
        return node.diagnostics().counters().get("probes.answered");
    }
}
