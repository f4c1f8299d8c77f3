package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static io.gossipdiscovery.platform.shop.Route.GOSSIP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs {@code compose.yaml}. The control is the name that Compose gives to the service. */
@Tag("compose")
class ComposeIT {
    private static final int REPLICAS = 3;

    /** The port that {@code compose.yaml} publishes. */
    private static final String STOREFRONT = "http://127.0.0.1:8080";

    @AutoClose
    private static Engine engine;

    private Traffic traffic;

    @BeforeAll
    static void openEngine() {
        engine = Engine.open();
    }

    @BeforeEach
    void startEverythingAtOnce(TestInfo test) {
        System.out.println("ComposeIT." + test.getTestMethod().orElseThrow().getName());
        scaleOrders(REPLICAS);
        await("the storefront").until(() -> get("/actuator/health/readiness").contains("UP"));
        traffic = new Traffic(ComposeIT::get, "orders", "orders:8080").countOnceServedBy(orders());
        assertThat(compose("logs")).contains("Registered orders").doesNotContain("is ignored");
    }

    @AfterEach
    void removeEverything() {
        compose("down");
    }

    @Test
    void scalingDownAndUpLosesNoCall() {
        for (int replicas : List.of(1, REPLICAS)) {
            scaleOrders(replicas);
            assertThat(orders()).hasSize(replicas);
            traffic.awaitServedBy(orders());
        }

        traffic.stopAndAssertNoneFailed();
    }

    @Test
    void restartingOneContainerAfterTheOtherLosesNoCall() {
        List<String> orders = orders();
        for (String container : orders) {
            engine.host().run(engine.program(), "restart", container);
            traffic.continueFor(2);
            traffic.awaitServedBy(orders);
        }

        traffic.stopAndAssertNoneFailed();
    }

    @Test
    void aKilledContainerLosesOnlyTheCallsThatItWasServing() {
        List<String> orders = orders();

        engine.host().run(engine.program(), "kill", orders.get(0));
        traffic.continueFor(2);
        // The control would never recover, because Podman keeps a killed container in its DNS.
        engine.host().run(engine.program(), "rm", orders.get(0));
        traffic.awaitServedBy(orders.subList(1, REPLICAS));

        traffic.stop().on(GOSSIP).assertFailuresSpanAtMostOneSecond();
    }

    private static void scaleOrders(int replicas) {
        compose("up", "--detach", "--no-recreate", "--scale", "orders=" + replicas);
    }

    /** Returns the host names of the containers, which are the first 12 digits of their ids. */
    private static List<String> orders() {
        return compose("ps", "--quiet", "orders")
                .lines()
                .map(id -> id.substring(0, 12))
                .toList();
    }

    private static String compose(String... arguments) {
        return engine.host()
                .with("GOSSIP_KEY=" + Keys.FIRST)
                .with(engine.compose().words().toArray(String[]::new))
                .with("--project-name", "gossip-platform-tests")
                .with("--file", Namespace.MANIFESTS.resolve("compose.yaml").toString())
                .run(arguments);
    }

    private static String get(String path) {
        return engine.host().run("curl", "--fail", "--silent", "--show-error", STOREFRONT + path);
    }
}
