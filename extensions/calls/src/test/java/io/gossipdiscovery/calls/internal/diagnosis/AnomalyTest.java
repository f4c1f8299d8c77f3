package io.gossipdiscovery.calls.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts;
import io.gossipdiscovery.calls.internal.metrics.ServiceCounts;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pods of one application call one service at random moments, in virtual time. */
class AnomalyTest {

    private static final long SECOND = 1_000_000_000L;

    private final Random random = new Random(1);
    private final Map<Member, PriorityBalancer<String>> pods = new LinkedHashMap<>();
    private final PriorityQueue<Running> running = new PriorityQueue<>(Comparator.comparingLong(Running::end));
    private long now;
    private double rate;
    private double errors;
    private double clientErrors;
    private double seconds = 0.1;

    private record Running(Call<String> call, Outcome outcome, long end) {}

    @ParameterizedTest(name = "{0} calls a second, of which {1} fail")
    @CsvSource({"0.1, 1, 120", "2, 1, 15", "2, 0.2, 90", "20, 0.16, 20", "1000, 0.06, 15"})
    void errorsAreToldWithTheirShareUntilTheyEnd(double perSecond, double share, int limit) {
        start(3, perSecond);
        pass((int) Math.max(30, 60 / rate));
        errors = share;
        pass(limit);

        assertThat(anomalies()).singleElement().satisfies(it -> {
            assertThat(it.stated().value()).isCloseTo(share, within(share / 2));
            assertThat(it.isCritical()).isEqualTo(share > 0.5);
        });

        errors = 0;
        pass(Math.max(limit, 35));
        assertThat(anomalies()).isEmpty();
    }

    @ParameterizedTest(name = "from {0} s to {1} s")
    @CsvSource({
        "0.1, 2, true",
        "0.5, 5, true",
        "0.6, 3, true",
        "0.9, 9, true",
        "3, 30, true",
        "0.8, 1.3, false",
        "0.02, 0.4, true",
        "0.01, 0.2, false",
        "10, 10, false"
    })
    void onlyALargeRiseInTheDurationCounts(double before, double after, boolean isFound) {
        start(3, 5);
        seconds = before;
        pass(120);
        seconds = after;
        pass(40);

        assertThat(anomalies().stream().map(it -> it.metric().kind).distinct())
                .isEqualTo(isFound ? List.of(ProblemKind.CALLS_SLOW) : List.of());

        seconds = before;
        pass(35);
        assertThat(anomalies()).isEmpty();
    }

    @ParameterizedTest(name = "from {0} to {1}")
    @CsvSource({"0, 1, true", "0.4, 1, true", "0.6, 1, true", "0.03, 0.3, true", "0.05, 0.08, false", "0.9, 0.9, false"
    })
    void onlyALargeRiseInClientErrorsCounts(double before, double after, boolean isFound) {
        start(3, 10);
        clientErrors = before;
        pass(120);
        clientErrors = after;
        pass(20);

        assertThat(anomalies()).map(Anomaly::metric).isEqualTo(isFound ? List.of(Metric.CLIENT_ERRORS) : List.of());
    }

    @Test
    void callsThatWaitForTheirTimeoutAreNoRecovery() {
        start(3, 5);
        pass(60);
        errors = 1;
        seconds = 10;
        pass(15);

        for (int i = 0; i < 120; i++) {
            pass(1);
            assertThat(anomalies()).anyMatch(Anomaly::isCritical);
        }
    }

    @Test
    void theCallsThatAKilledInstanceWasRunningAreAGlitch() {
        start(3, 100);
        pass(60);
        PriorityBalancer<String> pod = pods.values().iterator().next();
        IntStream.range(0, 100).forEach(any -> pod.start("a", now).end(Outcome.ERROR, now));

        for (int i = 0; i < 150; i++) {
            pass(1);
            assertThat(anomalies()).as("after %d s", i).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20, 1000})
    void aCircuitBreakerThatOpensAfterFiveErrorsDoesNotHideThem(int perSecond) {
        start(1, perSecond);
        pass(59);
        PriorityBalancer<String> pod = pods.values().iterator().next();
        IntStream.range(0, 5).forEach(any -> pod.start("a", now).end(Outcome.ERROR, now));
        running.clear();
        rate = 1e-6;
        pass(3);

        for (int i = 0; i < 110; i++) {
            pass(1);
            assertThat(anomalies()).as("after %d s", i).anyMatch(Anomaly::isCritical);
        }
    }

    @Test
    @Tag("slow")
    void aSteadyTenthIsListedButHardlyEverRed() {
        int hours = Integer.getInteger("sim.hours", 4);
        start(10, 1);
        errors = 0.1;
        pass(CallSeries.SECONDS);
        int looks = hours * 1800;
        int listed = 0;
        int redEntries = 0;
        boolean wasRed = false;
        for (int i = 0; i < looks; i++) {
            pass(2);
            List<Anomaly> found = anomalies();
            boolean isRed = found.stream().anyMatch(Anomaly::isCritical);
            listed += found.size();
            redEntries += isRed && !wasRed ? 1 : 0;
            wasRed = isRed;
        }

        System.out.printf("%d red entries in %d hours. Listed in %d of %d looks%n", redEntries, hours, listed, looks);
        assertThat(redEntries).isLessThanOrEqualTo(hours / 2);
        assertThat(listed).isGreaterThan(looks * 95 / 100);
    }

    private void start(int count, double perSecond) {
        rate = perSecond;
        for (int i = 1; i <= count; i++) {
            pods.put(
                    new Member(new NodeId(Address.v4(i, 7946), 1), MemberStatus.ALIVE, 1, Optional.empty()),
                    new PriorityBalancer<>(
                            "stock", it -> new Target(it, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO)));
        }
    }

    private void pass(int time) {
        long end = now + time * SECOND;
        List<PriorityBalancer<String>> all = List.copyOf(pods.values());
        while (now < end) {
            now = Math.min(end, now + (long) (-Math.log(1 - random.nextDouble()) / rate * SECOND));
            while (!running.isEmpty() && running.peek().end <= now) {
                Running it = running.remove();
                it.call.end(it.outcome, it.end);
            }
            if (now < end) {
                Outcome outcome = random.nextDouble() < errors
                        ? Outcome.ERROR
                        : random.nextDouble() < clientErrors ? Outcome.CLIENT_ERROR : Outcome.SUCCESS;
                long duration = (long) (seconds * (0.8 + 0.4 * random.nextDouble()) * SECOND);
                running.add(new Running(all.get(random.nextInt(all.size())).start("a", now), outcome, now + duration));
            }
        }
    }

    private List<Anomaly> anomalies() {
        List<MemberCounts> reports = new ArrayList<>();
        pods.forEach((member, it) -> reports.add(new MemberCounts.Called(
                member,
                "shop",
                new CallReport.Callee("stock", it.window().series((int) (now / SECOND), now), 0, Symptom.ERROR),
                1)));
        ServiceCounts counts = ServiceCounts.of(reports.stream(), any -> false).get(0);
        return Stream.of(Metric.values())
                .flatMap(it -> ServiceAnomaly.of(counts, it).stream())
                .map(it -> it.anomaly())
                .toList();
    }
}
