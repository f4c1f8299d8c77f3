package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.CallWindow;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.report.metrics.CallReport;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LaneCommandTest {

    private static final String KEY = EncryptionKey.generate();

    private final TestCluster cluster = new TestCluster(KEY);
    private final RunningNode shared = cluster.start("orders", "");
    private final RunningNode inLane = cluster.startInLane("orders", "pr-42");

    /** The start of a run: clearly before the calls, but not clearly before the preview. */
    private final Instant start = inLane.self().started().minusSeconds(2);

    @AfterEach
    void close() {
        inLane.close();
        cluster.close();
    }

    @Test
    void onlyTheKeyOfTheClusterYieldsTheHeader() {
        Result result = cluster.run("lane", "pr-42", "orders");
        assertThat(result.code()).isZero();
        assertThat(result.out()).startsWith("Gossip-Lane: ");
        assertThat(shared.laneHeaders()
                        .verify(result.out().strip().split(" ")[1])
                        .map(LaneHeader::services))
                .contains(Set.of("orders"));

        Result readOnly = cluster.runWithKey(EncryptionKey.readOnlyText(KEY), "lane", "pr-42", "orders");
        assertThat(readOnly.code()).isEqualTo(2);
        assertThat(readOnly.out()).isEmpty();
        assertThat(cluster.runWithKey(EncryptionKey.generate(), "lane", "pr-42", "orders")
                        .code())
                .isEqualTo(3);
        assertThat(cluster.run("lane", "PR 42", "orders").code()).isEqualTo(2);
        assertThat(cluster.run("lane", "pr-42").code()).isEqualTo(2);
        assertThat(cluster.run("lane", "pr-42", "orders,stock").code()).isEqualTo(2);
    }

    @Test
    void aMisspelledLaneOrServiceIsReported() {
        Result lane = cluster.run("lane", "pr-24", "orders");
        Result service = cluster.run("lane", "pr-42", "orders", "stok");

        assertThat(lane.code()).isOne();
        assertThat(lane.err()).contains("The lane pr-24 has no instance of orders", "Did you mean pr-42?");
        assertThat(service.code()).isOne();
        assertThat(service.err()).contains("has no instance of stok", "It has orders.");
    }

    @Test
    void eachNamedServiceNeedsACallAndNoCallMayFail() {
        call(balancerOf(shared), Outcome.CLIENT_ERROR, 0);

        awaitCheck("ORDERS", 0, "0 of 1 calls failed. Redirects: 0. Client errors (4xx): 1. Over 1 s: 0.");
        awaitCheck("stock orders", 1, "0 of 1 calls failed");

        call(balancerOf(inLane), Outcome.ERROR, 0);
        awaitCheck("orders", 1, "orders@pr-42: 1 of 2 calls failed.");
    }

    @Test
    void aCallThatHangsFailsTheCheck() {
        Balancer<String> balancer = balancerOf(shared);
        call(balancer, Outcome.SUCCESS, 0);
        balancer.start("10.0.0.1", System.nanoTime());

        awaitCheck("orders", 1, "Still waiting: 1.");
    }

    @Test
    void aSlowCallPassesAndIsShown() {
        long now = System.nanoTime();
        balancerOf(shared)
                .start("10.0.0.1", now - Duration.ofMillis(1500).toNanos())
                .end(Outcome.SUCCESS, now);

        awaitCheck("orders", 0, "Over 1 s: 1.");
    }

    @Test
    void theCallsOfAnEarlierRunDoNotCount() {
        Balancer<String> balancer = balancerOf(shared);
        call(balancer, Outcome.ERROR, 300);
        call(balancer, Outcome.SUCCESS, 300);

        assertThat(check(start, "orders").code()).isOne();
        assertThat(check(start, "orders").out()).contains("Run the direct caller in the lane too");

        call(balancer, Outcome.SUCCESS, 0);
        awaitCheck("orders", 0, "0 of 1 calls failed");

        call(balancer, Outcome.SUCCESS, 0);
        assertThat(check(Instant.now(), "orders").code()).as("the next run").isOne();
    }

    @Test
    void aMissingOrTruncatedAnswerIsNoSuccess() {
        Balancer<String> balancer = balancerOf(shared);
        call(balancer, Outcome.SUCCESS, 0);
        Map<String, CallWindow> tooMany = new HashMap<>();
        for (int i = 0; i <= CallReport.MAX_SERVICES; i++) {
            tooMany.put("stock@pr-" + i, balancer.window());
        }
        inLane.diagnostics().setLaneCalls(() -> tooMany);
        assertThat(check(start, "orders").code()).isEqualTo(3);
        inLane.diagnostics().setLaneCalls(Map::of);
        awaitCheck("orders", 0, "0 of 1 calls failed");

        // The port of this instance stays open, so its application may still make calls.
        Instance shop =
                Instance.of("shop", "shop-1", "127.0.0.1", cluster.address(0).port());
        RunningNode silent = cluster.startApart("127.0.0.1", 0, shop);
        TestCluster.await(() -> !shared.catalog().all("shop").isEmpty());
        silent.close();

        Result result = check(start, "orders");
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.out())
                .contains("no complete answer from " + silent.self().address());
    }

    @Test
    void thePreviewAndTheCountsMustCoverTheWholeRun() {
        call(balancerOf(shared), Outcome.SUCCESS, 0);

        assertThat(check(start.plusSeconds(3600), "orders").code()).isEqualTo(2);
        assertThat(check(start.minusSeconds(900), "orders").code()).isEqualTo(2);
        assertThat(check(inLane.self().started().minusSeconds(10), "orders").code())
                .isOne();

        inLane.close();
        TestCluster.await(() -> shared.catalog().lanes().isEmpty());
        assertThat(check(start, "orders").code()).isOne();
        assertThat(check(start, "orders").out()).contains("Has it crashed or restarted");
    }

    /**
     * Asks until the counts appear, because after a slow answer, the check cannot be sure that a
     * call came after the start.
     */
    private void awaitCheck(String services, int code, String counts) {
        TestCluster.await(() -> {
            Result result = check(start, services);
            boolean hasCounts = result.out().contains(counts);
            if (hasCounts) {
                assertThat(result.code()).as(result.out()).isEqualTo(code);
            }
            return hasCounts;
        });
    }

    private Result check(Instant start, String services) {
        String command = "lane pr-42 " + services + " --called-since " + start;
        return cluster.runWithKey(EncryptionKey.readOnlyText(KEY), command.split(" "));
    }

    private static Balancer<String> balancerOf(RunningNode caller) {
        Balancer<String> balancer = new Balancer<>(host -> new Target(host, 80), () -> 0.5, Duration.ZERO, false);
        caller.diagnostics().setLaneCalls(() -> Map.of("orders@pr-42", balancer.window()));
        return balancer;
    }

    private static void call(Balancer<String> balancer, Outcome outcome, int secondsAgo) {
        long time = System.nanoTime() - Duration.ofSeconds(secondsAgo).toNanos();
        balancer.start("10.0.0.1", time).end(outcome, time);
    }

    @Test
    void waitCountsEitherTheLaneOrTheSharedInstances() {
        assertThat(cluster.run("wait", "orders", "--lane", "pr-42").out())
                .contains("2 of 2 nodes would call at least 1 instance of orders in the lane pr-42");
        assertThat(cluster.run("wait", "orders", "--lane", "pr-43", "--timeout", "0")
                        .code())
                .isOne();
        assertThat(cluster.run("wait", "orders", "--instances", "2", "--timeout", "0")
                        .code())
                .isOne();
        assertThat(cluster.run("wait", "orders").out()).contains("1 of 1 nodes");
    }

    @Test
    @Tag("slow")
    void whatALaneAnnouncesIsOnlyItsOwnProblem() {
        inLane.diagnostics().addSetting("spring-boot", "newer");
        inLane.externalInstances().announce(ProblemKind.BRIDGE_OPEN, Optional.of("It has no token."));
        TestCluster.await(() -> !inLane.diagnostics().problems().isEmpty());
        TestCluster.await(
                () -> shared.members().stream().anyMatch(it -> !it.problems().isEmpty()));

        assertThat(shared.diagnostics().problems()).isEmpty();
        assertThat(cluster.run("members").code()).isZero();
        assertThat(cluster.run("settings").code()).isZero();
    }

    @Test
    void aLaneIsListedAndItsCrashChangesNoExitCode() {
        assertThat(cluster.run("services").out()).containsPattern("orders@pr-42 .* only by lane requests");
        assertThat(cluster.run("members").out()).contains("orders-2@pr-42");

        inLane.close();
        TestCluster.await(() -> shared.catalog().lanes().isEmpty());

        for (Result it : new Result[] {cluster.run("services"), cluster.run("services", "orders")}) {
            assertThat(it.out()).doesNotContain("pr-42");
            assertThat(it.code()).isZero();
        }
        assertThat(cluster.run("wait", "orders", "--lane", "pr-42", "--timeout", "0")
                        .code())
                .isOne();
        assertThat(shared.diagnostics().terminatedInstances()).isEmpty();
    }
}
