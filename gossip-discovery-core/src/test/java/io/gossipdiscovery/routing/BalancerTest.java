package io.gossipdiscovery.routing;

import static io.gossipdiscovery.routing.Fleet.SERVICE;
import static io.gossipdiscovery.routing.Fleet.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.routing.Balancer.Call;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallStatistics.State;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The single rules of the balancer. Each instance has a number. */
class BalancerTest {
    private final Fleet fleet = new Fleet(3);
    private final Balancer balancer =
            new Balancer(Duration.ofSeconds(60), new Random(1)::nextDouble);
    private final Outcome[] outcomes = {
        Outcome.SUCCESS, Outcome.SUCCESS, Outcome.SUCCESS, Outcome.SUCCESS
    };
    private final int[] millis = {10, 10, 10, 10};

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    private long now = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    @Test
    void equalInstancesTakeTurns() {
        for (int round = 0; round < 20; round++) {
            assertThat(call(3)).containsExactly(1, 1, 1);
        }
    }

    @Test
    void differencesThatNobodyNoticesDoNotCount() {
        millis[0] = 15;
        millis[1] = millis[2] = 1;

        assertThat(call(3000)).containsExactly(1000, 1000, 1000);
    }

    @Test
    void theInstanceWithTheFewestRunningCallsIsChosen() {
        balancer.start(target(0), now);
        balancer.start(target(2), now);

        assertThat(call(10)).containsExactly(0, 10, 0);
    }

    @Test
    void aFailingInstanceGetsFewCallsAndTheStatisticsSayWhy() {
        outcomes[0] = Outcome.ERROR;

        int failed = call(300)[0];

        assertThat(failed).isBetween(1, 4);
        assertThat(statistics(0).state()).isEqualTo(State.FAILING);
        assertThat(statistics(0).calls()).isEqualTo(statistics(0).failures()).isEqualTo(failed);
        assertThat(statistics(0).avoidedFor()).isPositive();
        assertThat(statistics(1).state()).isEqualTo(State.NORMAL);
        assertThat(statistics(1).share()).isCloseTo(0.5, within(0.02));
        assertThat(statistics(1).time()).isEqualTo(Duration.ofMillis(10));
    }

    @Test
    void aSlowInstanceGetsFewCalls() {
        millis[0] = 500;

        assertThat(call(300)[0]).isLessThan(15);
        assertThat(statistics(0).state()).isEqualTo(State.SLOW);
    }

    @Test
    void aFailingInstanceGetsCallsAgainIfTheOthersHaveTooMany() {
        outcomes[0] = Outcome.ERROR;
        call(30);
        assertThat(choose()).isNotZero();

        for (int i = 0; i < 50; i++) {
            balancer.start(target(1), now);
            balancer.start(target(2), now);
        }

        assertThat(choose()).isZero();
    }

    @Test
    void theWorstInstanceIsTriedAgainAfter49Seconds() {
        call(30);
        for (int i = 0; i < 500; i++) {
            balancer.start(target(0), now).end(Outcome.ERROR, pass(100));
        }
        long failed = now;

        int calls = 0;
        while (call(1)[0] == 0 && calls++ < 1000) {
            pass(100);
        }

        assertThat(Duration.ofNanos(now - failed))
                .isBetween(Duration.ofSeconds(40), Duration.ofSeconds(49));
    }

    @Test
    void instancesThatAllFailShareTheCalls() {
        Arrays.fill(outcomes, Outcome.ERROR);

        assertThat(IntStream.of(call(300))).allMatch(calls -> calls >= 95);
    }

    @Test
    void declinedRequestsNeitherRepelNorAttractCalls() {
        millis[1] = millis[2] = 200;
        call(30);
        outcomes[0] = Outcome.DECLINED;
        millis[0] = 1;

        assertThat(call(300)[0]).isBetween(90, 101);
        assertThat(statistics(0).failures()).isZero();
    }

    @Test
    void aCallThatNeverEndsCountsForTenSeconds() {
        Call call = balancer.start(target(0), now);

        pass(9_999);
        assertThat(statistics(0).running()).isOne();
        pass(1);
        assertThat(statistics(0).running()).isZero();

        call.end(Outcome.SUCCESS, pass(1));
        call.end(Outcome.ERROR, pass(1));
        assertThat(statistics(0).failures()).isZero();
        assertThat(call(30)).containsExactly(10, 10, 10);
    }

    @Test
    void aNewInstanceGetsAGrowingShare() {
        call(30);
        fleet.start(3);

        int first = call(600)[3];
        assertThat(statistics(3).state()).isEqualTo(State.WARMING_UP);
        pass(24_000);
        int later = call(600)[3];
        pass(24_000);

        assertThat(first).isBetween(15, 40);
        assertThat(later).isBetween(80, 110);
        assertThat(call(600)[3]).isBetween(149, 151);
        assertThat(statistics(3).state()).isEqualTo(State.NORMAL);
    }

    @Test
    void theLastOldInstanceOfARolloutGetsNoMoreThanIfOneInstanceWereMissing() {
        fleet.start(3);
        call(40);

        IntStream.range(0, 3).forEach(fleet::start);

        assertThat(call(600)[3]).isBetween(160, 200);
    }

    @Test
    void aCallWithoutAnEndDoesNotCountAgainstAnInstanceThatAnswersLaterCalls() {
        call(30);
        for (int i = 0; i < 20; i++) {
            balancer.start(target(0), now);
        }
        balancer.start(target(0), now).end(Outcome.SUCCESS, pass(10));

        pass(10_000);

        assertThat(balancer.isSick(target(0), now)).isFalse();
        assertThat(call(30)).containsExactly(10, 10, 10);
    }

    @Test
    void failuresAreNotCountedAfterAMinuteWithoutCalls() {
        for (int i = 0; i < 10; i++) {
            balancer.start(target(0), now).end(Outcome.ERROR, pass(10));
        }

        pass(60_000);
        assertThat(balancer.isSick(target(0), now)).isFalse();
        balancer.start(target(0), now).end(Outcome.SUCCESS, pass(10));

        assertThat(balancer.isSick(target(0), now)).isFalse();
    }

    @Test
    void anInstanceThatIsNotInTheCatalogIsForgotten() {
        balancer.start(target(7), now);
        call(3);
        assertThat(balancer.statistics(target(7), now)).isPresent();

        pass(Duration.ofMinutes(11).toMillis());
        call(3);

        assertThat(balancer.statistics(target(7), now)).isEmpty();
    }

    @Test
    void instancesThatAreAllNewTakeTurns() {
        call(30);
        IntStream.range(0, 3).forEach(fleet::start);

        assertThat(call(30)).containsExactly(10, 10, 10);
    }

    @Test
    void aNewProcessDoesNotInheritTheErrorsOfItsAddress() {
        outcomes[0] = Outcome.ERROR;
        call(30);

        fleet.start(0);
        choose();

        assertThat(statistics(0).failures()).isZero();
        assertThat(statistics(0).state()).isEqualTo(State.WARMING_UP);
    }

    @Test
    void anInstanceIsSickAfterFiveFailuresOrThreeCallsWithoutAnswer() {
        for (int i = 0; i < 5; i++) {
            assertThat(balancer.isSick(target(0), now)).isFalse();
            balancer.start(target(0), now).end(Outcome.ERROR, pass(10));
        }
        assertThat(balancer.isSick(target(0), now)).isTrue();

        for (int i = 0; i < 3; i++) {
            assertThat(balancer.isSick(target(1), now)).isFalse();
            balancer.start(target(1), now);
            pass(10_000);
        }
        assertThat(balancer.isSick(target(1), now)).isTrue();

        balancer.start(target(1), now).end(Outcome.SUCCESS, pass(10));
        assertThat(balancer.isSick(target(1), now)).isFalse();
    }

    @Test
    void callsFromManyThreadsAllEnd() {
        List<Integer> all = List.of(0, 1, 2);

        IntStream.range(0, 20_000)
                .parallel()
                .mapToObj(
                        i -> balancer.start(target(balancer.choose(all, Fleet::target, now)), now))
                .forEach(call -> call.end(Outcome.SUCCESS, now + 1));

        assertThat(all).allMatch(number -> statistics(number).running() == 0);
    }

    @Test
    void badArgumentsAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> balancer.choose(List.of(), Fleet::target, now));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Balancer(Duration.ofSeconds(-1), () -> 0));
    }

    /** Makes calls one after another. Returns how many each instance has got. */
    private int[] call(int times) {
        int[] calls = new int[fleet.size()];
        for (int i = 0; i < times; i++) {
            int chosen = choose();
            calls[chosen]++;
            balancer.start(target(chosen), now).end(outcomes[chosen], pass(millis[chosen]));
        }
        return calls;
    }

    private int choose() {
        balancer.update(fleet.catalog(), SERVICE, now);
        return balancer.choose(
                IntStream.range(0, fleet.size()).boxed().toList(), Fleet::target, now);
    }

    private long pass(long milliseconds) {
        now += Duration.ofMillis(milliseconds).toNanos();
        return now;
    }

    private CallStatistics statistics(int number) {
        return balancer.statistics(target(number), now).orElseThrow();
    }
}
