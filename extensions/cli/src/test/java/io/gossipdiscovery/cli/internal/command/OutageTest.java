package io.gossipdiscovery.cli.internal.command;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two services are down. The only vets has crashed, and customers has taken its address. The only
 * visits was stopped.
 */
class OutageTest {
    private static final TestCluster cluster = new TestCluster("");
    private static Address reused;
    private static Address left;

    @BeforeAll
    static void start() {
        cluster.start("gateway", "");
        Node visits = cluster.start("visits", "");
        Node vets = cluster.start("vets", "");
        reused = vets.self().address();
        left = visits.self().address();
        cluster.kill(vets);
        cluster.stop(visits);
        cluster.startAt(reused.port(), "customers");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Asks the node that started last, and so has seen neither service. */
    private static Result run(String command) {
        return cluster.run((command + " --seed " + reused).split(" "));
    }

    @Test
    void servicesThatAreDownAreListedAndTheAnswerIsNo() {
        Result services = run("services");
        assertThat(services.code()).isEqualTo(1);
        assertThat(services.out())
                .containsPattern("vets +vets-3 +127.0.0.1:8003 +dead .* no: it died at 2")
                .containsPattern("visits +visits-2 +127.0.0.1:8002 +left .* no: it was stopped")
                .contains("vets has no instance (since 2", "The last one, visits-2, was stopped.")
                .doesNotContain("customers has no");
        assertThat(run("services customers").code()).isZero();
        assertThat(run("services VETS").out()).contains("vets has no instance").doesNotContain("visits");
        assertThat(JsonParser.parseString(run("services --json").out()).getAsJsonArray())
                .extracting(it -> it.getAsJsonObject().get("status").getAsString())
                .containsExactly("up", "up", "dead", "left");
    }

    @ParameterizedTest
    @ValueSource(strings = {"services vest", "explain vest", "wait vest --timeout 0"})
    void anUnknownNameGetsOneLineWithSimilarNames(String command) {
        Result result = run(command);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("vest", "Did you mean vets").hasLineCount(1);
    }

    @Test
    void aServiceThatIsDownIsExplained() {
        Result vets = run("explain vets");
        assertThat(vets.code()).isEqualTo(1);
        assertThat(vets.out())
                .startsWith("0 of 2 nodes would call vets")
                .contains("it died at", "vets has no instance");

        Result customers = run("explain customers");
        assertThat(customers.code()).isZero();
        assertThat(customers.out()).startsWith("2 of 2 nodes would call customers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vets-3", "127.0.0.1:8003"})
    void aDeadInstanceIsExplainedAlthoughItsAddressIsUsedAgain(String name) {
        Result vets = run("explain " + name);
        assertThat(vets.code()).isEqualTo(1);
        assertThat(vets.out())
                .startsWith("vets-3 (" + reused + ") died at")
                .contains("customers-4 has its address now", "declared dead by")
                .doesNotContain("replaced an earlier process");
    }

    @Test
    void aNodeThatLeftKeepsItsName() {
        assertThat(cluster.run("members").out()).containsPattern(left + " +left +visits-2");
        assertThat(run("explain visits-2").out()).startsWith("visits-2 (" + left + ") was stopped");
    }

    @Test
    void waitSaysOnceWhatSeveralNodesKnow() {
        assertThat(run("wait customers --instances 2 --timeout 0").out())
                .contains("know 1 of 2 healthy instances")
                .hasLineCount(1);
    }

    @Test
    void aServiceThatRunsButGetsNoCallsIsExplained() {
        try (TestCluster other = new TestCluster("")) {
            Node caller = other.start("cart", "");
            Node stock = other.start("stock", "");
            Instance instance = stock.registered().get(0);
            ServiceCalls<Instance> balancer =
                    new ServiceCalls<>("stock", Target::of, any -> "", Rules.DEFAULT, () -> 0.5);
            caller.callers().add(balancer);
            long now = System.nanoTime();
            Stream.generate(() -> balancer.start(instance, Call.Listener.NONE, now - SECONDS.toNanos(40)))
                    .limit(3)
                    .forEach(it -> it.end(Outcome.TIMEOUT, now));
            TestCluster.await(() -> other.run("services").code() == 1);
            Result silent = other.run("explain", "stock");
            assertThat(silent.code()).isEqualTo(1);
            assertThat(silent.out())
                    .contains("yes, but it does not answer cart", "gets no answer from any instance of stock");
            assertThat(other.run("explain", "stock-2").code()).isEqualTo(1);

            stock.register(instance.withStatus(InstanceStatus.DOWN));
            TestCluster.await(() -> caller.select("stock").instances().isEmpty()
                    && stock.select("stock").instances().isEmpty());
            Result down = other.run("explain", "stock");
            assertThat(down.code()).isEqualTo(1);
            assertThat(down.out())
                    .startsWith("0 of 2 nodes would call stock")
                    .containsPattern("stock-2 .* down .* no: it reports that it is unhealthy");
        }
    }
}
