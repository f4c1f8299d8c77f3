package io.gossipdiscovery.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One instance of a new version joins 2 to 10 old ones, each of which gets 3 to 50 calls a second
 * from one busy or up to 30 quiet callers. The page is looked at every two seconds.
 */
@Tag("simulate")
class GeneratedReleasesTest {

    private static final int SECONDS = 300;
    private static final int NEVER = Integer.MAX_VALUE;

    enum Release {
        GOOD,
        GOOD_BUT_COLD,
        FAILS_ALL,
        FAILS_A_FIFTH
    }

    /** Odd seeds use our balancer, and even ones round robin without counts of calls. */
    @ParameterizedTest
    @EnumSource(names = {"GOOD", "GOOD_BUT_COLD"})
    void aGoodVersionIsNotSaidToFail(Release release) {
        List<Long> seeds = seeds(200).toList();

        assertThat(seeds)
                .filteredOn(it -> secondsUntilNamed(start(it, release, it % 2 == 1)) != NEVER)
                .hasSizeLessThanOrEqualTo(seeds.size() / 100);
    }

    @ParameterizedTest
    @CsvSource({"FAILS_ALL, 20", "FAILS_A_FIFTH, 60"})
    void aFailingVersionIsNamedAndCostsFewerCallsThanWithRoundRobin(Release release, int seconds) {
        assertThat(median(seeds(100), it -> secondsUntilNamed(start(it, release, true))))
                .isLessThanOrEqualTo(seconds);
        assertThat(median(seeds(30), it -> failedCalls(start(it, release, true))))
                .isLessThan(median(seeds(30), it -> failedCalls(start(it, release, false))));
    }

    private static Stream<Long> seeds(int count) {
        long first = Long.getLong("sim.first-seed", 1);
        return LongStream.range(first, first + SeedCount.of(count)).boxed();
    }

    private static <T> int median(Stream<T> all, ToIntFunction<T> value) {
        int[] sorted = all.mapToInt(value).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private static int secondsUntilNamed(Chain chain) {
        for (int second = 2; second <= SECONDS; second += 2) {
            chain.run(2);
            if (namesTheVersion(chain.look())) {
                return second;
            }
        }
        return NEVER;
    }

    private static boolean namesTheVersion(Diagnosis shown) {
        return shown.problems().stream().anyMatch(it -> it.text().contains("orders 1.5 fail"));
    }

    private static int failedCalls(Chain chain) {
        chain.replicas.forEach(it -> it.failedCalls = 0);
        chain.run(SECONDS);
        return chain.of("shop").stream().mapToInt(it -> it.failedCalls).sum();
    }

    /** Returns a system in which the new instance has just become ready. */
    private static Chain start(long seed, Release release, boolean hasOurBalancer) {
        Chain chain = new Chain(seed, "shop", "orders", "stock");
        chain.isAdaptive = hasOurBalancer;
        chain.countsCalls = hasOurBalancer;
        int instances = chain.random.nextInt(2, 11);
        chain.rate = (instances + 1) * chain.pick(List.of(3, 3, 3, 3, 5, 5, 20, 50));
        chain.start("stock", 1);
        chain.start("orders", instances);
        chain.start("shop", chain.pick(List.of(1, 3, 30)));
        double errors = chain.pick(List.of(0.0, 0.005, 0.02));
        double notFound = chain.pick(List.of(0.0, 0.03, 0.03, 0.3));
        double seconds = chain.pick(List.of(0.012, 0.03, 0.1, 0.4));
        Consumer<Replica> usual = it -> {
            it.usualErrors = errors;
            it.usualNotFound = notFound;
            it.medianSeconds = seconds;
            it.hasFallback = true;
        };
        chain.replicas.forEach(it -> it.usualErrors = errors);
        chain.of("orders").forEach(usual);
        chain.run(chain.random.nextDouble(120, 240));

        Replica added = chain.start("orders", "1.5");
        usual.accept(added);
        change(added, release, chain);
        return chain;
    }

    private static void change(Replica added, Release release, Chain chain) {
        added.coldFactor = 2; // a warm-up loads the classes, but does not compile everything
        switch (release) {
            case GOOD -> {}
            case GOOD_BUT_COLD -> {
                added.loadingSeconds = 1.2 / chain.pick(List.of(1.0, 0.5, 0.25));
                added.coldFactor = chain.random.nextDouble(2, 10);
            }
            case FAILS_ALL -> added.fault = () -> 500;
            case FAILS_A_FIFTH -> added.fault = () -> chain.chance(0.2) ? 500 : 200;
        }
    }
}
