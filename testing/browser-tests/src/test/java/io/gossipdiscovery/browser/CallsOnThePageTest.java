package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The page of the gateway, which calls nothing, shows the calls of the other applications. */
@RequiresChromium
class CallsOnThePageTest {

    private final Cluster cluster = new Cluster();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void theHeadlineNamesTheLikelyCauseAndAClickMovesAlongTheCalls() throws IOException {
        List.of("cart", "orders", "shop", "stock").forEach(it -> cluster.start(it, "1.0.0", 1, 2));
        cluster.start("cart", "1.0.0", 3, 3);
        cluster.awaitCallable(10);
        cluster.keepCallingFrom("shop-1", "cart", "cart-2");
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1:not(.alarm)", "shop avoids cart-2. It gets fewer calls");
        browser.await(".large-tiles [data-show='cart-2']:has([href='#failing'])", "failing");

        cluster.keepCallingFrom("shop-1", "orders", ".*");
        cluster.keepCallingFrom("shop-2", "orders", ".*");
        cluster.keepCallingFrom("orders-1", "stock", ".*");
        cluster.keepCallingFrom("orders-1", "cart", "");
        browser.await(
                "h1.alarm",
                "Calls to stock fail. This affects orders, whose calls timed out. Further up, calls from shop fail too.");
        browser.await(".counts", "5 failing");
        assertThat(browser.text("main")).containsOnlyOnce("Calls to stock");
        browser.click("h1 [data-service='stock']");
        browser.await(".callers .fails", "100 % failed");
        browser.await(".callees", "No call through the starter since");
        browser.click(".callers [data-service='orders']");
        browser.await(".callers [data-service='shop']", "from 2 instances");
        browser.await(".callees li:not(.fails)", "none failed");
        browser.await("aside", "Calls to stock fail.");
        assertThat(browser.accessibilityProblems()).isEmpty();
        save("desktop", "body", ".last-hour");

        browser.useDarkPhone();
        browser.await(".left[inert]", "");
        assertThat(browser.accessibilityProblems()).isEmpty();
        save("phone", "aside", "aside .actions");
        browser.click(".callers [data-service='shop']");
        browser.await(".callers", "No caller with the starter since");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void thePageSaysThatItsPictureIsIncomplete() {
        cluster.start("stock", "1.0.0", 1, 3);
        cluster.awaitCallable(4);
        CompletableFuture<byte[]> never = new CompletableFuture<>();
        cluster.respondToCallsQuery("stock-1", never::join);
        cluster.respondToCallsQuery("stock-2", () -> new byte[] {-1, -1, 7});
        cluster.keepCallingFrom("stock-3", "gateway", "");

        browser.open(cluster.url("/actuator/gossip?service=gateway"));

        browser.await(
                "aside", "incomplete: stock-1 did not answer and stock-2 sent an invalid answer.");
        browser.await(".callers [data-service='stock']", "none failed");
        browser.await(".gaps", "incomplete");
        cluster.leave("stock-3");
        browser.await(".counts", "3 up");
        assertThat(browser.consoleMessages()).isEmpty();
        never.complete(null);
    }

    @Test
    void theExplanationOfADeathBeginsAfterTheLastRecovery() {
        cluster.start("stock", "1.0.0", 1, 3);
        cluster.awaitCallable(4);
        browser.open(cluster.url("/actuator/gossip?show=stock-1"));
        cluster.cutOff("stock-1");
        browser.await("aside .steps", "Suspect.");
        cluster.cutOff();
        browser.await("aside .steps", "It refuted this.");
        cluster.awaitAgreement();

        cluster.kill("stock-1");

        browser.await("aside .steps", "because its process has ended");
        assertThat(browser.text("aside .steps"))
                .doesNotContain("It refuted this.")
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

    private void save(String name, String first, String last) throws IOException {
        Files.write(Path.of("target", "calls-" + name + ".png"), browser.picture(first, last));
    }
}
