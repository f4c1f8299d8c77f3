package io.gossipdiscovery.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.calls.diagnosis.CallSurvey;
import io.gossipdiscovery.internal.calls.diagnosis.CanaryCheck;
import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One instance of a new version joins 2 to 10 old ones, each of which gets three or more calls a
 * second from one busy or up to 30 quiet callers.
 */
@Tag("slow")
class GeneratedReleasesTest {

    private static final CanaryCheck CHECK = new CanaryCheck("orders", "1.5", 100);
    private static final int TIMEOUT = 300;
    private static final int NEVER = Integer.MAX_VALUE;

    enum Release {
        GOOD,
        GOOD_BUT_COLD,
        FAILS_ALL,
        FAILS_A_FIFTH,
        ANSWERS_A_FIFTH_WITH_404,
        TEN_TIMES_SLOWER
    }

    /** The seconds until the check has passed and until the page has named the version. */
    private record Run(long seed, int passedAfter, int namedAfter, int failedCalls, String message) {}

    @ParameterizedTest
    @EnumSource(names = {"GOOD", "GOOD_BUT_COLD"})
    void aGoodVersionPassesAndIsNotSaidToFail(Release release) {
        List<Run> runs = runs(release, true, 200);

        assertThat(runs).filteredOn(it -> it.passedAfter == NEVER).hasSizeLessThanOrEqualTo(runs.size() * 3 / 100);
        assertThat(runs).filteredOn(it -> it.namedAfter != NEVER).hasSizeLessThanOrEqualTo(runs.size() / 100);
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERS_A_FIFTH_WITH_404", "TEN_TIMES_SLOWER"})
    void aWorseVersionDoesNotPass(Release release) {
        assertHardlyAnyPasses(runs(release, true, 100));
    }

    @ParameterizedTest
    @CsvSource({"FAILS_ALL, 20", "FAILS_A_FIFTH, 60"})
    void aFailingVersionIsNamedAndCostsFewerCallsThanWithRoundRobin(Release release, int seconds) {
        List<Run> runs = runs(release, true, 100);
        List<Run> control = runs(release, false, 30);

        assertHardlyAnyPasses(runs);
        assertThat(median(runs, Run::namedAfter)).isLessThanOrEqualTo(seconds);
        assertThat(median(runs.subList(0, control.size()), Run::failedCalls))
                .isLessThan(median(control, Run::failedCalls));
    }

    private static void assertHardlyAnyPasses(List<Run> runs) {
        assertThat(runs).filteredOn(it -> it.passedAfter != NEVER).hasSizeLessThanOrEqualTo(runs.size() / 100);
    }

    private static List<Run> runs(Release release, boolean isAdaptive, int seeds) {
        List<Run> all = LongStream.rangeClosed(1, SeedCount.of(seeds))
                .mapToObj(it -> run(it, release, isAdaptive))
                .toList();
        System.out.printf(
                "%s%s, %d runs: passed %s, named %s, median of failed calls %d%n",
                release,
                isAdaptive ? "" : " with round robin",
                all.size(),
                describe(all, Run::passedAfter),
                describe(all, Run::namedAfter),
                median(all, Run::failedCalls));
        return all;
    }

    private static String describe(List<Run> all, ToIntFunction<Run> seconds) {
        int median = median(all, seconds);
        return all.stream().filter(it -> seconds.applyAsInt(it) != NEVER).count()
                + (median == NEVER ? "" : " (median " + median + " s)");
    }

    private static int median(List<Run> all, ToIntFunction<Run> value) {
        return all.stream().mapToInt(value).sorted().toArray()[all.size() / 2];
    }

    private static Run run(long seed, Release release, boolean isAdaptive) {
        Chain chain = new Chain(seed, "shop", "orders");
        chain.isAdaptive = isAdaptive;
        int instances = chain.random.nextInt(2, 11);
        chain.rate = (instances + 1) * chain.pick(List.of(3, 3, 5, 20));
        chain.start("shop", chain.pick(List.of(1, 3, 30)));
        chain.start("orders", instances);
        double errors = chain.pick(List.of(0.0, 0.005, 0.02));
        double notFound = chain.pick(List.of(0.0, 0.03, 0.03, 0.3));
        double seconds = chain.pick(List.of(0.012, 0.03, 0.1, 0.4));
        Consumer<Replica> usual = it -> {
            it.usualErrors = errors;
            it.usualNotFound = notFound;
            it.medianSeconds = seconds;
        };
        chain.of("orders").forEach(usual);
        chain.run(chain.random.nextDouble(120, 240));

        Replica canary = chain.start("orders", "1.5");
        usual.accept(canary);
        change(canary, release, chain);
        return watch(seed, chain, release.compareTo(Release.FAILS_A_FIFTH) <= 0);
    }

    private static void change(Replica canary, Release release, Chain chain) {
        canary.coldFactor = 2; // a warm-up loads the classes, but does not compile everything
        switch (release) {
            case GOOD -> {}
            case GOOD_BUT_COLD -> {
                canary.loadingSeconds = 1.2 / chain.pick(List.of(1.0, 0.5, 0.25));
                canary.coldFactor = chain.random.nextDouble(2, 10);
            }
            case FAILS_ALL -> canary.fault = () -> 500;
            case FAILS_A_FIFTH -> canary.fault = () -> chain.chance(0.2) ? 500 : 200;
            case ANSWERS_A_FIFTH_WITH_404 -> canary.fault = () -> chain.chance(0.2) ? 404 : 200;
            case TEN_TIMES_SLOWER -> canary.medianSeconds = Math.max(0.26, 10 * canary.medianSeconds);
        }
    }

    private static Run watch(long seed, Chain chain, boolean isPageOpen) {
        int passed = NEVER;
        int named = NEVER;
        String message = "";
        chain.replicas.forEach(it -> it.failedCalls = 0);
        for (int second = 2; second <= TIMEOUT && passed == NEVER; second += 2) {
            chain.run(2);
            CallSurvey survey = chain.survey(CHECK::includes);
            CanaryCheck.Result result = survey.evaluate(CHECK, List.of());
            message = result.message();
            passed = result.passed() ? second : NEVER;
            if (isPageOpen
                    && named == NEVER
                    && survey.evaluate().problems().stream()
                            .anyMatch(it -> it.text().contains("orders 1.5 fail"))) {
                named = second;
            }
        }
        return new Run(
                seed,
                passed,
                named,
                chain.replicas.stream().mapToInt(it -> it.failedCalls).sum(),
                message);
    }
}
