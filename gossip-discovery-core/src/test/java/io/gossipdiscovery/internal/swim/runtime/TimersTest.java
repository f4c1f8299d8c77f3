package io.gossipdiscovery.internal.swim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimersTest {
    private final Timers timers = new Timers();
    private final List<String> fired = new ArrayList<>();

    @Test
    void aLateTimerMakesTheMachineBusyForTenTimesItsDelay() {
        Timers late = new Timers();
        late.schedule(100, () -> {});

        late.advanceTo(107, 50);
        late.fireNext();
        assertThat(late.busyNanos()).isEqualTo(70);

        late.advanceTo(177, 50);
        assertThat(late.busyNanos()).isZero();
    }

    @Test
    void timersFireInTheOrderOfTheirDeadlines() {
        schedule(30, "c");
        schedule(10, "a");
        schedule(20, "b");
        advanceTo(25);
        assertThat(fired).containsExactly("a", "b");
        assertThat(timers.nextDeadlineNanos()).isEqualTo(30);
    }

    @Test
    void timersWithEqualDeadlinesFireInTheOrderInWhichTheyWereSet() {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            schedule(10, name);
        }
        advanceTo(10);
        assertThat(fired).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void settingATimerAgainReplacesItsDeadlineAndAction() {
        Timers.Timer timer = schedule(10, "first");
        timers.set(timer, 20, () -> fired.add("second"));
        assertThat(timers.nextDeadlineNanos()).isEqualTo(20);

        advanceTo(20);

        assertThat(fired).containsExactly("second");
        assertThat(timer.isSet()).isFalse();
    }

    @Test
    void setWithinNeverPostponesATimer() {
        Timers.Timer timer = new Timers.Timer();

        timers.setWithin(timer, 30, () -> {});
        timers.setWithin(timer, 10, () -> {});
        timers.setWithin(timer, 20, () -> {});

        assertThat(timers.nextDeadlineNanos()).isEqualTo(10);
    }

    @Test
    void aCanceledTimerNeverFires() {
        Timers.Timer timer = schedule(10, "a");
        timer.cancel();
        timer.cancel();
        new Timers.Timer().cancel();
        advanceTo(20);
        assertThat(fired).isEmpty();
        assertThat(timer.isSet()).isFalse();
        assertThat(timers.nextDeadlineNanos()).isEqualTo(Timers.NO_DEADLINE);
    }

    @Test
    void aTimerThatIsDueAtOnceFiresInTheSameRound() {
        timers.schedule(10, () -> schedule(0, "inner"));
        advanceTo(10);
        assertThat(fired).containsExactly("inner");
    }

    @Test
    void anyMixtureOfSettingAndCancelingKeepsTheOrder() {
        Random random = new Random(42);
        List<Timers.Timer> all = new ArrayList<>();
        List<Long> deadlines = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            long delay = random.nextInt(500);
            all.add(timers.schedule(delay, () -> deadlines.add(delay)));
        }
        for (int i = 0; i < 2_000; i += 3) {
            all.get(i).cancel();
        }
        advanceTo(1_000);
        assertThat(deadlines).hasSize(2_000 - 667).isSorted();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1L << 50, 1L << 50})
    void aPauseDoesNotCountAsTime(long origin) {
        timers.start(origin);
        schedule(100, "a");
        schedule(300, "b");
        assertThat(timers.advanceTo(origin + 90, 50)).isZero();
        assertThat(timers.advanceTo(origin + 140, 50)).as("a little late").isZero();
        assertThat(timers.advanceTo(origin + 10_100, 50)).isEqualTo(10_000);
        assertThat(timers.now()).isEqualTo(140);
        fireAll();
        assertThat(fired).as("due before the pause").containsExactly("a");
        assertThat(timers.nextDeadlineNanos()).isEqualTo(origin + 10_300);
    }

    private Timers.Timer schedule(long delay, String name) {
        return timers.schedule(delay, () -> fired.add(name));
    }

    private void advanceTo(long now) {
        timers.advanceTo(now, Long.MAX_VALUE);
        fireAll();
    }

    private void fireAll() {
        while (timers.fireNext()) {}
    }
}
