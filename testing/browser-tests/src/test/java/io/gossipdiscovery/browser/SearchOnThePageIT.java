package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searching and navigating while instances come and go. */
@RequiresChromium
@Tag("browser")
class SearchOnThePageIT {
    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    @Tag("release")
    void aSearchFollowsAnInstanceOfTheOlderVersionThroughARollout() {
        cluster.start("orders", "1.0", 1, 2);
        browser.open(cluster.url("/actuator/gossip"));
        // Versions that start at the same time are no rollout.
        browser.await("h1", "All 3 instances are up.");
        cluster.start("orders", "2.0", 3, 3);
        cluster.announce("orders-3", InstanceStatus.STARTING);
        browser.await("h1", "orders rollout to 2.0: 0 of 2 done.");

        browser.click("[data-fact='state:up']");
        browser.await("h1", "All 3 instances are up.");
        browser.open(cluster.url("/actuator/gossip?q=orders-1"));
        browser.await("h1", "orders-1 has been up");
        cluster.leave("orders-1");

        browser.await("h1", "No running instance matches.");
        browser.await(".last-hour", "orders-1 stopped.");
        browser.search("orders state:dead");
        browser.await("h1:not(:has(button))", "No instance matches.");
        browser.search("ordrs");
        browser.await("h1", "Did you mean orders?");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void backReturnsToTheOverview() {
        cluster.start("orders", "1.0", 1, 2);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1", "Both services are up.");

        browser.click("h3 [data-query='orders']");
        browser.await("h1", "Both instances are up.");
        browser.back();
        browser.await("h1", "Both services are up.");

        browser.search("gateway");
        browser.await("h1", "gateway-1 has been up");
        browser.back();
        browser.await("h1", "Both services are up.");
    }

    @Test
    @Tag("release")
    void theLastHourTellsAnOutageThatHasEnded() throws IOException {
        cluster.start("orders", "1.0", 1, 1);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1", "Both services are up.");
        cluster.start("shop", "1.0", 1, 1);
        cluster.leave("orders-1");
        cluster.keepMissing("shop-1", "orders");
        // A miss is announced after more than a second, so the outage is long enough to be shown.
        browser.await("h1.alarm", "shop calls orders.");

        cluster.start("orders", "1.0", 2, 2);

        browser.await(".last-hour", "orders had no instance for");
        assertThat(browser.text(".last-hour")).containsPattern("from [\\d:]{8} to [\\d:]{8}");
        Files.write(Path.of("target", "outage-ended.png"), browser.picture("body", ".last-hour"));
    }
}
