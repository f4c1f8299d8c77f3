package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.calls.MissingServiceTracker.Found;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A problem that one node announces changes the exit code of commands that ask another node. */
class ExitCodesTest {

    private final TestCluster cluster = new TestCluster("");
    private final GossipDiscovery asked = cluster.start("shop", "");

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void anOpenBridgeIsAProblemOfAMemberButNotOfAService() {
        ProblemKind kind = ProblemKind.BRIDGE_OPEN;
        Node bridge = cluster.start("edge", "");

        bridge.announcer().announce(kind, Optional.of("Some detail."));

        awaitProblems(1);
        Result members = cluster.run("members");
        assertThat(members.out()).contains("The bridge edge-2 is open", "Some detail.");
        assertThat(members.code()).isOne();
        assertThat(cluster.run("members", "--json").out()).contains("\"problems\":[\"bridge ");
        assertThat(cluster.run("services").code()).isZero();

        bridge.announcer().announce(kind, Optional.empty());

        awaitProblems(0);
        assertThat(cluster.run("members").code()).isZero();
        assertThat(cluster.run("services").code()).isZero();
    }

    @Test
    void anApplicationOfWhichNoMemberAnswersLeavesTheAnswerOpen() {
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        cluster.startWithCalls("cart");
        cluster.startWithCalls("stock").messaging().respond("gossip-discovery.calls", query -> never.join());

        Result result = cluster.run("services");
        never.complete(null);

        assertThat(result.out()).contains("No member of stock reports its outgoing calls.");
        assertThat(result.code()).isEqualTo(3);
    }

    @Test
    @Tag("slow")
    void aCallToAServiceThatHasNeverJoinedIsPrintedButIsNoAlarm() {
        Node orders = cluster.start("orders", "");
        orders.callers()
                .missingServices()
                .add("stock", Found.NOWHERE, Instant.now().minusSeconds(2));
        orders.callers().missingServices().add("stock", Found.NOWHERE, Instant.now());
        cluster.awaitEverywhere(it -> !it.problems().isEmpty());
        String entry = "orders calls stock, which has no instance.";

        for (String command : List.of("services", "services orders", "services STOCK", "explain stock")) {
            Result result = cluster.run(command.split(" "));
            assertThat(result.out()).as(command).containsOnlyOnce(entry).doesNotContain("No service");
            assertThat(result.code()).as(command).isEqualTo(command.matches("(?i).*stock") ? 1 : 0);
        }
        assertThat(cluster.run("services", "shop").out()).doesNotContain("stock");
        Result members = cluster.run("members");
        assertThat(members.out()).doesNotContain("PROBLEMS");
        assertThat(members.code()).isZero();

        cluster.startWithCalls("cart");
        assertThat(cluster.run("services").out()).containsOnlyOnce(entry);
        cluster.start("stock", "");
        TestCluster.await(() -> !cluster.run("services").out().contains(entry));
    }

    @Test
    @Tag("slow")
    void tcpThatCarriesOnlySmallPackets() {
        GossipDiscovery stock = cluster.startWithoutLargeTcp("stock");

        stock.messaging().publish("large", new byte[3000]);

        awaitProblems(1);
        for (String command : new String[] {"reach", "members"}) {
            Result result = cluster.run(command);
            assertThat(result.out()).contains(asked.self().address() + " does not receive TCP data from stock-2 at ");
            assertThat(result.code()).isOne();
        }
    }

    private void awaitProblems(int count) {
        TestCluster.await(() ->
                asked.members().stream().mapToInt(it -> it.problems().size()).sum() == count);
    }
}
