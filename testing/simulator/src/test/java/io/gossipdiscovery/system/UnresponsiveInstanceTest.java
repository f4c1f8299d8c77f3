package io.gossipdiscovery.system;

import static io.gossipdiscovery.system.CallingRun.count;
import static io.gossipdiscovery.system.CallingRun.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.calls.Dice;
import io.gossipdiscovery.internal.calls.DownService;
import io.gossipdiscovery.internal.calls.Unresponsive.Failure;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.runtime.SeedCount;
import io.gossipdiscovery.system.CallingRun.Call;
import io.gossipdiscovery.system.CallingRun.End;
import io.gossipdiscovery.system.CallingRun.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A caller passes over an instance that does not answer. The control is round robin, which gives each an equal share. */
@Tag("simulate")
class UnresponsiveInstanceTest {
    private static final double RATE = 20;
    private static final double FIVE_MINUTES = 300;

    /** A deadlock with and without a read timeout, a wrong port, a cut link, and an expired certificate. */
    private static final List<End> FAULTS = List.of(
            End.TIMEOUT,
            new End(Kind.UNREPORTED, 0),
            new End(Kind.NO_CONNECTION, 0.001),
            new End(Kind.NO_CONNECTION, 1),
            new End(Kind.NO_HANDSHAKE, 0.01));

    @Test
    void aFrozenOnlyInstanceIsAnOutageFromItsFirstUnansweredCall() {
        CallingRun run = new CallingRun(1, 1);
        run.run(2, true, 5, any -> End.FAST);

        run.world.cluster.pause(run.instances.get(0).index);
        run.run(2, true, 87, any -> End.TIMEOUT);

        NodeProcess shop = run.world.platform.processes.get(1);
        assertThat(downServices(shop).get(0).length()).isBetween(Duration.ofSeconds(85), Duration.ofSeconds(87));
    }

    private static List<DownService> downServices(NodeProcess caller) {
        caller.answers.review(caller.catalog(), null, caller.nanoTime());
        return caller.answers.downServices();
    }

    @RandomSeeds(100)
    void aServiceIsDownExactlyWhileNoInstanceAnswers(long seed) {
        int instances = new Dice(-seed).whole(1, 4);
        CallingRun run = new CallingRun(seed, instances);
        NodeProcess shop = run.world.platform.processes.get(instances);
        double rate = run.dice.logUniform(0.5, 20);
        Supplier<List<DownService>> down = () -> downServices(shop);
        run.run(rate, true, 10, any -> End.FAST);

        for (int i = 0; i < instances; i++) {
            run.run(rate, run.dice.chance(0.5), 45, any -> End.FAST);
            assertThat(down.get()).as("with %d faulty instances", i).isEmpty();
            run.faults.put(
                    run.program(i), run.dice.chance(0.2) ? new End(Kind.PROXY_ERROR, 1) : run.dice.oneOf(FAULTS));
        }
        run.run(rate, run.dice.chance(0.5), 60, any -> End.FAST);
        assertThat(down.get()).hasSize(1);

        run.faults.clear();
        run.run(rate, true, 5, any -> End.FAST);
        assertThat(down.get()).isEmpty();
    }

    @RandomSeeds(100)
    void aFaultyInstanceLosesItsCallsIsReportedAndGetsThemBack(long seed) {
        CallingRun run = new CallingRun(seed, 3);
        End fault = run.dice.oneOf(FAULTS);
        Program faulty = run.program(1);
        boolean isRegular = run.dice.chance(0.5);
        run.run(RATE, isRegular, 5, any -> End.FAST);

        run.faults.put(faulty, fault);
        List<Call> early = run.run(RATE, isRegular, 29, any -> End.FAST);
        assertThat(run.everReported).isEmpty();
        List<Call> late = run.run(RATE, isRegular, FIVE_MINUTES - 29, any -> End.FAST);

        assertThat(share(Stream.concat(early.stream(), late.stream()).toList(), faulty))
                .as("%s", fault)
                .isLessThanOrEqualTo(0.006);
        assertThat(run.caller.list()).hasSize(3);
        assertThat(run.caller.reported).singleElement().satisfies(it -> {
            assertThat(it.entry().instance()).isEqualTo(faulty.instance);
            assertThat(it.failure())
                    .isEqualTo(
                            switch (fault.kind()) {
                                case NO_CONNECTION -> Failure.CONNECTION;
                                case NO_HANDSHAKE -> Failure.HANDSHAKE;
                                default -> Failure.TIMEOUT;
                            });
        });

        run.faults.clear();
        run.run(RATE, isRegular, 15, any -> End.FAST);
        assertThat(share(run.run(RATE, isRegular, 5, any -> End.FAST), faulty)).isCloseTo(1 / 3.0, within(0.02));
        assertThat(run.caller.reported).isEmpty();
    }

    /** In many of these mixes, half of all requests hang or are slow on all instances, at random or in a fixed order. */
    @Test
    void withoutAFaultAlmostAllServicesKeepTheirSharesAndNameNoInstance() {
        long first = Long.getLong("sim.first-seed", 1);
        int count = Math.max(50, SeedCount.of(400));

        long[] disturbed = LongStream.range(first, first + count)
                .filter(it -> !keepsItsSharesAndNamesNobody(it))
                .toArray();

        assertThat(disturbed).hasSizeLessThanOrEqualTo(count / 50);
    }

    private static boolean keepsItsSharesAndNamesNobody(long seed) {
        int instances = new Dice(-seed).oneOf(List.of(2, 2, 3, 3, 4, 10));
        CallingRun run = new CallingRun(seed, instances);
        run.world.cluster.network().setQuality(LinkQuality.calm().withLoss(run.dice.oneOf(List.of(0.0, 0.05))));
        double rate = run.dice.logUniform(0.5, 50);

        List<Call> calls = run.run(rate, run.dice.chance(0.5), Math.max(FIVE_MINUTES, 1000 / rate), requests(run.dice));

        return run.everReported.isEmpty()
                && run.everNamed.isEmpty()
                && IntStream.range(0, instances)
                        .allMatch(it -> Math.abs(share(calls, run.program(it)) - 1.0 / instances) <= 0.05);
    }

    /** Mixes some kinds of requests, at random or in a fixed order, which round robin may always send to one instance. */
    private static IntFunction<End> requests(Dice dice) {
        List<IntFunction<End>> kinds = List.of(
                any -> End.FAST,
                any -> new End(Kind.ANSWER, dice.logNormal(0.5, 1)),
                any -> new End(Kind.ANSWER, 30),
                any -> new End(Kind.ANSWER, dice.uniform(0, 120)),
                any -> new End(Kind.UNREPORTED, 0),
                any -> new End(Kind.PROXY_ERROR, 0.005),
                any -> End.TIMEOUT);
        List<IntFunction<End>> mix =
                Stream.generate(() -> dice.oneOf(kinds)).limit(dice.whole(1, 6)).toList();
        boolean isInOrder = dice.chance(0.5);
        return number -> (isInOrder ? mix.get(number % mix.size()) : dice.oneOf(mix)).apply(number);
    }

    @RandomSeeds(50)
    void aProxyInFrontOfALostMachineAtMostDoublesTheFailedCalls(long seed) {
        long direct = lostCalls(seed, new End(Kind.NO_CONNECTION, 1), Result.NO_REPLY);

        for (End ofProxy : List.of(
                End.TIMEOUT,
                new End(Kind.UNREPORTED, 0),
                new End(Kind.PROXY_ERROR, 1),
                new End(Kind.PROXY_ERROR, 0.001))) {
            assertThat(lostCalls(seed, ofProxy, Result.ACCEPTED))
                    .as("%s", ofProxy)
                    .isBetween(1L, 2 * direct);
        }
    }

    private static long lostCalls(long seed, End end, Result port) {
        CallingRun run = new CallingRun(seed, 3);
        run.run(RATE, true, run.dice.uniform(3, 5), any -> End.FAST);
        Program lost = run.program(1);
        run.world.platform.kill(run.instances.get(1), true);
        lost.port = port;
        run.faults.put(lost, end);

        long failed = count(run.run(RATE, true, FIVE_MINUTES, any -> End.FAST), lost);
        assertThat(run.caller.list()).hasSize(2);
        return failed;
    }

    @RandomSeeds(20)
    void anInstanceWhoseNodeIsSilentKeepsItsShareForNinetySeconds(long seed) {
        CallingRun run = new CallingRun(seed, 3);
        run.world.cluster.network().isolate(run.instances.get(1).index);
        run.run(RATE, false, 20, any -> End.FAST);

        assertThat(share(run.run(RATE, false, 65, any -> End.FAST), run.program(1)))
                .isCloseTo(1 / 3.0, within(0.02));
        run.run(RATE, false, 20, any -> End.FAST);
        assertThat(run.caller.list()).doesNotContain(run.program(1));
    }

    @RandomSeeds(20)
    void aPortThatReturnsWithoutItsNodeLosesItsCallsWhenItsNinetySecondsEnd(long seed) {
        CallingRun run = new CallingRun(seed, 1);
        run.world.platform.startProvider("ledger");
        run.run(RATE, false, 5, any -> End.FAST);
        run.world.platform.kill(run.instances.get(0), true);
        double silence = run.dice.uniform(15, 80);
        run.run(RATE, false, silence, any -> End.TIMEOUT);

        run.program(0).port = Result.ACCEPTED;
        run.run(RATE, false, 85 - silence, any -> End.FAST);
        run.world.cluster.runFor(Duration.ofSeconds(15));

        assertThat(run.caller.list()).isEmpty();
    }
}
