package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page answers the first question on call: which services cannot be called? */
@RequiresChromium
@Tag("browser")
class ServicesOnThePageIT {
    private static final String ALARM = "h1.alarm";
    private static final String CALM = "h1:not(.alarm)";
    private static final String AMBER = "h1.amber";

    private final Cluster cluster = new Cluster(127);
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void aServiceWithoutInstancesIsTheHeadline() throws IOException {
        cluster.start("customers", "4.1.0", 1, 2);
        cluster.start("vets", "4.1.0", 1, 1);
        cluster.start("visits", "4.1.0", 1, 1);
        cluster.awaitCallable(5);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(CALM, "All 4 services are up.");

        cluster.keepMissing("vets-1", "stock");
        browser.await(AMBER + ":not(:has(button))", "vets calls stock, which has no instance.");
        save("of-another");
        cluster.failToCall("custmers");
        browser.await("main:has(.large-tiles [href='#unknown'])", "gateway calls custmers, which has no instance.");
        browser.await("main:not(:has(.alarm, #not-called, [href='#absent']))", "Did you mean customers?");
        save("own");
        browser.search("stock");
        browser.await(AMBER, "vets calls stock, which has no instance.");
        browser.click("[aria-label='Clear the search']");
        cluster.start("stock", "1.0.0", 1, 1);
        browser.await("main:not(:has(#problems)) " + AMBER, "gateway calls custmers");

        cluster.awaitLifelines();
        cluster.kill("customers-2");
        browser.await(CALM, "customers-2 has crashed");
        browser.await("h1", "Calls go to the other instance of customers.");
        browser.await(".rows", "Connection refused. Its process ended");
        browser.click("h1 button");
        browser.await("aside", "How it was detected");
        browser.click("[data-close]");

        cluster.leave("visits-1");
        browser.await("#not-called + ul", "Its last instance, visits-1, stopped");
        cluster.failToCall("visits");
        browser.await(ALARM + ":has([data-query='visits'])", "gateway calls visits.");
        browser.await(ALARM + " .fact", "visits has no instance.");

        cluster.kill("vets-1");
        browser.await(".large-tiles [data-show='vets-1']", "dead since");
        cluster.startInPlaceOf("vets-1", "admin", "1.0.0");
        browser.await(".large-tiles", "admin-1");
        cluster.failToCall("vets");
        browser.await(ALARM, "2 services have problems: vets and visits.");
        browser.await("#problems + ul", "vets has no instance. Since");
        browser.await("#problems + ul", "visits has no instance");
        assertThat(browser.accessibilityProblems()).isEmpty();
        save("outages");
        browser.click(".large-tiles [data-show='vets-1'] small");
        browser.await("aside", "Declared dead");

        browser.search("visits");
        browser.await(ALARM, "visits has no instance. Since");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void eachProgramOfAnAgentHasItsOwnPanel() {
        cluster.start("stock", "5.0.3", 1, 1);
        Instance db = Instance.of("db", "db-1", "127.0.0.1", 5432).withMetadata("management.port", "-1");
        cluster.register("stock-1", db.withStatus(InstanceStatus.DOWN));
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(".large-tiles", "db-1");

        browser.click(".tile[data-show='stock-1']");
        browser.await("#panel-title", "stock-1 is up");
        browser.click("[data-close]");
        browser.click(".tile[data-show='db-1']");
        browser.await("#panel-title", "db-1 is down");

        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void theStepsToTryDoNotComeBackWhenAClusterShrinks() {
        cluster.start("stock", "5.0.3", 1, 1);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("main:has(#try-it)", "Both services are up.");

        cluster.start("stock", "5.0.3", 2, 5);
        browser.await(".counts", "6 up");
        for (int i = 2; i <= 5; i++) {
            cluster.leave("stock-" + i);
        }
        browser.await("main:not(:has(#try-it)) .counts", "2 up");

        cluster.announce("stock-1", InstanceStatus.OUT_OF_SERVICE);
        // An operator has done this on purpose and no call fails, so it is no alarm.
        browser.await("h1:not(.alarm)", "stock has no healthy instance");
    }

    private void save(String name) throws IOException {
        Files.write(Path.of("target", "missing-" + name + ".png"), browser.picture("body", ".last-hour"));
    }
}
