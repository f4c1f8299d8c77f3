package io.gossipdiscovery.sim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimLoopTest {
    private final SimLoop loop = new SimLoop();
    private final List<String> ran = new ArrayList<>();

    @Test
    void eventsRunInTheOrderOfTime() {
        loop.at(20, () -> ran.add("b"));
        loop.at(10, () -> ran.add("a"));
        loop.at(30, () -> ran.add("c"));
        loop.runUntil(100);
        assertThat(ran).containsExactly("a", "b", "c");
        assertThat(loop.nowNanos()).isEqualTo(100);
    }

    @Test
    void eventsOfOneMomentRunInTheOrderInWhichTheyWereScheduled() {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            int number = i;
            loop.at(5, () -> numbers.add(number));
        }
        loop.runUntil(5);
        assertThat(numbers)
                .containsExactlyElementsOf(IntStream.range(0, 100).boxed().toList());
    }

    @Test
    void timeJumpsToTheNextEventButNotBeyondTheLimit() {
        loop.at(50, () -> ran.add("late"));
        assertThat(loop.runNext(40)).isFalse();
        assertThat(loop.nowNanos()).isEqualTo(40);
        assertThat(loop.runNext(50)).isTrue();
        assertThat(loop.nowNanos()).isEqualTo(50);
    }

    @Test
    void anEventInThePastRunsNow() {
        loop.at(50, () -> loop.at(10, () -> ran.add("at " + loop.nowNanos())));
        loop.runUntil(60);
        assertThat(ran).containsExactly("at 50");
    }

    @RandomSeeds(5)
    void manyEventsRunInOrder(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            loop.at(random.nextLong(1000), () -> times.add(loop.nowNanos()));
            if (random.nextInt(3) == 0) {
                loop.runNext(random.nextLong(500));
            }
        }
        loop.runUntil(1000);
        assertThat(times).hasSize(5000).isSorted();
        assertThat(loop.size()).isZero();
        assertThat(loop.eventCount()).isEqualTo(5000);
    }
}
