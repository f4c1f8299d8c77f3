package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.demo.Demonstration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The demonstration of the README, with real processes and the cluster page in a browser. For each change, {@link
 * ServicesOnThePageIT} and {@link CallsOnThePageIT} check the page without further processes.
 */
@RequiresChromium
@Tag("browser")
@Tag("release")
class DemonstrationIT {
    @AutoClose
    private final Browser browser = new Browser();

    @Test
    void thePageShowsAKilledInstanceAndTheReason() {
        try (Demonstration demonstration = new Demonstration(false)) {
            browser.open(demonstration.page());
            browser.await(".counts", "1 up");
            browser.await("#try-it", "Try it");
            demonstration.startOrders();
            browser.await("main:not(:has(#try-it)) .counts", "4 up");

            demonstration.press("k");
            browser.await(".rows", "Connection refused. Its process ended");
            browser.await("h1", "orders-3 has crashed");
            browser.await("h1", "Calls go to the other 2 instances of orders.");
            assertThat(browser.consoleMessages()).isEmpty();

            demonstration.press("s");
            browser.await(".last-hour:not(:has([href='#out-of-service']))", "stopped");
        }
    }

    @Test
    void withTheCallsModuleThePageNamesABadVersion() {
        try (Demonstration demonstration = new Demonstration(true)) {
            browser.open(demonstration.page());
            demonstration.startOrders();

            demonstration.press("b");
            browser.await("main:has(h1.amber)", "orders 2.0 fails");
            browser.await(".of-version:last-child", "2.0");
            browser.await(
                    "#called-less + ul [data-show='orders-4']",
                    "calls got an error, a 4xx or a redirect; on the others");
            browser.click(".service [data-service='orders']");
            browser.await(".callers [data-service='shop']", "errors");
            browser.await("aside .hints", "Seen from shop, it gets fewer calls");
        }
    }
}
