package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RequiresChromium
class LanesOnThePageTest {

    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    /** Each number of instances gives another layout. */
    @ParameterizedTest
    @ValueSource(ints = {2, 7})
    void aLaneIsARowUnderItsServiceAndItsCrashIsNoAlarm(int instances) throws IOException {
        cluster.start("orders", "1.0.0", 1, instances);
        cluster.start("stock", "1.0.0", 1, instances);
        cluster.startInLane("orders", "pr-42");
        cluster.startInLane("orders", "pr-7");
        cluster.startInLane("reviews", "new-idea");
        String count = 1 + 2 * instances + " up";
        browser.open(cluster.url("/actuator/gossip"));
        browser.await(".lanes", "Lane pr-42");
        browser.await(".lanes:has([data-service='orders@pr-7'])", "Lane pr-7");
        browser.await(".lanes:has([data-service='reviews@new-idea'])", "up");

        cluster.callInLane("orders", "pr-42", Outcome.SUCCESS);
        for (int i = 0; i < 30; i++) {
            cluster.callInLane("orders", "pr-42", Outcome.ERROR);
        }
        cluster.keepCallingFrom("orders-1", "stock", "");
        cluster.keepCallingFrom("pr-42", "stock", ".*");
        cluster.kill("pr-7");

        browser.await("main:not(:has([data-service='orders@pr-7'])) .lanes", "Lane pr-42");
        browser.await(".lanes li:has([data-service='orders@pr-42'])", "30 of 31 calls failed");
        browser.await(".counts", count);
        browser.click("[data-service='orders']");
        browser.await(".callers [data-service='gateway']", "to lane pr-42");
        assertThat(browser.accessibilityProblems()).isEmpty();
        Files.write(Path.of("target", "lanes-" + instances + ".png"), browser.picture("body", ".last-hour"));
        browser.click("aside [data-service='orders@pr-42']");
        browser.await(".callees [data-service='stock']", "100 % errors");
        browser.await("h1:not(.alarm, .amber)", "None of");
        assertThat(browser.text("h1")).doesNotContain("pr-");
        browser.useDarkPhone();
        browser.click("[data-close]");
        Files.write(Path.of("target", "lanes-phone-" + instances + ".png"), browser.picture("body", ".last-hour"));
        assertThat(browser.consoleMessages()).isEmpty();
    }
}
