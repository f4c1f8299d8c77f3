package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service is down for a caller in each outage, and on no healthy day. Times are in seconds. */
class GeneratedOutagesTest {
    /** The length of an outage at which GossipServiceDown fires. */
    private static final double ALERT = 85;

    private static final double SCRAPE = 15;
    private static final double HOUR = 3600;

    @RandomSeeds(500)
    void aHealthyDayHasNoOutage(long seed) {
        Day day = new Day(seed);
        Dice dice = day.dice;
        if (dice.chance(0.8)) {
            day.every(dice.logUniform(1, 900), 0, 2 * HOUR, () -> day.call(true, day.ends(Outcome.SUCCESS, 0.02)));
        }
        // Together, these have fewer than ten threads.
        for (int left = 9; left > 0; ) {
            int threads = dice.whole(1, left);
            left -= threads;
            switch (dice.whole(1, 4)) {
                case 1 -> day.loop(threads, Outcome.SUCCESS, dice.logUniform(30, 1800), dice.logUniform(1, HOUR));
                case 2 -> day.loop(threads, Outcome.UNAVAILABLE, 30, 0); // Spring ends an idle long poll
                case 3 -> day.loop(threads, Outcome.CLIENT_ERROR, dice.logUniform(0.01, 120), dice.uniform(0, 90));
                default -> day.loop(threads, Outcome.SUCCESS, dice.logUniform(0.01, 120), dice.uniform(0, 90));
            }
        }

        day.runUntil(2 * HOUR);

        assertThat(day.longestOutage).isZero();
    }

    @RandomSeeds(1000)
    void anOutageAlertsWithinTwoMinutesAndEndsWithAnAnswer(long seed) {
        Day day = new Day(seed);
        Dice dice = day.dice;
        double from = dice.chance(0.3) ? 0 : dice.uniform(1, 300);
        double gap = dice.logUniform(0.02, 1);
        boolean isBlocking = dice.chance(0.5);
        int threads = isBlocking ? (int) dice.logUniform(10, 200) : Integer.MAX_VALUE;
        double timeout = dice.logUniform(0.5, 60);
        double deadline = dice.logUniform(0.5, 60);
        Consumer<Call<Instance>> fault = dice.oneOf(List.of(
                call -> {},
                day.ends(Outcome.TIMEOUT, timeout),
                day.ends(Outcome.CANCELLED, deadline),
                day.ends(Outcome.BAD_GATEWAY, dice.logUniform(0.001, 60)),
                day.ends(Outcome.UNAVAILABLE, dice.logUniform(0.001, 20)),
                call -> call.end(ConnectionFailure.BROKEN, day.timeline.nanos()),
                call -> call.end(ConnectionFailure.TLS, day.timeline.nanos())));
        // A call can only have succeeded before its caller would have given it up.
        double usual = Math.min(dice.logUniform(0.005, 1), 0.99 * Math.min(timeout, deadline));
        Consumer<Call<Instance>> success = day.ends(Outcome.SUCCESS, usual);
        day.every(gap, 0, from + 120, () -> {
            if (day.waiting < threads) {
                day.call(isBlocking, day.timeline.now() < from ? success : fault);
            }
        });

        day.runUntil(from + 120 - SCRAPE);
        assertThat(day.longestOutage).isGreaterThanOrEqualTo(ALERT);

        day.call(false, day.ends(Outcome.ERROR, 0));
        day.runUntil(day.timeline.now() + 6);
        assertThat(day.node.downServices()).isEmpty();
    }

    @ParameterizedTest(name = "{0} calls that block: {1}")
    @CsvSource({"9, true, false", "10, true, true", "50, false, false"})
    void onlyTenWaitingThreadsKeepAnOutageWithoutFurtherCalls(int calls, boolean isBlocking, boolean isDown) {
        Day day = new Day(1);
        day.call(true, day.ends(Outcome.SUCCESS, 0.01));
        day.runUntil(1);
        IntStream.range(0, calls).forEach(any -> day.call(isBlocking, day.ends(Outcome.SUCCESS, 2 * HOUR)));

        day.runUntil(HOUR);

        assertThat(day.longestOutage > 0).isEqualTo(isDown);
        assertThat(day.node.downServices()).hasSize(isDown ? 1 : 0);
    }

    @ParameterizedTest(name = "{0} timeouts")
    @CsvSource({"2, false", "3, true"})
    void threeTimeoutsAreAnOutageUntilTheCallerHasStoppedCalling(int calls, boolean isDown) {
        Day day = new Day(1);
        day.every(35, 0, 35 * calls - 1, () -> day.call(true, day.ends(Outcome.TIMEOUT, 30)));

        day.runUntil(HOUR);

        assertThat(day.longestOutage > 0).isEqualTo(isDown);
        assertThat(day.node.downServices()).isEmpty();
    }

    @Test
    void aShortFaultDoesNotGrowIntoAnOutageWhileTheCallerIsQuiet() {
        Day day = new Day(1);
        day.every(0.1, 0, 5, () -> day.call(true, it -> it.end(ConnectionFailure.REFUSED, day.timeline.nanos())));

        day.runUntil(HOUR);

        assertThat(day.longestOutage).isZero();
    }

    /** One caller of one to three instances, whose node reviews the calls every five seconds. */
    private static final class Day {
        final Dice dice;
        final Timeline timeline = new Timeline();
        final CalledServices node = new CalledServices(new ArrayList<>(), nanos -> {});
        final ServiceCalls<Instance> calls;
        final List<Instance> instances;
        double longestOutage;
        int waiting;

        Day(long seed) {
            dice = new Dice(seed);
            calls = new ServiceCalls<>("stock", Target::of, any -> "", Rules.DEFAULT, dice.split()::fraction);
            node.add(calls);
            instances = IntStream.rangeClosed(1, dice.whole(1, 3))
                    .mapToObj(it -> Instance.of("stock", "stock-" + it, "10.0.0." + it, 80))
                    .toList();
            Catalog catalog = CatalogSnapshot.empty()
                    .with(Map.of("stock", instances.stream().map(Day::entryOf).toList()));
            every(5, dice.uniform(0, 5), Scenario.FOR_EVER, () -> {
                node.review(catalog, null, timeline.nanos());
                node.downServices()
                        .forEach(it -> longestOutage =
                                Math.max(longestOutage, it.length().toMillis() / 1e3));
            });
        }

        private static CatalogEntry entryOf(Instance it) {
            return new CatalogEntry(
                    new NodeId(Address.of(it.host(), 7946), 1), it, InstanceState.UP, true, false, false);
        }

        void every(double gap, double from, double to, Runnable action) {
            if (from < to) {
                timeline.at(from, () -> {
                    action.run();
                    every(gap, from + gap, to, action);
                });
            }
        }

        /** Starts threads that each make a call, wait for its end, and pause. */
        void loop(int threads, Outcome outcome, double seconds, double pause) {
            Runnable call = () -> call(true, ends(outcome, seconds));
            double from = dice.uniform(0, 600);
            IntStream.range(0, threads).forEach(any -> every(seconds + pause + 0.01, from, 2 * HOUR, call));
        }

        void call(boolean isBlocking, Consumer<Call<Instance>> behavior) {
            long now = timeline.nanos();
            Call<Instance> call = calls.start(calls.pick(instances, now), (end, any) -> waiting--, now);
            waiting++;
            if (isBlocking) {
                calls.blocks(call);
            }
            behavior.accept(call);
        }

        Consumer<Call<Instance>> ends(Outcome outcome, double after) {
            return call -> timeline.at(timeline.now() + after, () -> call.end(outcome, timeline.nanos()));
        }

        void runUntil(double time) {
            timeline.advanceTo(time);
        }
    }
}
