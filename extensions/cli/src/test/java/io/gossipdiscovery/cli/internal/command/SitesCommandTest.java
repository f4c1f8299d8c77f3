package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.command.DiffCommand.Difference;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.model.SiteLink.State;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands ask a node that is no link node. Site us has three orders, and a ledger. */
@Tag("slow")
class SitesCommandTest {
    private final TestCluster cluster = new TestCluster("kW6m0PNm3WbmYc1nYg9hLr0lQyJm7S2cXo5vT8aUeZk=");
    private RunningNode orders;
    private RunningNode link;

    @BeforeEach
    void link() {
        orders = cluster.start("orders", "");
        link = cluster.start("edge", "");
        announce(State.CONNECTING, "");
        for (int i = 1; i <= 3; i++) {
            register("orders", "orders-" + i, i, new Instance.Remote("us", false, true, 0));
        }
        register("ledger", "ingress", 4, new Instance.Remote("us", true, false, 5));
        announce(State.LINKED, "");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void sitesSaysWhetherTheLinksWorkAndNeedsOnlyTheReadOnlyKey() {
        String key = cluster.run("read-only-key").out();
        assertResult(
                cluster.runWithKey(key, "sites"),
                0,
                "This site is eu.",
                "us    linked  2026-01-02T03:04:05Z  80 ms       1 of 1 work  2 services, 8 instances",
                "us: only one link node works");
        assertResult(cluster.run("sites", "us"), 0, "Imported: orders--us");
        assertResult(cluster.run("sites", "ap"), 1, "No other site is called ap.");
        assertThat(cluster.run("members").out()).contains("(link to us)").doesNotContain("external");

        announce(State.LINKED, "us does not export stock");
        assertResult(cluster.run("sites"), 1, "Site us is not fully usable. Reason: us does not export stock.");

        announce(State.DISCONNECTED, "");
        assertResult(cluster.run("sites", "--json"), 1, "\"state\":\"disconnected\"", "\"instances\":8");
        assertResult(cluster.run("services"), 0, "See: sites");
        assertResult(cluster.run("services", "orders"), 0, "no: its site is disconnected");
        assertResult(cluster.run("services", "ledger--us"), 1, "yes, but its site is disconnected");
        assertResult(cluster.run("wait", "ledger--us", "--timeout", "0"), 1, "0 of 1");

        cluster.kill(link);
        assertResult(cluster.run("sites"), 1, "Site us is disconnected. Reason: no link node of eu replies.");
    }

    @Test
    void failoverIsShownAndHidesNoOutage() {
        Instance own = orders.registered().get(0);
        assertResult(cluster.run("explain", "orders-2--us"), 1, "is not needed now", "site us");
        assertResult(cluster.run("services", "orders--eu"), 0, "orders-1");

        assertResult(cluster.run("wait", "orders", "--instances", "2", "--timeout", "0"), 1, "1 of 2");

        orders.deregister(own);
        TestCluster.await(() -> link.catalog().all("orders").isEmpty());
        String failover = "orders: none here, all calls go to us";
        assertResult(cluster.run("services"), 1, "orders fails over to us");
        assertResult(cluster.run("sites"), 0, failover);
        assertResult(cluster.run("sites", "--json"), 0, "\"shares\":{\"orders\":1.0");
        assertResult(cluster.run("services", "orders"), 1, "orders fails over to us");
        assertResult(cluster.run("explain", "orders"), 0, "2 of 2 nodes would call", "orders fails over to us");
        assertResult(cluster.run("explain", "orders-1"), 1, "was deregistered");
        assertResult(cluster.run("wait", "orders", "--timeout", "0"), 1, "No node knows an instance");
        assertResult(cluster.run("wait", "orders--us", "--instances", "3"), 0, "2 of 2 nodes");
        assertResult(cluster.run("wait", "ledger--us", "--instances", "5"), 0, "2 of 2 nodes");

        announce(State.DISCONNECTED, "");
        assertResult(cluster.run("explain", "orders"), 1, "Those in us are only a last resort.");
    }

    @Test
    void aServiceWhoseOnlyImportCannotBeCalledHasNoInstance() {
        Instance tax = Instance.of("tax", "tax-1", "10.9.0.9", 80).withRemote(new Instance.Remote("us", true, true, 0));
        link.externalInstances().register(tax.withStatus(InstanceStatus.OUT_OF_SERVICE), ExternalState.ELSEWHERE);
        TestCluster.await(() -> !orders.catalog().remote("tax").isEmpty());

        assertResult(cluster.run("services"), 1, "tax has no instance. Those in other sites cannot be called.");
    }

    @Test
    void drainedSitesAreShownAndAreNoProblem() {
        register("orders", "orders-2", 2, new Instance.Remote("us", true, true, 0, 0));
        SiteLink report = new SiteLink("eu", "us", 0, State.LINKED, Instant.EPOCH, Duration.ZERO, "", 30);
        announce(report);

        assertResult(
                cluster.run("sites"),
                0,
                "eu is drained, and takes 30 % of its usual failover calls.",
                "us is drained, and is only a last resort.");
        assertResult(cluster.run("sites", "--json"), 0, "\"weight\":0", "\"homeWeight\":30");
    }

    @Test
    void watchAndDiffSeeADisconnectedSiteAsOneChange() {
        SortedMap<String, String> before = facts();

        announce(State.DISCONNECTED, "us does not answer");

        assertThat(DiffCommand.differences(before, facts()))
                .containsExactly(new Difference("site us", "linked", "disconnected, us does not answer"));
        assertThat(before)
                .containsEntry("instance orders--us/orders-2 at 10.9.0.2:80", "up")
                .containsEntry("service orders", "no calls leave this site");
    }

    private SortedMap<String, String> facts() {
        return new ClusterView(orders.self().address(), orders.members(), orders.catalog()).facts();
    }

    private void register(String service, String id, int host, Instance.Remote remote) {
        Instance instance = Instance.of(service, id, "10.9.0." + host, 80).withRemote(remote);
        link.externalInstances().register(instance, ExternalState.ELSEWHERE);
    }

    private void announce(State state, String problem) {
        Instant since = Instant.parse("2026-01-02T03:04:05Z");
        announce(new SiteLink("eu", "us", 0, state, since, Duration.ofMillis(80), problem));
    }

    private void announce(SiteLink report) {
        link.externalInstances().announce(report);
        TestCluster.await(
                () -> orders.members().stream().anyMatch(it -> it.links().contains(report)));
    }

    private static void assertResult(Result result, int code, String... texts) {
        assertThat(result.out()).as(result.err()).contains(texts);
        assertThat(result.code()).as(result.out()).isEqualTo(code);
    }
}
