package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.calls.MissingServiceTracker;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each client and gateway tells the cluster about a call that found no instance. */
@Tag("integration")
@Tag("boot3-release")
class MissingServiceTest {
    @Test
    void anotherNodeNamesACalledServiceUntilItJoins() {
        assertNamedUntilItJoins("spring.cloud.loadbalancer.retry.enabled=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cloud.loadbalancer.retry.enabled=false", Applications.LOAD_BALANCER})
    @Tag("release")
    void theSameHoldsWithoutRetriesAndWithTheLoadBalancer(String mode) {
        assertNamedUntilItJoins(mode);
    }

    private static void assertNamedUntilItJoins(String mode) {
        try (Node observer = Node.start(NodeConfig.local().cluster("test-" + UUID.randomUUID()));
                Callers callers = new Callers(
                        mode,
                        "gossip.discovery.cluster=" + observer.cluster(),
                        "gossip.discovery.seeds=" + observer.self().address())) {
            // A node announces only every few seconds, so each client is checked at its own node.
            assertEachCallerRecords(callers, Found.NOWHERE);
            await("repeated calls").atMost(LIMIT).until(() -> {
                callers.byName.values().forEach(it -> it.succeeds("http", "GET", ""));
                return callers.nodes().stream()
                        .noneMatch(node -> ((Node) node)
                                .callers()
                                .missingServices()
                                .toAnnounce(
                                        it -> Router.isHealthy(node.catalog().all(it)), Instant.now())
                                .isEmpty());
            });
            awaitReported(observer, "servlet calls " + SERVICE, "reactive calls " + SERVICE);

            observer.register(Instance.of(SERVICE, SERVICE, "127.0.0.1", 1));
            awaitReported(observer);
        }
    }

    @Test
    @Tag("release")
    void aServiceOfAnotherDiscoveryClientIsNotAnnounced() throws IOException {
        try (Backend backend = Backend.plain();
                Callers callers =
                        new Callers("spring.cloud.discovery.client.simple.instances.store[0].uri=http://127.0.0.1:"
                                + backend.port())) {
            assertEachCallerRecords(callers, Found.IN_OTHER_REGISTRY);

            assertThat(callers.nodes())
                    .allSatisfy(node -> assertThat(((Node) node)
                                    .callers()
                                    .missingServices()
                                    .toAnnounce(
                                            it -> Router.isHealthy(
                                                    node.catalog().all(it)),
                                            Instant.now()))
                            .isEmpty());
        }
    }

    private static void assertEachCallerRecords(Callers callers, Found expected) {
        assertThat(callers.byName).isNotEmpty();
        callers.byName.forEach((name, caller) -> {
            Node node = (Node) caller.application().getBean(GossipNode.class).discovery();
            MissingServiceTracker missing = node.callers().missingServices();
            missing.add(SERVICE, Found.BY_GOSSIP, Instant.now()); // forgets the previous caller

            assertThat(caller.succeeds("http", "GET", "")).as(name).isEqualTo(expected != Found.NOWHERE);

            await(name)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(missing.list(Instant.now()))
                            .map(it -> it.service() + " " + it.found())
                            .containsExactly(SERVICE + " " + expected));
        });
    }

    /** Waits until the diagnosis has exactly these calls to missing services, each as "shop calls stock". */
    static void awaitReported(Node observer, String... calls) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(observer.diagnostics().diagnose().problems().stream()
                                .filter(it -> it.kind() == ProblemKind.MISSING_SERVICE)
                                .flatMap(it -> it.affected().stream().map(caller -> caller + " calls " + it.subject())))
                        .containsExactlyInAnyOrder(calls));
    }
}
