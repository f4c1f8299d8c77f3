package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.links;
import static io.gossipdiscovery.network.sites.Fact.listed;
import static io.gossipdiscovery.network.sites.Fact.problems;
import static io.gossipdiscovery.network.sites.Fact.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.RequiresNamespaces;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Faults between the sites of {@link Sites#three}. One story, because the start needs nine JVMs.
 */
@RequiresNamespaces(wires = true)
@Tag("release")
class ThreeSitesIT {
    private Sites sites;

    @Test
    void sitesSurviveCutsAndKills() throws IOException {
        long beginning = System.nanoTime();
        try (Sites three = Sites.three()) {
            sites = three;
            long linked = System.nanoTime();

            failoverFollowsTheWrittenOrder();
            aCutMovesCallsToTheNextSiteUntilItHeals();
            oneLinkNodeOfEachSiteIsKilled();
            theOtherLinkNodeIsKilledAndANewOneStarts();
            aWholeSiteIsKilled();

            assertThat(sites.wrongSuspicions(linked)).isEmpty();
            // The nodes do report suspicions.
            assertThat(sites.facts().values("eu", Fact.SUSPECTED, linked)).contains(sites.hosts("eu", 1));
            onlyExportsHaveLeftTheirSites(beginning);
        }
    }

    private void failoverFollowsTheWrittenOrder() {
        sites.register("eu", "orders", 4);
        sites.register("us", "orders", 4, 5);
        sites.register("ap", "orders", 5);
        sites.await("eu", listed("orders--us"), sites.hosts("us", 4, 5));
        sites.await("eu", listed("orders--ap"), sites.hosts("ap", 5));
        sites.await("ap", listed("orders--eu"), sites.hosts("eu", 4));
        ordersAreServedBy("eu", 4);

        sites.deregister("eu", "orders", 4);
        ordersAreServedBy("us", 4, 5);
        sites.await("ap", listed("orders--eu"), "");

        sites.deregister("us", "orders", 4, 5);
        ordersAreServedBy("ap", 5);

        sites.register("us", "orders", 4);
        ordersAreServedBy("us", 4);
    }

    private void aCutMovesCallsToTheNextSiteUntilItHeals() {
        sites.wan().cut("eu", "us");
        sites.await("eu", state("us"), "DISCONNECTED");
        sites.await("us", state("eu"), "DISCONNECTED");
        ordersAreServedBy("ap", 5);
        sites.await("eu", called("ledger--us"), sites.hosts("us", 3, 4));
        sites.deregister("us", "ledger", 4);
        sites.register("us", "ledger", 5);

        sites.wan().heal("eu", "us");
        sites.await("eu", links("us"), "2");
        sites.await("us", links("eu"), "2");
        sites.await("eu", listed("ledger--us"), sites.hosts("us", 3, 5));
        ordersAreServedBy("us", 4);
    }

    private void oneLinkNodeOfEachSiteIsKilled() {
        long killed = sites.kill("eu", 1);
        sites.kill("us", 2);
        sites.await("eu", Fact.MEMBERS, "4");
        sites.await("us", Fact.MEMBERS, "4");

        // Changes still arrive, in both directions.
        sites.register("us", "orders", 5);
        sites.register("eu", "orders", 4);
        sites.register("eu", "stock", 5);
        sites.await("eu", listed("orders--us"), sites.hosts("us", 4, 5));
        sites.await("us", listed("stock--eu"), sites.hosts("eu", 3, 4, 5));
        sites.await("ap", listed("orders--eu"), sites.hosts("eu", 4));
        sites.deregister("eu", "orders", 4);
        ordersAreServedBy("us", 4, 5);

        assertThat(sites.facts().values("eu", listed("ledger--us"), killed)).isEmpty();
        assertThat(sites.facts().values("eu", called("ledger--us"), killed)).isEmpty();
        assertThat(sites.facts().values("us", called("stock--eu"), killed)).containsOnly(sites.hosts("eu", 3, 4, 5));
    }

    private void theOtherLinkNodeIsKilledAndANewOneStarts() {
        long killed = sites.kill("eu", 2);
        sites.await("eu", Fact.MEMBERS, "3");
        sites.await("eu", state("us"), "DISCONNECTED");
        assertThat(sites.ask("eu", 3, "call 3 ledger--us")).isEqualTo("200 us");
        assertThat(sites.facts().values("eu", called("ledger--us"), killed)).isEmpty();
        sites.deregister("us", "ledger", 5);

        sites.startLinks(
                "eu",
                3,
                sites.link("eu", "us", "stock", "ledger,secrets", "ledger,orders"),
                sites.link("eu", "ap", "", "", "orders"));
        sites.await("eu", state("us"), "LINKED");
        sites.await("eu", state("ap"), "LINKED");
        sites.await("eu", listed("ledger--us"), sites.hosts("us", 3));
        ordersAreServedBy("us", 4, 5);
    }

    private void aWholeSiteIsKilled() {
        sites.awaitThat("eu", problems("us"), it -> it.contains("does not export secrets"));
        sites.kill("us", 1);
        sites.kill("us", 3);
        sites.await("eu", state("us"), "DISCONNECTED");
        ordersAreServedBy("ap", 5);
    }

    private void onlyExportsHaveLeftTheirSites(long beginning) {
        assertThat(sites.facts().since(beginning))
                .filteredOn(fact -> fact.topic().contains("secrets"))
                .extracting(Fact::site)
                .containsOnly("us");
        // eu has offered ledger and orders to ap while it had only imports of them.
        assertThat(sites.facts().since(beginning))
                .filteredOn(fact -> fact.site().equals("ap"))
                .noneMatch(fact -> fact.topic().contains("ledger"))
                .noneMatch(fact -> fact.value().contains(sites.wan().network("us")));
        assertThat(sites.facts().since(beginning))
                .filteredOn(fact -> fact.site().equals("us"))
                .noneMatch(fact -> fact.value().contains(sites.wan().network("ap")));
    }

    private void ordersAreServedBy(String site, int... nodes) {
        sites.await("eu", called("orders"), sites.hosts(site, nodes));
        assertThat(sites.ask("eu", 3, "call 3 orders")).isEqualTo("200 " + site);
    }
}
