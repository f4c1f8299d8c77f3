package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.share;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.target;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.Outcome.ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.calls.Call;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InstanceChooserTest {
    private BalancerFixture stock = new BalancerFixture();

    @BeforeEach
    void listThree() {
        stock.list(healthy("a"), healthy("b"), healthy("c"));
    }

    @Test
    void equalInstancesAreCalledByRoundRobin() {
        List<String> first = stock.call(3);

        assertThat(first).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(stock.call(3)).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"SUCCESS", "ABANDONED"},
            mode = EnumSource.Mode.EXCLUDE)
    void anInstanceThatAnswersWorseThanItsSiblingsGetsFewCalls(Outcome outcome) {
        stock.call(100);
        stock.answer(outcome, "a");

        assertThat(share(stock.call(1000), "a")).isLessThan(0.02);
    }

    @Test
    void aHealedInstanceHasItsShareAgainWithinAMinute() {
        stock.answer(ERROR, "a");
        stock.callFor(ofMinutes(2));
        stock.answer(SUCCESS, "a");
        stock.callFor(ofMinutes(1));

        assertThat(share(stock.call(300), "a")).isCloseTo(1 / 3.0, within(0.01));
    }

    @Test
    void instancesThatAllFailShareTheCalls() {
        stock.answer(ERROR, "a", "b", "c");

        assertThat(share(stock.call(3000), "a")).isCloseTo(1 / 3.0, within(0.03));
    }

    @Test
    void aFailingInstanceKeepsItsShareIfTheOthersHaveNoSpareCapacity() {
        stock.answer(ERROR, "a");
        stock.call(300);

        List<String> running =
                Stream.generate(() -> stock.pick().instance()).limit(90).toList();

        assertThat(share(running, "a")).isGreaterThan(0.25);
    }

    @Test
    void instancesThatSpeedUpTogetherStillGetRedirectedCalls() {
        stock.answerAfter(ofSeconds(1), "a", "b", "c");
        stock.call(300);
        stock.answerAfter(BalancerFixture.CALL_TIME, "a", "b", "c");
        stock.call(300);
        stock.answer(ERROR, "a");

        assertThat(share(stock.call(1000), "a")).isLessThan(0.02);
    }

    @Test
    void oneVeryLongCallDoesNotMakeHealthyInstancesLookTooQuick() {
        stock.call(100);
        Call<String> export = stock.pick();
        stock.pass(Duration.ofSeconds(30));
        export.end(SUCCESS, stock.now);
        stock.call(100);

        stock.answer(ERROR, "a");

        assertThat(share(stock.call(300), "a")).isLessThan(0.05);
    }

    @Test
    void strictRoundRobinIgnoresErrors() {
        stock = new BalancerFixture(Rules.DEFAULT.ejectionTime(), false);
        listThree();
        stock.answer(ERROR, "a");

        assertThat(share(stock.call(300), "a")).isCloseTo(1 / 3.0, within(0.001));
    }

    @Test
    void aNewProcessDoesNotInheritTheErrorsOrTheEjectionOfItsAddress() {
        stock.answer(ERROR, "a");
        stock.callFor(ofSeconds(20));
        stock.failToConnect(REFUSED, "b");
        stock.answer(SUCCESS, "a");

        listThree();
        assertThat(stock.balancer.engine().faults()).containsKey(target("a"));
        assertThat(stock.call(6)).doesNotContain("b");

        stock.list(healthy("a").withProcess(2), healthy("b").withProcess(2), healthy("c"));
        assertThat(stock.call(3)).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void anInstanceThatIsNoLongerListedIsForgotten() {
        stock.call(3);
        Call<String> late = stock.balancer.start("a", stock.now);
        stock.list(healthy("b"));

        late.end(REFUSED, stock.now);

        assertThat(stock.balancer.snapshot(stock.now).statistics()).containsOnlyKeys(target("b"));
        assertThat(stock.balancer.engine().faults()).isEmpty();
    }
}
