package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterDiagnosis;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls from shop to orders and from orders to stock fail. Those from shop to cart work. */
@Tag("slow")
class CallsCommandTest {

    private static final String KEY = EncryptionKey.generate();
    private static final TestCluster cluster = new TestCluster(KEY);
    private static final ScheduledExecutorService calls = Executors.newSingleThreadScheduledExecutor();

    @BeforeAll
    static void start() {
        Node shop = cluster.startWithCalls("shop");
        Node orders = cluster.startWithCalls("orders");
        cluster.startWithCalls("stock");
        cluster.startWithCalls("cart");
        cluster.kill(cluster.startWithCalls("cart"));
        keepCalling(shop, "orders", Outcome.TIMEOUT);
        keepCalling(orders, "stock", Outcome.ERROR);
        keepCalling(shop, "cart", Outcome.SUCCESS);
        keepCalling(shop, "end\"]<b>", Outcome.CLIENT_ERROR);
        TestCluster.await(() -> Stream.of(shop, orders)
                .noneMatch(it -> it.diagnostics().problems().isEmpty()));
        TestCluster.await(() -> shop.catalog().all("cart").size() == 1);
    }

    /** Calls once a second, and has done so for the last 30 seconds. */
    private static void keepCalling(Node node, String service, Outcome outcome) {
        PriorityBalancer<String> balancer = new PriorityBalancer<>(
                service, host -> new Target(host, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO));
        balancer.update(List.of(Candidate.of("10.0.0.1", Priority.HEALTHY)), System.nanoTime());
        Consumer<Long> call =
                now -> balancer.start("10.0.0.1", now - 40_000_000).end(outcome, now);
        for (int age = 30; age > 0; age--) {
            call.accept(System.nanoTime() - TimeUnit.SECONDS.toNanos(age));
        }
        calls.scheduleAtFixedRate(() -> call.accept(System.nanoTime()), 0, 1, TimeUnit.SECONDS);
        node.callers().add(new NamedBalancer(balancer).attach());
    }

    @AfterAll
    static void stop() {
        calls.shutdownNow();
        cluster.close();
    }

    @Test
    void aReadOnlyKeyShowsAllCallsAndAServiceBeforeItsCaller() {
        Result result = cluster.runWithKey(cluster.run("read-only-key").out().strip(), "calls");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .containsPattern("orders +1 +stock +\\d+ +\\d+ +0 +6\\d ms +2\\S+Z +failing")
                .containsPattern("shop +1 +cart +\\d+ +0 +0 +6\\d ms +2\\S+Z\\R")
                .containsSubsequence(
                        "100 % of the calls to stock fail",
                        "This affects orders.", "100 % of the calls to orders fail.");
    }

    @Test
    void aNameSelectsCallersAndCallees() {
        assertThat(cluster.run("calls", "ORDERS").out())
                .containsPattern("shop +1 +orders")
                .containsPattern("orders +1 +stock")
                .doesNotContain("cart");
        assertThat(cluster.run("calls", "cart").code()).isZero();
        assertThat(cluster.run("calls", "shop").out()).contains("No caller with gossip-discovery-calls since 2");
        assertThat(cluster.run("calls", "stok").out()).contains("Did you mean stock?");
    }

    @Test
    void jsonHasTheFieldsOfTheEndpoint() {
        JsonObject graph =
                JsonParser.parseString(cluster.run("calls", "--json").out()).getAsJsonObject();

        assertThat(graph.getAsJsonObject("callGraph").getAsJsonArray("edges")).hasSize(4);
        assertThat(graph.getAsJsonArray("diagnosis")
                        .get(0)
                        .getAsJsonObject()
                        .get("subject")
                        .getAsString())
                .isEqualTo("stock");
        assertThat(graph.getAsJsonObject("callGraph").get("since").getAsString())
                .endsWith("Z");
    }

    @Test
    void servicesHaveTheFiguresOfTheirCalls() {
        assertThat(cluster.run("services").out())
                .containsPattern("stock +[\\d.]+/s +100 % +0 % +6\\d ms")
                .containsPattern("cart +[\\d.]+/s +0 % +0 % +6\\d ms")
                .containsPattern("shop +none measured\\R");
        assertThat(firstInstance("stock")
                        .getAsJsonObject("lastMinute")
                        .get("errors")
                        .getAsInt())
                .isPositive();
        assertThat(firstInstance("shop").keySet()).contains("sampled").doesNotContain("lastMinute");
    }

    private static JsonObject firstInstance(String service) {
        return JsonParser.parseString(cluster.run("services", service, "--json").out())
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
    }

    @Test
    void aMinorityOfFailuresIsPrintedButFailsNoCommand() {
        try (TestCluster other = new TestCluster(KEY)) {
            PriorityBalancer<String> balancer = new PriorityBalancer<>(
                    "stock", host -> new Target(host, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO));
            other.startWithCalls("stock").callers().add(new NamedBalancer(balancer).attach());
            for (int i = 0; i < 200; i++) {
                // The calls of the last ten seconds, none of which has a known duration.
                long now = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(50L * (200 - i));
                balancer.start("10.0.0.1", now).end(i % 5 == 0 ? Outcome.ERROR : Outcome.SUCCESS, now);
            }

            for (String command : List.of("services", "services stock", "calls", "explain stock")) {
                Result result = other.run(command.split(" "));
                assertThat(result.out()).containsPattern("[12]\\d % of the .*calls to stock fail");
                assertThat(result.code()).as(command).isZero();
            }
            assertThat(other.run("calls").out()).containsPattern("stock +200 +40 +0 +- +2");
        }
    }

    @Test
    void uncountedCallsAreListedWithOneHintAndFailNoCommand() {
        try (TestCluster other = new TestCluster(KEY)) {
            Node shop = other.startWithCalls("shop");
            Node orders = other.startWithCalls("orders");
            other.startWithCalls("stock");
            shop.callers().add(plainCaller("orders"));
            shop.callers().add(plainCaller("stock"));
            NodeCalls.of(orders).local().served().window().addServed(200, System.nanoTime());
            keepCalling(orders, "stock", Outcome.SUCCESS);

            for (String command : List.of(
                    "services",
                    "services orders",
                    "calls",
                    "calls orders",
                    "calls --all",
                    "calls --mermaid",
                    "explain orders")) {
                Result result = other.run(command.split(" "));
                assertThat(result.out())
                        .as(command)
                        .containsOnlyOnce("gossip.discovery.load-balancer.enabled=true")
                        .doesNotContain("No caller", "may be missing");
                assertThat(result.code()).as(command).isZero();
            }
            assertThat(other.run("calls", "shop").out())
                    .containsPattern("shop +1 +orders +not counted\\R")
                    .containsPattern("orders +[\\d.]+/s +0 %");
            assertThat(other.run("services").out()).contains("stock (some callers only)");
            assertThat(other.run("services", "--json").out()).contains("SOME_CALLERS");
            assertThat(other.run("calls", "--json").out()).contains("\"uncounted\"", "\"shop\"");
        }
    }

    @Test
    void failingCallsAreFoundAlthoughTheOldestMemberLacksTheModule() throws IOException {
        try (TestCluster other = new TestCluster(KEY)) {
            other.start("front", "");
            other.start("stock", "");
            Node shop = other.startWithCalls("shop");
            keepCalling(shop, "stock", Outcome.ERROR);

            for (String command : List.of("services", "services stock", "explain stock", "calls", "calls --all")) {
                Result result = other.run(command.split(" "));
                assertThat(result.out())
                        .as(command)
                        .contains("100 % of the calls to stock fail")
                        .doesNotContain("may be missing", "unknown");
                assertThat(result.code()).as(command).isOne();
            }
            assertThat(other.run("services").out())
                    .containsPattern("stock \\(members with the module only\\) +[\\d.]+/s +100 %")
                    .containsPattern("shop +none measured")
                    .doesNotContainPattern("front .*none measured");
            assertThat(other.run("services", "front").out()).hasLineCount(2);
            String coverage = "Only nodes with gossip-discovery-calls report their calls: 1 of 3.";
            assertThat(other.run("calls", "front").out())
                    .contains("No caller with gossip-discovery-calls since", coverage);
            assertThat(other.run("calls", "--mermaid").out()).contains("%% " + coverage);

            try (Relay relay = new Relay(other.address(0))) {
                for (String command : List.of("services", "calls")) {
                    Result result = other.run(command, "--seed", relay.address());
                    assertThat(result.out())
                            .containsOnlyOnce("Ask shop-3 at " + shop.self().address());
                    assertThat(result.code()).as(command).isEqualTo(3);
                }
            }
        }
    }

    @Test
    void anotherMemberWithTheModuleIsAskedIfTheOldestDoesNotAnswer() throws Exception {
        try (TestCluster other = new TestCluster("")) {
            other.start("front", "");
            Node oldest = other.startWithCalls("shop");
            keepCalling(other.startWithCalls("shop"), "front", Outcome.ERROR);
            ClusterClient client = new ClusterClient(
                    NodeConfig.local().cluster("test").seeds(other.address(0).toString()));
            ClusterView stale = client.view();
            other.kill(oldest);

            assertThat(ClusterDiagnosis.of(client, stale).lines())
                    .anyMatch(it -> it.contains("of the calls to front fail"));
        }
    }

    @Test
    void aServiceThatStoppedBeforeTheFirstMemberWithTheModuleStartedIsStillDown() {
        try (TestCluster other = new TestCluster(KEY)) {
            other.start("front", "");
            other.stop(other.start("visits", ""));
            other.startWithCalls("shop");

            Result result = other.run("services");

            assertThat(result.out()).containsOnlyOnce("visits has no instance");
            assertThat(result.code()).isOne();
        }
    }

    /** Calls a service as Spring's own load balancer does, without counting. */
    private static ServiceCalls<?> plainCaller(String service) {
        ServiceCalls<Target> calls = new ServiceCalls<>(service, it -> it, any -> "", Rules.DEFAULT, () -> 0.5);
        calls.markCalled(Long.MAX_VALUE / 2); // later than any time in a test, so that it stays active
        return calls;
    }

    @Test
    void mermaidEscapesNames() {
        assertThat(cluster.run("calls", "--mermaid").out().lines())
                .containsExactly(
                        "flowchart LR",
                        "    n0[\"orders\"] -. failing .-> n1[\"stock\"]",
                        "    n2[\"shop\"] --> n3[\"cart\"]",
                        "    n2[\"shop\"] --> n4[\"end#34;#93;#60;b#62;\"]",
                        "    n2[\"shop\"] -. failing .-> n0[\"orders\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "services, stock",
        "services stock, stock",
        "services shop, orders",
        "explain stock, stock",
        "explain orders, stock",
        "calls --all, stock"
    })
    void otherCommandsReportFailingCalls(String command, String first) {
        Result result = cluster.run(command.split(" "));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out().lines().filter(it -> it.contains("of the calls")))
                .first()
                .asString()
                .startsWith("100 % of the calls to " + first + " fail");
    }

    @ParameterizedTest
    @ValueSource(strings = {"services", "calls"})
    void aForwardedPortIsEnoughToLearnOfAnOutage(String command) throws IOException {
        try (Relay relay = new Relay(cluster.address(2))) {
            Result result = cluster.run(command, "--seed", relay.address());

            assertThat(result.code()).isOne();
            assertThat(result.out())
                    .contains("100 % of the calls to stock fail")
                    .doesNotContain("may be missing");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"services cart", "explain cart"})
    void aCrashedInstanceIsListedBesideItsRunningSibling(String command) {
        Result result = cluster.run(command.split(" "));

        assertThat(result.code()).isZero();
        assertThat(result.out()).containsPattern("cart-4 .* up ").containsPattern("cart-5 .* dead .* it died at");
    }
}
