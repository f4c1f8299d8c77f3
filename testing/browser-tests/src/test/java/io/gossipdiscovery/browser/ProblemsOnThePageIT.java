package io.gossipdiscovery.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The headline is the worst problem. A picture of each state is saved in {@code target}. */
@RequiresChromium
@Tag("browser")
class ProblemsOnThePageIT {

    private static final String ALARM = "h1.alarm";
    private static final String AMBER = "h1.amber";
    private static final String LIST = "#problems + ul";

    private final Cluster cluster = Cluster.withCalls();
    private final Browser browser = new Browser();

    @AfterEach
    void close() {
        browser.close();
        cluster.close();
    }

    @Test
    void eachWorseProblemTakesTheHeadline() throws IOException {
        cluster.start("agent", "1.0.0", 1, 1);
        cluster.start("edge", "1.0.0", 1, 1);
        cluster.start("reports", "1.0.0", 1, 1);
        cluster.start("stock", "5.0.3", 1, 2);
        // This instance forbids port checks, so it stays a last resort after its agent has died.
        Instance billing =
                Instance.of("billing", "billing-1", "10.9.0.1", 80).withMetadata(Map.of(Instance.PROBE, "false"));
        cluster.register("agent-1", billing);
        cluster.awaitCallable(7);
        browser.open(cluster.url("/actuator/gossip"));
        browser.await("main:not(:has(#problems))", "All 6 services are up.");
        cluster.leave("reports-1");
        browser.await(AMBER, "reports has no instance. Since");

        cluster.announce("edge-1", ProblemKind.BRIDGE_OPEN, "It asks for <b>no token</b>.");
        awaitHeadline(AMBER, "The bridge edge-1 is open to everybody. It asks for <b>no token</b>.", "open");
        cluster.announce("stock-1", ProblemKind.TCP_BLOCKED, "10.1.0.2:7946 does not receive TCP data from stock-1.");
        awaitHeadline(AMBER, "10.1.0.2:7946 does not receive TCP data from stock-1.", "tcp");
        cluster.keepFailing("stock");
        awaitHeadline(ALARM, "calls to stock fail", "calls");
        assertThat(browser.text(LIST)).doesNotContain("calls to stock");

        cluster.kill("agent-1");
        awaitHeadline(ALARM, "3 services have problems: agent, stock and billing.", "several");
        browser.await(LIST, "No instance of billing is confirmed to be running. Since");
        browser.await(LIST + " li:nth-child(2)", "calls to stock fail");
        browser.await(LIST + " li:last-child", "is open to everybody");
        assertThat(browser.accessibilityProblems()).isEmpty();
        browser.search("stock");
        browser.await("main:not(:has(" + LIST + " li:nth-child(3))) " + ALARM, "calls to stock");
        assertThat(browser.consoleMessages()).isEmpty();
    }

    private void awaitHeadline(String selector, String text, String picture) throws IOException {
        browser.await(selector, text);
        save(picture);
    }

    private void save(String name) throws IOException {
        Files.write(Path.of("target", "problem-" + name + ".png"), browser.picture("body", ".counts"));
    }
}
