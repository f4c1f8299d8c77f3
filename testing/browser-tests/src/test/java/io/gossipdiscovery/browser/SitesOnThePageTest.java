package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The page of an application that is no link node shows the other sites. */
@RequiresChromium
class SitesOnThePageTest {
    private static final String MARKUP = "<img src=x onerror=alert(1)> *west* uses another key";

    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void thePageFollowsFailoverAndADisconnectedSite() {
        cluster.start("edge", "1.0.0", 1, 1);
        cluster.start("orders", "2.4.0", 1, 3);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("main:not(:has(#sites))", "3 services are up.");
        browser.await(".counts", "5 up");

        cluster.link("edge-1", "west", State.LINKED, "");
        cluster.imports("edge-1", "orders", 6, new Instance.Remote("west", false, true, 0));
        cluster.imports("edge-1", "ledger", 2042, new Instance.Remote("west", true, false, 0));
        browser.await(".sites", "2 services, 2,048 instances");
        browser.await(".sites", "round trip 82 ms. Link node: edge-1.Only one link node works.");
        browser.await(".sites", "orders--west 6 instances for failover: all on standby.");
        browser.await("main:not(:has(#not-called))", "3 services are up.");
        browser.await(".counts", "5 up");
        browser.await("header", "production in east");

        cluster.link("edge-1", "west", State.LINKED, "west does not export stock");
        browser.await("h1", "Site west is not fully usable. Reason: west does not export stock.");

        cluster.link("edge-1", "west", State.DISCONNECTED, MARKUP);
        browser.await("h1", "Site west is disconnected. Reason: " + MARKUP);
        browser.await(".sites .warning", MARKUP);
        browser.await(".sites", "all kept as a last resort, because the site is disconnected");

        cluster.link("edge-1", "west", State.LINKED, "");
        cluster.kill("orders-2");
        cluster.kill("orders-3");
        cluster.leave("orders-1");
        browser.await("h1:not(.alarm)", "orders fails over to west");
        browser.await(".large-tiles", "None here, all calls go to west");
        assertThat(browser.accessibilityProblems()).isEmpty();

        browser.search("ledger");
        browser.await("h1", "Found 1 imported service.");
        browser.search("orders");
        cluster.kill("edge-1");
        browser.await("h1.alarm", "Those in west are only a last resort.");
        browser.await(".sites", "no link node of east replies");

        cluster.failToCall("stock--west");
        browser.search("stock");
        browser.await("#not-called + ul", "No instance is imported from the site west");
        assertThat(browser.consoleMessages()).isEmpty();
    }
}
