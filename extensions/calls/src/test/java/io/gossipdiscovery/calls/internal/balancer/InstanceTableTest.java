package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.lastResort;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.standby;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceTableTest {
    private final BalancerFixture stock = new BalancerFixture();

    @Test
    void onlyTheSubsetAllIncludesEjectedAndLowerPriorityInstances() {
        stock.list(healthy("a"), healthy("b"), standby("us"), lastResort("unconfirmed"));
        stock.failToConnect(REFUSED, "b");

        assertThat(stock.offer(CandidateSubset.PREFERRED)).containsExactly("a");
        assertThat(stock.offer(CandidateSubset.ALL)).containsExactly("a", "b", "us", "unconfirmed");
    }

    @Test
    void theInstanceListIsTheSameObjectUntilItChanges() {
        stock.list(healthy("a"), healthy("b"));
        List<String> before = stock.offer(CandidateSubset.PREFERRED);

        stock.call(100);

        assertThat(stock.offer(CandidateSubset.PREFERRED)).isSameAs(before);
    }

    @Test
    void theLastInstanceOfAnApiVersionIsCalledAlthoughItIsEjected() {
        stock.list(
                healthy("old-1").withApiVersion("1"),
                healthy("old-2").withApiVersion("1"),
                healthy("new").withApiVersion("2"));
        stock.failToConnect(REFUSED, "old-2", "new");

        assertThat(choose("new")).isEqualTo("new");
        assertThat(stock.call(10)).containsOnly("old-1");
    }

    @Test
    void anInstanceThatIsListedTwiceGetsTwiceTheCalls() {
        stock.list(healthy("a"), healthy("b"));

        List<String> chosen =
                Stream.generate(() -> choose("a", "a", "b")).limit(30).toList();

        assertThat(Collections.frequency(chosen, "a")).isEqualTo(20);
    }

    @Test
    void anInstanceThatIsNoCandidateCountsAsHealthyAndCanBeEjected() {
        stock.list(standby("us"));
        assertThat(choose("us", "added")).isEqualTo("added");

        stock.failToConnect(REFUSED, "added");

        assertThat(choose("us", "added")).isEqualTo("us");
    }

    @Test
    void aCopyOfAnInstanceIsRecognizedByItsAddress() {
        stock.list(healthy("a"), standby("us"));

        assertThat(Stream.generate(() -> choose("US", "A")).limit(10)).containsOnly("A");
    }

    private String choose(String... left) {
        return stock.balancer.pick(List.of(left), List.of(), stock.now).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"0, 1", PriorityOrder.FALLBACK_RANK + ", 0"})
    void outlierDetectionComparesWithALastResortButNotWithTheFallback(int rank, int outliers) {
        PriorityBalancer<String> calls = new PriorityBalancer<>(
                "stock", host -> new Target(host, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO));
        Candidate<String> pod = Candidate.of("pod", Priority.HEALTHY);
        calls.update(List.of(pod, pod.withInstance("other").withPriority(Priority.LAST_RESORT, rank)), 0);

        for (int second = 0; second < 60; second++) {
            long nanos = Duration.ofSeconds(second).toNanos();
            calls.start("other", nanos).end(Outcome.SUCCESS, nanos);
            calls.start("pod", nanos).end(Outcome.ERROR, nanos);
        }

        assertThat(calls.engine().faults()).hasSize(outliers);
    }
}
