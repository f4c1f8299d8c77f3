package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The cluster page in a browser, while members come and go. */
@RequiresChromium
class ClusterPageTest {
    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void showsThatAMemberDrains() {
        cluster.start("stock", "5.0.3", 1, 2);
        cluster.awaitCallable(3);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(".counts", "3 up");

        cluster.announce("stock-2", InstanceStatus.DRAINING);

        browser.await(".counts", "1 draining");
        browser.await("[data-show='stock-2']", "Finishing its calls before it stops.");
        assertPageIsClean();

        cluster.leave("stock-2");

        browser.await(".last-hour", "stopped");
        assertPageIsClean();
    }

    @Test
    void listsAsNotCalledWhatRoutingLeavesOut() {
        cluster.start("stock", "5.0.3", 1, 1);
        cluster.start("stock", Cluster.FILTERED_VERSION, 2, 2);
        cluster.start("stock", "5.0.3", 3, 3);
        cluster.announce("stock-1", InstanceStatus.DRAINING);
        browser.open(cluster.url("/actuator/gossip"));
        String list = "#not-called + ul";
        browser.await(list, "Excluded by an InstanceFilter of this application.");
        browser.await(list, "Finishing its calls before it stops.");

        cluster.announce("stock-3", InstanceStatus.OUT_OF_SERVICE);

        browser.await(list, "Taken out of service");
        browser.await(list + ":not(:has([data-show='stock-1']))", "stock-2");
        assertPageIsClean();
    }

    @Test
    void showsWhyInstancesGetFewerCalls() {
        cluster.start("stock", "5.0.3", 1, 4);
        cluster.awaitCallable(5);
        cluster.keepCalling("stock", "stock-3");
        browser.open(cluster.url("/actuator/gossip"));

        String list = "#called-less + ul ";
        browser.await(list + "[data-show='stock-3']", "calls got an error, a 4xx or a redirect; on the others, 0 of");
        browser.await(".large-tiles [data-show='stock-1']", "no requests measured");
        browser.await("h1", "gateway avoids stock-3.");

        browser.await(".last-hour", "got fewer calls from this application");
        browser.click("h1 button");
        browser.await("aside", "The log of stock-3");
        browser.search("stock");
        browser.await("h1", "All 4 are up.");
        assertPageIsClean();
    }

    @Test
    void comparesTheSettingsOfAllMembers() {
        cluster.start("stock", "5.0.3", 1, 2);
        cluster.awaitCallable(3);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(".counts", "3 up");
        browser.await("#compare + div", "All 2 other members have the same view");
        browser.click("[data-settings]");
        browser.await("#compare + div", "all 3 members had version");

        cluster.addFact("stock-1", "library", "1");
        cluster.addFact("stock-2", "library", "2");
        // The node shares one comparison for some seconds.
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    String shown = browser.text("#compare + div");
                    browser.click("[data-settings]");
                    return shown.contains("library");
                });
        assertPageIsClean();
    }

    @Test
    void showsAndSearchesALargeCluster() {
        cluster.start("stock", "5.0.3", 1, 1);
        cluster.awaitCallable(2);

        long start = System.nanoTime();
        browser.open(cluster.url("/large"));
        browser.await(".counts", "500 up");
        print("500 instances on the page", start);
        assertPageIsClean();

        start = System.nanoTime();
        browser.search("service-77");
        browser.await(".counts", "5 up");
        print("search", start);

        start = System.nanoTime();
        browser.click("[data-show='service-77-3']");
        browser.await("aside", "10.9.77.3:7946");
        print("explanation", start);
        assertPageIsClean();
    }

    private void assertPageIsClean() {
        assertThat(browser.consoleMessages()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .allMatch(it -> it.startsWith(cluster.url("/")) || it.startsWith("data:"));
        assertThat(browser.accessibilityProblems()).isEmpty();
    }

    /** Prints a duration. The test does not fail because of it. */
    private static void print(String what, long startNanos) {
        System.out.printf("%6d ms  %s%n", (System.nanoTime() - startNanos) / 1_000_000, what);
    }
}
