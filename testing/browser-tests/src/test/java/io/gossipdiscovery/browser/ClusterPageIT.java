package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster page in a browser, while members come and go. The application lacks the module for calls. */
@RequiresChromium
@Tag("browser")
class ClusterPageIT {
    /** What the page may say only if it has counted requests. */
    private static final String ABOUT_REQUESTS = "(?i)request|measured|counted|caller|healthy|load-balancer|module";

    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void anAnswerThatThePageCannotReadIsQuoted() {
        browser.open(cluster.url("/large/wrapped"));

        browser.await("h1", "This page cannot read its answer");
        browser.await("h1", "{\"data\":{");
    }

    @Test
    void showsThatAMemberDrains() {
        cluster.start("stock", "5.0.3", 1, 2);
        cluster.awaitCallable(3);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1", "Both services are up. All 3 instances are up.");

        cluster.announce("stock-2", InstanceStatus.DRAINING);

        browser.await(".counts", "1 draining");
        browser.await("h1", "2 of 3 instances are up.");
        browser.await("[data-show='stock-2']", "Finishing its calls before it stops.");
        assertPageIsClean();

        cluster.leave("stock-2");

        browser.await(".last-hour", "stopped");
        assertPageIsClean();
    }

    @Test
    void isCompleteWithoutTheModuleAndNamesAMemberThatHasIt() throws IOException {
        cluster.start("stock", "5.0.3", 1, 2);
        cluster.awaitCallable(3);
        browser.open(cluster.url("/actuator/gossip?service=stock"));
        browser.await("#page:not(:has(aside, .traffic, .share, .note)) h1", "All 3 instances are up.");
        browser.click(".large-tiles [data-show='stock-1']");
        browser.await("aside", "stock-1 is up.");
        assertThat(browser.text("body")).doesNotContainPattern(ABOUT_REQUESTS);
        save("few");
        browser.click("[data-close]");

        cluster.start("cart", "1.0.0", 1, 10);
        browser.await(".services:not(:has(.calls))", "cart");
        browser.await("h1", "All 13 instances are up.");
        assertThat(browser.text("body")).doesNotContainPattern(ABOUT_REQUESTS);

        cluster.addCalls("stock-1");
        browser.await(".note", "stock-1 counts calls, and the command gossip calls lists them.");
        cluster.addCalls("stock-2");
        cluster.addPage("stock-2", 9090);
        browser.await(".note:has(a[href$=':9090/gossip'])", "The page of stock-2 also shows the calls.");
        assertThat(browser.text("body")).doesNotContainPattern(ABOUT_REQUESTS);
        save("table");

        browser.click(".services [data-query='stock']");
        browser.await("h1", "Both instances are up.");
        browser.click(".large-tiles [data-show='stock-2']");
        browser.await("aside", "stock-2 is up.");
        assertThat(browser.text("body")).doesNotContainPattern(ABOUT_REQUESTS).doesNotContain("gossip-discovery-calls");
        browser.click("[data-close]");
        browser.search("constructor:x");
        browser.await("h1", "No instance matches.");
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
    void comparesTheSettingsOfAllMembers() {
        cluster.start("stock", "5.0.3", 1, 2);
        cluster.awaitCallable(3);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(".counts", "3 up");
        browser.await("#compare + div", "Both other members have the same view");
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
        assertThat(browser.text("body")).doesNotContainPattern(ABOUT_REQUESTS);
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

    @Test
    void theExplanationOfADeathBeginsAfterTheLastRecovery() {
        cluster.start("stock", "1.0.0", 1, 3);
        cluster.awaitCallable(4);
        cluster.awaitLifelines();
        browser.open(cluster.url("/actuator/gossip?show=stock-1"));
        cluster.cutOff("stock-1");
        browser.await("aside .steps", "Suspect.");
        cluster.cutOff();
        browser.await("aside .steps", "It refuted the report of its failure.");
        cluster.awaitAgreement();

        cluster.kill("stock-1");

        browser.await("aside .steps", "because its process has ended");
        assertThat(browser.text("aside .steps"))
                .doesNotContain("It refuted the report of its failure.")
                .containsOnlyOnce("Suspect.");
    }

    @Test
    void aBlockedPageSaysWhy() {
        browser.open(cluster.url("/large/strict"));
        assertThat(browser.text("body")).contains("Content-Security-Policy");

        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1", "is here");
        assertThat(browser.text("body")).doesNotContain("Content-Security-Policy");
    }

    private void assertPageIsClean() {
        assertThat(browser.consoleMessages()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .allMatch(it -> it.startsWith(cluster.url("/")) || it.startsWith("data:"));
        assertThat(browser.accessibilityProblems()).isEmpty();
    }

    private void save(String name) throws IOException {
        Files.write(Path.of("target", "discovery-" + name + ".png"), browser.picture("body", "footer"));
    }

    /** Prints a duration. The test does not fail because of it. */
    private static void print(String what, long startNanos) {
        System.out.printf("%6d ms  %s%n", (System.nanoTime() - startNanos) / 1_000_000, what);
    }
}
