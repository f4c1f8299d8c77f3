package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.listed;
import static io.gossipdiscovery.network.sites.Fact.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.RequiresNamespaces;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests a link through a proxy that replays and alters its answers. */
@RequiresNamespaces(wires = true)
class HostileProxyIT {
    private static final int FORGED_ANSWERS = 6;

    @Test
    void replayedAndAlteredAnswersChangeNothing() throws IOException {
        try (Sites sites = new Sites("eu", "us")) {
            linkThroughProxy(sites);
            sites.register("us", "ledger", 3, 4);
            sites.await("eu", listed("ledger--us"), sites.hosts("us", 3, 4));
            sites.deregister("us", "ledger", 4);
            sites.await("eu", listed("ledger--us"), sites.hosts("us", 3));

            long attacked = System.nanoTime();
            sites.ask("us", 3, "proxy-mode REPLAY");
            sites.register("us", "ledger", 5);
            sites.await("eu", state("us"), "DISCONNECTED");
            long silent = System.nanoTime();
            awaitForgedAnswers(sites);
            sites.ask("us", 3, "proxy-mode ALTER");
            awaitForgedAnswers(sites);

            assertThat(sites.facts().values("eu", listed("ledger--us"), attacked))
                    .isEmpty();
            assertThat(sites.facts().values("eu", state("us"), silent)).isEmpty();

            sites.ask("us", 3, "proxy-mode RECORD");
            sites.await("eu", state("us"), "LINKED");
            sites.await("eu", listed("ledger--us"), sites.hosts("us", 3, 5));
        }
    }

    /** The proxy has both addresses at which eu expects the link nodes of us. */
    private static void linkThroughProxy(Sites sites) {
        sites.start("eu", 3, 4);
        sites.start("us", 3, 4, 5);
        sites.awaitStarted();
        sites.startLinks("us", 3, sites.link("us", "eu", "ledger", "", ""));
        String target = "http://" + sites.hosts("us", 3) + ":" + Wan.LINK_PORT;
        sites.ask("us", 3, "proxy " + sites.hosts("us", 1) + " " + target);
        sites.ask("us", 3, "proxy " + sites.hosts("us", 2) + " " + target);
        sites.startLinks("eu", 3, sites.link("eu", "us", "", "ledger", ""));
    }

    private static void awaitForgedAnswers(Sites sites) {
        RealCluster.await(
                "eu has got " + FORGED_ANSWERS + " forged answers",
                () -> Integer.parseInt(sites.ask("us", 3, "proxy-count")) >= FORGED_ANSWERS,
                () -> sites.ask("us", 3, "proxy-count"));
    }
}
