package io.gossipdiscovery.internal.calls;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the balancer with round robin for a caller that makes one call at a time, and repeats a failed one once. */
class QuietRetriesTest {
    private enum Fault {
        BREAKS,
        REFUSES,
        HANGS
    }

    /** A retry is lost only if a timeout or a slow answer has left no sibling with room. */
    @ParameterizedTest
    @CsvSource({"BREAKS, 0.2", "REFUSES, 0.04", "HANGS, 0.2"})
    void aRetrySavesAlmostAllCallsThatItSavesWithRoundRobin(Fault fault, double lostPerScenario) {
        AtomicInteger turn = new AtomicInteger();

        assertThat(meanLostCalls(fault, it -> it.offered.get(turn.getAndIncrement() % it.offered.size())))
                .isZero();
        assertThat(meanLostCalls(fault, CalledInstances::pick)).isLessThan(lostPerScenario);
    }

    @Test
    void picksThatBecomeNoCallDoNotKeepAvoidingAnInstance() {
        CalledInstances stock = new CalledInstances(1, 2);
        stock.callFor(10);
        stock.start(1).end(ConnectionFailure.BROKEN, stock.now);

        assertThat(Stream.generate(stock::pick).limit(100))
                .filteredOn(it -> it == 1)
                .hasSizeGreaterThan(45);
    }

    private static double meanLostCalls(Fault fault, ToIntFunction<CalledInstances> choice) {
        return new Random(1)
                .longs(500)
                .mapToInt(seed -> lostCalls(seed, fault, choice))
                .average()
                .orElseThrow();
    }

    /** The first instance has the fault for a while. Some time after it has recovered, the second one gets it. */
    private static int lostCalls(long seed, Fault fault, ToIntFunction<CalledInstances> choice) {
        Random random = new Random(seed);
        CalledInstances stock = new CalledInstances(
                IntStream.rangeClosed(1, random.nextInt(2, 5)).boxed().toArray(Integer[]::new));
        Duration pause = ofMillis(random.nextInt(100, 5000));
        Duration usual = ofMillis(5L << random.nextInt(8));
        int lost = 0;
        for (int faulty : new int[] {0, 1, 0, 2, 0}) {
            long end = stock.now + ofSeconds(random.nextInt(10, 120)).toNanos();
            while (end - stock.now > 0) {
                boolean isAnswered = false;
                for (int attempt = 0; attempt < 2 && !isAnswered; attempt++) {
                    Call<Integer> call = stock.start(choice.applyAsInt(stock));
                    isAnswered = call.instance() != faulty;
                    if (isAnswered) {
                        stock.pass(usual.multipliedBy(random.nextInt(15) == 0 ? 15 : 1));
                        call.end(random.nextInt(10) == 0 ? Outcome.CLIENT_ERROR : Outcome.SUCCESS, stock.now);
                    } else if (fault == Fault.HANGS) {
                        stock.pass(usual.multipliedBy(20).plusSeconds(1));
                        call.end(Outcome.TIMEOUT, stock.now);
                    } else {
                        call.end(
                                fault == Fault.BREAKS ? ConnectionFailure.BROKEN : ConnectionFailure.REFUSED,
                                stock.now);
                    }
                }
                lost += isAnswered ? 0 : 1;
                stock.pass(pause);
            }
        }
        return lost;
    }
}
