package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two instances lose their database, and only one of them recovers. */
class SharedOutageTest {

    private static final int RUNS = 50;
    private static final int HEALTHY_SECONDS = 120;

    /** The control is a caller that has made no call during the outage. */
    @ParameterizedTest(name = "{0} calls a second, an outage of {1} s")
    @CsvSource({"2, 30", "2, 120", "5, 10", "5, 30", "5, 120"})
    void aCallerThatHasSeenTheOutageLosesAtMostTwiceAsManyCallsAfterwards(double rate, int outage) {
        double seen = IntStream.range(0, RUNS)
                .map(run -> lost(run, rate, outage))
                .average()
                .orElseThrow();
        double unseen = IntStream.range(0, RUNS)
                .map(run -> lost(run, rate, 0))
                .average()
                .orElseThrow();

        System.out.printf("%s calls a second, %d s: %.1f of 300 lost, control %.1f%n", rate, outage, seen, unseen);
        assertThat(seen).isLessThanOrEqualTo(2 * unseen);
    }

    private static int lost(int run, double rate, int outage) {
        Dice dice = new Dice(run);
        PriorityBalancer<String> balancer = new PriorityBalancer<>(
                "stock", it -> new Target(it, 80), dice::fraction, new Rules(true, true, true, Duration.ZERO));
        balancer.update(
                Stream.of("recovers", "broken")
                        .map(it -> Candidate.of(it, Priority.HEALTHY))
                        .toList(),
                0);
        int lost = 0;
        int afterwards = 0;
        for (double now = 0; afterwards < 300; now += dice.gap(rate)) {
            long nanos = (long) (now * 1e9);
            String instance = balancer.pick(List.of(), nanos).orElseThrow();
            boolean isOver = now >= HEALTHY_SECONDS + outage;
            boolean fails = isOver ? instance.equals("broken") : now >= HEALTHY_SECONDS;
            balancer.start(instance, nanos).end(fails ? Outcome.ERROR : Outcome.SUCCESS, nanos + 1_000_000);
            afterwards += isOver ? 1 : 0;
            lost += isOver && fails ? 1 : 0;
        }
        return lost;
    }
}
