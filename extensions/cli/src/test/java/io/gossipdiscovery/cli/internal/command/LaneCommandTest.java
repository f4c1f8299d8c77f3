package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.LaneMark;
import io.gossipdiscovery.model.ProblemKind;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.Set;

class LaneCommandTest {

    private static final String KEY = EncryptionKey.generate();

    private final TestCluster cluster = new TestCluster(KEY);
    private final RunningNode shared = cluster.start("orders", "");
    private final RunningNode inLane = cluster.startInLane("orders", "pr-42");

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
        assertThat(
                        shared.laneMarks()
                                .verify(result.out().strip().split(" ")[1])
                                .map(LaneMark::services))
                .contains(Set.of("orders"));

        Result readOnly =
                cluster.runWithKey(EncryptionKey.readOnlyText(KEY), "lane", "pr-42", "orders");
        assertThat(readOnly.code()).isEqualTo(2);
        assertThat(readOnly.out()).isEmpty();
        assertThat(cluster.runWithKey(EncryptionKey.generate(), "lane", "pr-42", "orders").code())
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
        assertThat(lane.err())
                .contains("The lane pr-24 has no instance of orders", "Did you mean pr-42?");
        assertThat(service.code()).isOne();
        assertThat(service.err()).contains("has no instance of stok", "It has orders.");
    }

    @Test
    void waitCountsEitherTheLaneOrTheSharedInstances() {
        assertThat(cluster.run("wait", "orders", "--lane", "pr-42").out())
                .contains(
                        "2 of 2 nodes would call at least 1 instance of orders in the lane pr-42");
        assertThat(cluster.run("wait", "orders", "--lane", "pr-43", "--timeout", "0").code())
                .isOne();
        assertThat(cluster.run("wait", "orders", "--instances", "2", "--timeout", "0").code())
                .isOne();
        assertThat(cluster.run("wait", "orders").out()).contains("1 of 1 nodes");
    }

    @Test
    void whatALaneAnnouncesIsOnlyItsOwnProblem() {
        inLane.diagnostics().addSetting("spring-boot", "newer");
        inLane.externalInstances()
                .announce(ProblemKind.BRIDGE_OPEN, Optional.of("It has no token."));
        TestCluster.await(() -> !inLane.diagnostics().problems().isEmpty());
        TestCluster.await(() -> shared.members().stream().anyMatch(it -> !it.problems().isEmpty()));

        assertThat(shared.diagnostics().problems()).isEmpty();
        assertThat(cluster.run("members").code()).isZero();
        assertThat(cluster.run("settings").code()).isZero();
    }

    @Test
    void aLaneIsListedAndItsCrashChangesNoExitCode() {
        assertThat(cluster.run("services").out())
                .containsPattern("orders@pr-42 .* only by marked requests");
        assertThat(cluster.run("members").out()).contains("orders-2@pr-42");

        inLane.close();
        TestCluster.await(() -> shared.catalog().lanes().isEmpty());

        for (Result it :
                new Result[] {cluster.run("services"), cluster.run("services", "orders")}) {
            assertThat(it.out()).doesNotContain("pr-42");
            assertThat(it.code()).isZero();
        }
        assertThat(cluster.run("wait", "orders", "--lane", "pr-42", "--timeout", "0").code())
                .isOne();
        assertThat(shared.diagnostics().terminatedInstances()).isEmpty();
    }
}
