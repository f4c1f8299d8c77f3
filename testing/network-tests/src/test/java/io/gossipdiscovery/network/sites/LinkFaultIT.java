package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.links;
import static io.gossipdiscovery.network.sites.Fact.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.RequiresNamespaces;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The site eu imports "ledger" from us, and its service "orders" fails over to us. In each site,
 * the nodes 1 and 2 are the link nodes.
 *
 * <p>With {@code -Dnetwork.links-down-seconds=600}, the link nodes stay down for ten minutes.
 */
@RequiresNamespaces(wires = true)
@Tag("release")
class LinkFaultIT {
    private static final List<String> SITES = List.of("eu", "us");
    private static final Duration DOWN_TIME = Duration.ofSeconds(Long.getLong("network.links-down-seconds", 5));

    @Test
    void aFailoverThatWouldNotWorkIsReported() throws IOException {
        try (Sites sites = new Sites("eu", "us")) {
            link(sites);
            assertHealthy(sites);

            sites.wan().closePort(Wan.SERVICE_PORT);
            assertReported(sites, "cannot connect to these services in us: ledger");
            sites.wan().openPort("tcp", Wan.SERVICE_PORT);
            assertHealthy(sites);

            sites.deregister("us", "orders", 4);
            assertReported(sites, "us has no instance of orders");
        }
    }

    @Test
    void noCallFailsWhileAllLinkNodesAreKilled() throws IOException {
        // The link nodes of a site share a JVM.
        noCallFailsAfter("killed", sites -> SITES.forEach(site -> sites.kill(site, 1)));
    }

    @Test
    void noCallFailsWhileAllLinkNodesAreStopped() throws IOException {
        noCallFailsAfter("stopped", sites -> {
            for (String site : SITES) {
                sites.stopLinkNode(site, 1);
                sites.stopLinkNode(site, 2);
            }
        });
    }

    @Test
    void noCallFailsWhileASiteIsDrainedAndBroughtBack() throws IOException {
        try (Sites sites = Sites.three()) {
            sites.register("us", "orders", 3, 4);
            sites.register("ap", "orders", 3, 4);
            sites.await("eu", called("orders"), sites.hosts("us", 3, 4));

            Calls calls = sites.callDuring("eu", 3, "orders", () -> {
                sites.setWeight("us", 0);
                sites.await("eu", called("orders"), sites.hosts("ap", 3, 4));

                // A drained site is still the last resort.
                sites.deregister("ap", "orders", 3, 4);
                sites.await("eu", called("orders"), sites.hosts("us", 3, 4));
                sites.register("ap", "orders", 3, 4);
                sites.await("eu", called("orders"), sites.hosts("ap", 3, 4));

                sites.setWeight("us", 100);
                sites.await("eu", called("orders"), sites.hosts("us", 3, 4));
            });

            System.out.printf("A site was drained and brought back: %s%n", calls);
            assertThat(calls.failed()).as("%s", calls).isZero();
        }
    }

    private static void noCallFailsAfter(String name, Consumer<Sites> fault) throws IOException {
        try (Sites sites = new Sites("eu", "us")) {
            link(sites);
            long beginning = System.nanoTime();
            Calls calls = sites.callDuring("eu", 3, "ledger--us", () -> {
                fault.accept(sites);
                SITES.forEach(site -> sites.await(site, Fact.MEMBERS, "2"));
                RealCluster.pause(DOWN_TIME);
            });
            System.out.printf("All link nodes %s for %s: %s%n", name, DOWN_TIME, calls);
            assertThat(calls.failed()).as("%s", calls).isZero();
            assertThat(sites.facts().values("eu", called("ledger--us"), beginning))
                    .doesNotContain("");

            // An import that has really ended still loses its calls.
            sites.kill("us", 3);
            sites.await("eu", called("ledger--us"), "");
        }
    }

    private static void assertHealthy(Sites sites) {
        sites.await("eu", problems("us"), "");
        ChildProcess.Result answer = sites.gossip("eu", "sites");
        assertThat(answer.exitCode()).as(answer.output()).isZero();
    }

    private static void assertReported(Sites sites, String problem) {
        sites.awaitThat("eu", problems("us"), it -> it.contains(problem));
        ChildProcess.Result answer = sites.gossip("eu", "sites");
        assertThat(answer.output()).contains("linked", problem);
        assertThat(answer.exitCode()).as(answer.output()).isOne();
    }

    private static void link(Sites sites) {
        for (String site : SITES) {
            sites.start(site, 1, 2);
            sites.start(site, 3, 4);
        }
        sites.awaitStarted();
        SITES.forEach(site -> sites.await(site, Fact.MEMBERS, "4"));
        sites.register("eu", "orders", 4);
        sites.register("us", "orders", 4);
        sites.register("us", "ledger", 3, 4);
        for (int node = 1; node <= 2; node++) {
            sites.startLinks("us", node, sites.link("us", "eu", "ledger,orders", "", ""));
            sites.startLinks("eu", node, sites.link("eu", "us", "", "ledger", "orders"));
        }
        sites.await("eu", links("us"), "2");
        sites.await("eu", called("ledger--us"), sites.hosts("us", 3, 4));
        sites.await("eu", called("orders--us"), sites.hosts("us", 4));
    }
}
