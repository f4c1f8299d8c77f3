package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.admin.GossipAdminAutoConfiguration;
import io.gossipdiscovery.spring.bus.GossipBusAutoConfiguration;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.migration.GossipMigrationAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** With the starter alone, each client and gateway passes over an instance that does not answer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class UnresponsiveCallsTest {
    /** The calls after a failed one among which there is no trial, however slow the machine is. */
    private static final int CALLS = 10;

    /** The extensions on this class path need a node. */
    private static final String WITHOUT_EXTENSIONS = String.join(
            ",",
            Applications.WITHOUT_CALLS,
            GossipMigrationAutoConfiguration.class.getName(),
            GossipAdminAutoConfiguration.class.getName(),
            GossipBusAutoConfiguration.class.getName());

    private final Callers patient = new Callers();
    private final Callers impatient = new Callers(LIMIT, Duration.ofSeconds(1));

    private final Callers control = new Callers("gossip.discovery.load-balancer.avoid-unresponsive=false");

    @AfterAll
    void close() {
        control.close();
        patient.close();
        impatient.close();
    }

    Stream<String> clients() {
        return patient.byName.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aWrongPortCostsOneCallAndStaysListed(String client) throws IOException {
        Caller caller = patient.byName.get(client);
        try (Backend good = Backend.plain()) {
            register(caller, false, good.refusingPort(), good.port());

            assertThat(calls(caller)).containsOnlyOnce(false);
            assertThat(caller.application().getBean(DiscoveryClient.class).getInstances(SERVICE))
                    .hasSize(2);
            assertThat(node(caller).discovery().callers().missingServices().list(Instant.now()))
                    .as("services that are taken for those of another registry")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aBadCertificateCostsOneCall(String client) throws IOException {
        Caller caller = patient.byName.get(client);
        try (Backend good = Backend.with(Certificate.GOOD);
                Backend bad = Backend.with(Certificate.UNTRUSTED)) {
            register(caller, true, bad.port(), good.port());

            assertThat(calls(caller)).containsOnlyOnce(false);
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anErrorStatusIsAnAnswerAndOneBrokenConnectionIsNoEvidence(String client) throws IOException {
        Caller caller = patient.byName.get(client);
        try (Backend good = Backend.plain();
                Backend bad = Backend.plain()) {
            register(caller, false, bad.port(), good.port());
            // A timeout would count only after a success.
            caller.succeeds("http", "POST", "order");
            caller.succeeds("http", "POST", "order");
            good.arrivals.clear();
            bad.hangUp(true);
            caller.succeeds("http", "POST", "order");
            caller.succeeds("http", "POST", "order");
            bad.hangUp(false);
            bad.answerWith("500 Internal Server Error");
            calls(caller);

            assertThat(good.arrivals).hasSize(1 + CALLS / 2);
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aDeadlockedInstanceLosesItsPostsUntilItAnswersAgain(String client) throws IOException {
        Caller caller = impatient.byName.get(client);
        try (Backend good = Backend.plain();
                Backend stuck = Backend.plain()) {
            register(caller, false, stuck.port(), good.port());
            stuck.neverAnswer();

            await().atMost(LIMIT).pollDelay(Duration.ZERO).until(() -> goodShareOfConcurrentCalls(caller, good) > 0.75);

            stuck.forgetHangingCalls();
            await().atMost(LIMIT).until(() -> goodShareOfConcurrentCalls(caller, good) == 0.5);
        }
    }

    Stream<String> gateways() {
        return clients().filter(it -> it.contains("gateway"));
    }

    @ParameterizedTest
    @MethodSource("gateways")
    void onlyTheInstancesOwnResponseIsAnAnswer(String gateway) throws Exception {
        Caller caller = patient.byName.get(gateway);
        try (Backend only = Backend.plain()) {
            register(caller, false, only.port(), only.port());
            long start = System.nanoTime();
            Callable<Boolean> hasAnswered = () -> node(caller)
                    .discovery()
                    .callers()
                    .of(SERVICE)
                    .anyMatch(it -> it.hasSucceededSince(new Target("127.0.0.1", only.port()), start));

            Callers.TENANT.set(CallerApplications.CACHED_TENANT);
            try {
                assertThat(calls(caller)).containsOnly(true);
            } finally {
                Callers.TENANT.remove();
            }
            assertThat(only.arrivals).isEmpty();
            assertThat(hasAnswered.call()).isFalse();

            calls(caller);
            await().atMost(LIMIT).until(hasAnswered);
        }
    }

    @Test
    void theControlKeepsCallingAWrongPort() throws IOException {
        try (Backend good = Backend.plain()) {
            Caller caller = control.byName.get("RestTemplate");
            register(caller, false, good.refusingPort(), good.port());

            assertThat(calls(caller)).filteredOn(it -> it).hasSize(CALLS / 2);
        }
    }

    @Test
    void aClientPassesOverAWrongPortAndADeadlockedInstance() throws IOException {
        String cluster = "gossip.discovery.cluster=test-" + UUID.randomUUID();
        try (Applications members = new Applications(cluster);
                Backend good = Backend.plain();
                Backend stuck = Backend.plain()) {
            GossipDiscovery seed = members.start(WebApplicationType.NONE, "seed", ComparedCallers.Application.class)
                    .getBean(GossipNode.class)
                    .discovery();
            seed.register(Instance.of(SERVICE, "good", "127.0.0.1", good.port()));
            seed.register(Instance.of(SERVICE, "faulty", "127.0.0.1", good.refusingPort()));
            String seeds = "gossip.discovery.seeds=" + seed.self().address();
            try (Callers clients = new Callers(
                    LIMIT,
                    Duration.ofSeconds(1),
                    "gossip.discovery.mode=client",
                    WITHOUT_EXTENSIONS,
                    "spring.cloud.bus.enabled=false",
                    cluster,
                    seeds)) {
                Caller caller = clients.byName.get("RestTemplate");
                await().atMost(LIMIT).until(() -> listedPorts(caller).size() == 2);

                assertThat(calls(caller)).containsOnlyOnce(false);
                assertThat(listedPorts(caller)).hasSize(2);

                stuck.neverAnswer();
                seed.register(Instance.of(SERVICE, "faulty", "127.0.0.1", stuck.port()));
                await().atMost(LIMIT).until(() -> listedPorts(caller).contains(stuck.port()));
                await().atMost(LIMIT).until(() -> goodShareOfConcurrentCalls(caller, good) > 0.75);
                assertThat(stuck.arrivals).isNotEmpty();

                stuck.forgetHangingCalls();
                await().atMost(LIMIT).until(() -> goodShareOfConcurrentCalls(caller, good) == 0.5);
            }
        }
    }

    private static List<Integer> listedPorts(Caller caller) {
        return caller.application().getBean(DiscoveryClient.class).getInstances(SERVICE).stream()
                .map(ServiceInstance::getPort)
                .toList();
    }

    private static double goodShareOfConcurrentCalls(Caller caller, Backend good) {
        good.arrivals.clear();
        Stream.generate(() -> CompletableFuture.runAsync(
                        () -> caller.succeeds("http", "POST", "order"), it -> new Thread(it).start()))
                .limit(2 * CALLS)
                .toList()
                .forEach(CompletableFuture::join);
        return good.arrivals.size() / (2.0 * CALLS);
    }

    private static List<Boolean> calls(Caller caller) {
        return Stream.generate(() -> caller.succeeds("http", "POST", "order"))
                .limit(CALLS)
                .toList();
    }

    private static void register(Caller caller, boolean isSecure, int... ports) {
        for (int i = 0; i < ports.length; i++) {
            node(caller)
                    .discovery()
                    .register(Instance.of(SERVICE, "store-" + i, "127.0.0.1", ports[i])
                            .withSecure(isSecure));
        }
    }

    private static NodeLifecycle node(Caller caller) {
        return caller.application().getBean(NodeLifecycle.class);
    }
}
