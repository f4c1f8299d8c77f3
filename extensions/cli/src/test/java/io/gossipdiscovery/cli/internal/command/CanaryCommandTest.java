package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.calls.NamedBalancer;
import io.gossipdiscovery.internal.calls.balancer.Balancer;
import io.gossipdiscovery.internal.calls.balancer.Outcome;
import io.gossipdiscovery.internal.calls.metrics.ServedRequests;
import io.gossipdiscovery.internal.calls.metrics.ServedRequests.Failure;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CanaryCommandTest {

    private final TestCluster cluster = new TestCluster(EncryptionKey.generate());

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        125 |  5 | 200 | 200 | 0 | Its own calls were not checked, because it has counted none. Its callers were not
         10 |  5 | 500 |  20 | 1 | Mostly GET /a: 500.
        125 |  5 | 404 |  20 | 1 | Rejected: orders 1.5 has more client errors than the other versions: 625 of 625
        125 |  5 | 302 |  20 | 1 | more redirects
        125 |  5 | 200 | 300 | 3 | Undecided: orders 1.5 has a higher latency
          2 | 99 | 200 |  20 | 3 | has not served requests for long enough
          0 |  0 | 200 |  20 | 3 | Send traffic
        """)
    void onlyEvidenceLetsAVersionPass(int seconds, int perSecond, int status, int millis, int code, String message) {
        serve(cluster.start("orders", "1.4"), 125, 5, 200, 20);
        serve(cluster.start("orders", "1.5"), seconds, perSecond, status, millis);

        Result result = check("orders", "1.5");

        assertThat(result.out()).contains(message).containsPattern("other versions +[\\d.]+/s +0 %");
        assertThat(result.code()).isEqualTo(code);
    }

    @Test
    void clientErrorsAreNoSuccesses() {
        serve(cluster.start("orders", "1.4"), 125, 5, 401, 20);
        serve(cluster.start("orders", "1.5"), 125, 5, 401, 20);

        assertThat(check("orders", "1.5").out()).contains("Undecided", "0 of the 100 successful requests");
    }

    @Test
    void earlierHarmEndsTheCommandAtItsFirstLook() {
        serve(cluster.start("orders", "1.4"), 125, 5, 200, 20);
        RunningNode canary = cluster.start("orders", "1.5");
        IntStream.range(0, 100)
                .forEach(any -> canary.diagnostics().servedRequests().window().addServed(500, ago(120)));
        serve(canary, 100, 5, 200, 20);

        Result result = cluster.run("canary", "orders", "--version=1.5");

        assertThat(result.out()).contains("Rejected: orders 1.5 has more errors");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void aMissingVersionOrAnswerIsExplained() {
        serve(cluster.start("orders", "1.5"), 125, 5, 200, 20);
        assertThat(check("order", "1.5").out()).contains("Undecided", "Did you mean orders?");
        assertThat(check("orders", "2").out()).contains("Undecided", "only of '1.5'");
        assertThat(check("orders", "1.5").out()).contains("Undecided", "no other version");
        assertThat(check("orders", "").code()).isEqualTo(2);

        serve(cluster.start("orders", "2.0"), 125, 5, 200, 20);
        RunningNode mute = cluster.start("orders", "2.0");
        serve(mute, 125, 5, 200, 20);
        mute.messaging().respond("gossip-discovery.calls", query -> new byte[0]);
        assertThat(check("orders", "2.0").out()).contains("Undecided: No answer has come from orders-3");

        cluster.kill(mute);
        TestCluster.await(() -> check("orders", "2.0").out().contains("Rejected: orders-3 has crashed"));
    }

    @ParameterizedTest
    @CsvSource({"TIMEOUT, Undecided: A caller avoids orders-2", "SUCCESS, Passed"})
    void aCallerObjectsToTimeoutsButNotToSlowAnswers(Outcome outcome, String message) {
        RunningNode old = cluster.start("orders", "1.4");
        serve(old, 125, 5, 200, 20);
        serve(cluster.start("orders", "1.5"), 125, 5, 200, 200);
        Balancer<Integer> balancer =
                new Balancer<>(port -> new Target("127.0.0.1", port), () -> 0.5, Duration.ZERO, true);
        balancer.update(
                Stream.of(8001, 8002)
                        .map(it -> Candidate.of(it, Priority.HEALTHY))
                        .toList(),
                ago(90));
        for (int age = 90; age >= 0; age--) {
            long end = ago(age);
            IntStream.range(0, 20)
                    .forEach(any -> balancer.start(8001, end - 20_000_000).end(Outcome.SUCCESS, end));
            balancer.start(8002, end - 200_000_000).end(outcome, end);
        }
        old.diagnostics().add(new NamedBalancer("orders", balancer));

        assertThat(balancer.faults()).hasSize(1);
        assertThat(check("orders", "1.5").out()).contains(message);
    }

    @Test
    void aForwardedPortAndAReadOnlyKeyAreEnough() throws IOException {
        serve(cluster.start("orders", "1.4"), 125, 5, 200, 20);
        serve(cluster.start("orders", "1.5"), 125, 5, 200, 20);
        try (Relay relay = new Relay(cluster.address(0))) {
            Result result = cluster.runWithKey(
                    cluster.run("read-only-key").out().strip(),
                    "canary",
                    "orders",
                    "--version=1.5",
                    "--json",
                    "--seed",
                    relay.address());

            assertThat(result.code()).isZero();
            assertThat(result.out()).startsWith("{\"verdict\":\"PASSED\"").contains("\"canary\":{\"calls\":");
        }
    }

    @Test
    void theListOfServicesNamesAFailingVersion() {
        serve(cluster.start("orders", "1.4"), 90, 50, 200, 20);
        serve(cluster.start("orders", "1.5"), 9, 1, 500, 20);

        assertThat(cluster.run("services").out())
                .containsPattern("orders 1.5 +[\\d.]+/s +100 %")
                .contains("orders 1.5 fails 9 of 9 requests, and 1.4 none of");
    }

    private Result check(String service, String version) {
        return cluster.run("canary", service, "--version", version, "--timeout=0");
    }

    private static long ago(int seconds) {
        return System.nanoTime() - TimeUnit.SECONDS.toNanos(seconds);
    }

    private static void serve(RunningNode node, int seconds, int perSecond, int status, int millis) {
        ServedRequests served = node.diagnostics().servedRequests();
        for (int i = seconds * perSecond - 1; i >= 0; i--) {
            long time = ago(i / perSecond);
            served.window().stopTiming(served.window().startTiming(time), millis * 1_000_000L);
            served.window().addServed(status, time);
            if (status >= 400) {
                served.remember(new Failure("GET", "/a", status, ""), time);
            }
        }
    }
}
