package io.gossipdiscovery.browser;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.model.InstanceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Makes the pictures of the documentation from a running cluster, see testing/README.md. */
@RequiresChromium
@EnabledIfSystemProperty(named = "pictures", matches = "true", disabledReason = "no -Dpictures")
class Pictures {
    private static final Path DIRECTORY = Path.of("../../docs/images");

    private final Browser browser = new Browser("--hide-scrollbars", "--window-size=1200,1400");

    @AfterEach
    void close() {
        browser.close();
    }

    @Test
    void aDeathDuringARollout() throws IOException {
        try (Cluster cluster = new Cluster()) {
            cluster.start("cart", "1.14.2", 1, 9);
            cluster.start("gateway", "6.1.0", 2, 3);
            cluster.start("orders", "2.3.1", 1, 12);
            cluster.start("stock", "5.0.3", 1, 9);
            cluster.awaitCallable(33);
            browser.open(cluster.url("/actuator/gossip"));

            for (int i = 1; i <= 7; i++) {
                cluster.start("orders", "2.4.0", 12 + i, 12 + i);
                cluster.leave("orders-" + i);
            }
            cluster.start("orders", "2.4.0", 20, 20);
            cluster.announce("orders-20", InstanceStatus.STARTING);
            cluster.announce("orders-8", InstanceStatus.DRAINING);
            browser.await("h1", "orders rollout to 2.4.0: 7 of 11 done.");
            cluster.awaitLifelines();

            cluster.kill("stock-5");
            browser.await("h1", "stock-5 has crashed");
            cluster.awaitAgreement();
            browser.await(".counts", "agree");
            save("cluster", "body", "#not-called + .rows");

            browser.click("[data-show='stock-5']");
            browser.await("aside", "other members know");
            browser.await("aside", "This node works");
            save("death", "aside", "aside .steps");
        }
    }

    @Test
    void anOutage() throws IOException {
        try (Cluster cluster = new Cluster()) {
            cluster.start("cart", "1.14.2", 1, 6);
            cluster.start("orders", "2.4.0", 1, 6);
            cluster.start("payments", "3.2.0", 1, 1);
            cluster.start("stock", "5.0.3", 1, 2);
            cluster.awaitCallable(16);
            browser.open(cluster.url("/actuator/gossip"));

            cluster.awaitLifelines();
            cluster.leave("payments-1");
            cluster.kill("stock-1");
            cluster.kill("stock-2");
            browser.await(".counts", "2 dead");
            List.of("order", "payments", "stock").forEach(cluster::failToCall);
            browser.await("h1", "2 services have problems: payments and stock.");
            browser.await("#problems + ul", "Did you mean orders?");
            cluster.awaitAgreement();
            browser.await(".counts", "agree");
            save("outage", "body", "#not-called + .rows");
        }
    }

    @Test
    void aChainOfFailingCalls() throws IOException {
        try (Cluster cluster = Cluster.withCalls()) {
            Stream.of("billing", "orders", "stock").forEach(it -> cluster.start(it, "1.4.0", 1, 6));
            cluster.start("gateway", "6.1.0", 2, 3);
            cluster.awaitCallable(21);
            // Each service has a caller, so that each row has figures.
            for (int i = 2; i <= 3; i++) {
                cluster.keepCallingFrom("gateway-" + i, "orders", 4, Outcome.TIMEOUT);
                cluster.keepCallingFrom("orders-" + i, "stock", 4, Outcome.TIMEOUT);
                cluster.keepCallingFrom("orders-" + i, "billing", 1, Outcome.SUCCESS);
            }
            cluster.keepCallingFrom("billing-1", "gateway", 1, Outcome.SUCCESS);
            cluster.awaitAgreement();
            browser.open(cluster.url("/actuator/gossip?service=orders"));
            // Just wide enough for the table beside the panel, so that the text stays readable in the README.
            browser.setWidth(1220);
            browser.await("h1 .fact", "2 services have problems: stock and orders.");
            browser.backdateCallers();
            browser.await(".counts", "agree");
            save("callers", "body", ".services");
        }
    }

    private void save(String name, String first, String last) throws IOException {
        Files.write(DIRECTORY.resolve(name + ".png"), browser.picture(first, last));
    }
}
