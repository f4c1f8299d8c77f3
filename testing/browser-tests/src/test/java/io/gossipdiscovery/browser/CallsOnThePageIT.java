package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the module for calls, the page of the gateway shows its own calls and those of the other applications. */
@RequiresChromium
@Tag("browser")
class CallsOnThePageIT {

    private final Cluster cluster = Cluster.withCalls();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void theHeadlineNamesTheServicesAndAClickMovesAlongTheCalls() throws IOException {
        List.of("cart", "orders", "shop", "stock").forEach(it -> cluster.start(it, "1.0.0", 1, 2));
        cluster.start("cart", "1.0.0", 3, 3);
        cluster.awaitCallable(10);
        cluster.keepCallingFrom("shop-1", "cart", "cart-2");
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("main:has(h1.amber)", "shop avoids cart-2. It gets fewer calls");
        browser.await(".large-tiles [data-show='cart-2']:has([href='#outlier'])", "avoided");

        cluster.keepCallingFrom("shop-1", "orders", ".*");
        cluster.keepCallingFrom("shop-2", "orders", ".*");
        cluster.keepCallingFrom("orders-1", "stock", ".*");
        cluster.keepCallingFrom("orders-1", "cart", "");
        browser.await("h1.alarm .fact", "3 services have problems: stock, cart and orders.");
        browser.await("#problems + ul li:first-child", "100 % of the calls to stock fail");
        browser.await(".traffic.danger[data-service='stock']", "100 % errors");
        browser.await(".traffic.danger[data-service='orders']", "100 % errors");
        assertThat(browser.text("main"))
                .containsOnlyOnce("of the calls to stock")
                .contains("calls to stock failed");
        browser.click("#problems + ul [data-service='stock']");
        browser.await(".callers .fails", "100 % errors");
        browser.await(".callees", "No call through the starter since");
        browser.click(".callers [data-service='orders']");
        browser.await(".callers [data-service='shop']", "from 2 instances");
        browser.await(".callees li:not(.fails)", "no errors");
        browser.await("aside", "calls to stock fail");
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
    void instancesThatDoNotAnswerAreNotShownAsUp() {
        List.of("cart", "shop", "stock").forEach(it -> cluster.start(it, "1.0.0", 1, 2));
        cluster.awaitCallable(7);
        cluster.keepCallingFrom("shop-1", "cart", "cart-2", Duration.ofMillis(200), Outcome.TIMEOUT);
        cluster.keepCallingFrom("shop-1", "stock", ".*", Duration.ofMillis(200), Outcome.TIMEOUT);
        browser.open(cluster.url("/actuator/gossip"));

        browser.await("main:has(h1.alarm)", "gets no answer from any instance of stock");
        for (String silent : List.of("cart-2", "stock-1", "stock-2")) {
            browser.await(".large-tiles [data-show='" + silent + "']:has([href='#failing'])", "not answering");
        }
        browser.click(".large-tiles [data-show='cart-2']");
        browser.await("aside", "The calls from shop.");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void aPartialOutageIsAmberAndTheChartsShowIt() throws IOException {
        List.of("cart", "stock").forEach(it -> cluster.start(it, "1.0.0", 1, 3));
        cluster.awaitCallable(7);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("h1", "No requests were measured in the last minute.");
        browser.await(".traffic", "no requests measured");
        cluster.keepCallingFrom("stock-1", "cart", 10, Outcome.CLIENT_ERROR);
        cluster.hangInCall("stock-1", "gateway");
        browser.await("h1:not(.amber, .alarm)", "All 3 services are up. None of");
        browser.await(".traffic[data-service='gateway']", "1 waiting");

        cluster.keepCallingFrom("cart-1", "stock", 4, Outcome.TIMEOUT);

        browser.await("h1.amber .fact", "% of the calls to stock fail.");
        browser.await("h1.amber .soft", "; before: ");
        browser.await(".traffic.caution:has(.bars .danger[d^='M'])", "25 % errors");
        browser.await(".traffic:not(.caution):has(.bars .danger[d=''])", "no errors");
        assertThat(browser.accessibilityProblems()).isEmpty();
        save("partial", "body", "main .note");

        browser.click(".traffic[data-service='cart']");
        browser.await(".charts", "Client errors (4xx) 10 %");
        browser.await(".charts:has(rect:not([width='0']))", "A caller started at");
        cluster.start("cart", "1.1.0", 4, 4);
        cluster.kill("cart-3");
        browser.await(".charts:has(.mark [href='#rollout'])", "rollout to 1.1.0");
        browser.await(".charts:has(.mark [href='#dead'])", "cart-3 died");
        browser.useDarkPhone();
        save("charts-phone", "aside", ".topology");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void aServiceWhoseCallsFailComesFirstAmongAHundred() throws IOException {
        cluster.start("stock", "1.0.0", 1, 1);
        cluster.awaitCallable(2);
        cluster.keepCallingFrom("stock-1", "gateway", 1, Outcome.SUCCESS);
        browser.open(cluster.url("/large"));
        browser.await("h1", "of about");
        browser.await("main .note", "a sample of 2 of 500 members");
        browser.backdateCallers();
        browser.await(".services .traffic[data-service='service-7']", "no errors");

        cluster.keepCallingFrom("stock-1", "stock", 4, Outcome.TIMEOUT);

        browser.await("tr:first-child .traffic.caution[data-service='stock']", "25 % errors");
        save("many", "body", ".services tr:nth-child(12)");
        browser.useDarkPhone();
        save("many-phone", "body", ".services tr:nth-child(4)");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void uncountedCallsHaveArrowsAndThePageSaysOnceHowToCountThem() throws IOException {
        List.of("orders", "shop", "stock").forEach(it -> cluster.start(it, "1.0.0", 1, 2));
        cluster.awaitCallable(7);
        List.of("shop-1", "shop-2").forEach(it -> cluster.callWithoutCounting(it, "orders"));
        List.of("orders-1", "orders-2").forEach(cluster::keepServing);
        cluster.callWithoutCounting("orders-1", "stock");
        cluster.keepCallingFrom("orders-2", "stock", "");

        browser.open(cluster.url("/actuator/gossip?service=orders"));

        browser.await("h1:not(.amber, .alarm)", "All 4 services are up.");
        browser.await(".charts", "Counted by its instances.");
        browser.await(".callers [data-service='shop']", "not counted");
        browser.await(".callees", "not counted");
        browser.await(".traffic[data-service='stock']", "from some callers only");
        assertThat(browser.text("body"))
                .containsOnlyOnce("gossip.discovery.load-balancer.enabled=true")
                .doesNotContain("No call", "incomplete");
        assertThat(browser.accessibilityProblems()).isEmpty();
        save("uncounted", "body", ".last-hour");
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

        browser.await("aside", "incomplete: stock-1 did not answer and stock-2 sent an invalid answer.");
        browser.await(".callers [data-service='stock']", "no errors");
        browser.await(".gaps", "incomplete");
        cluster.leave("stock-3");
        browser.await(".counts", "3 up");
        assertThat(browser.consoleMessages()).isEmpty();
        never.complete(null);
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
        browser.await("h1", "All 4 instances are up.");
        assertThat(browser.consoleMessages()).isEmpty();
        assertThat(browser.requests())
                .isNotEmpty()
                .allMatch(it -> it.startsWith(cluster.url("/")) || it.startsWith("data:"));
        assertThat(browser.accessibilityProblems()).isEmpty();
    }

    @Test
    void callsThatFindNoInstanceAreRedAndNoFiguresOverlap() throws IOException {
        List.of("customers", "shop", "visits").forEach(it -> cluster.start(it, "4.1.0", 1, 1));
        cluster.awaitCallable(4);
        browser.open(cluster.url("/actuator/gossip"));

        cluster.failToCall("custmers");
        browser.await("h1.alarm", "gateway calls custmers, which has no instance.");
        browser.await("h1.alarm:has([data-service='custmers'])", "Did you mean customers?");
        cluster.leave("visits-1");
        browser.await("#not-called + ul", "Its last instance, visits-1, stopped");
        cluster.failToCall("visits");
        browser.await("h1.alarm", "2 services have problems: visits and custmers.");
        browser.await("#problems + ul", "visits has no instance. Since");

        cluster.keepCallingFrom("customers-1", "shop", ".*", Duration.ofMillis(1100));
        browser.setWidth(1280);
        browser.useFont("DejaVu Sans");
        browser.backdateCallers();
        browser.await(".traffic.danger[data-service='shop']", "/min100 % errors");
        assertThat(browser.touchingFigures()).isEmpty();
        save("missing", "body", ".last-hour");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    @Test
    void nothingIsClaimedAboutMembersWithoutTheModule() throws IOException {
        cluster.start("shop", "1.0.0", 1, 1);
        List.of("cart", "orders").forEach(it -> cluster.startWithoutCalls(it, "1.0.0", 1, 2));
        cluster.awaitCallable(6);
        browser.open(cluster.url("/actuator/gossip?service=cart"));
        browser.await("h1:not(.amber, .alarm)", "All 4 services are up. All 6 instances are up.");
        browser.await("main .note", "with the module gossip-discovery-calls: 2 of 6 members.");
        browser.await(".callers", "No caller with gossip-discovery-calls since");
        browser.await(".callees", "Only instances with gossip-discovery-calls report their calls.");
        assertThat(browser.text(".columns > :has([data-service='cart'])")).doesNotContain("request");
        assertThat(browser.text(".columns > :has([data-service='shop'])")).contains("no requests measured");
        assertThat(browser.text("body")).doesNotContain("incomplete", "unknown", "No requests");

        cluster.keepCallingFrom("shop-1", "orders", "");
        browser.await("h1", "counted requests to ");
        browser.await(".traffic[data-service='orders']", "from members with the module only");
        save("mixed", "body", ".last-hour");

        cluster.keepMissing("cart-1", "stock");
        browser.await("h1.amber:not(:has(button))", "cart calls stock, which has no instance.");
        assertThat(browser.accessibilityProblems()).isEmpty();
        assertThat(browser.consoleMessages()).isEmpty();
    }

    private void save(String name, String first, String last) throws IOException {
        Files.write(Path.of("target", "calls-" + name + ".png"), browser.picture(first, last));
    }
}
