package io.gossipdiscovery.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.calls.diagnosis.CallSurvey;
import io.gossipdiscovery.internal.calls.diagnosis.CanaryCheck;
import io.gossipdiscovery.internal.calls.diagnosis.CanaryCheck.Verdict;
import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One instance of a new version joins 2 to 10 old ones, each of which gets 3 to 50 calls a second
 * from one busy or up to 30 quiet callers. A run looks every two seconds until it has a verdict, as
 * the command does. Odd seeds use our balancer, and even ones round robin without counts of calls.
 */
@Tag("slow")
class GeneratedReleasesTest {

    private static final CanaryCheck CHECK = new CanaryCheck("orders", "1.5", 100);
    private static final int TIMEOUT = 300;
    private static final int NEVER = Integer.MAX_VALUE;

    enum Release {
        GOOD,
        GOOD_BUT_COLD,
        GOOD_IN_AN_OUTAGE,
        FAILS_ALL,
        FAILS_A_FIFTH,
        ANSWERS_A_FIFTH_WITH_404,
        TEN_TIMES_SLOWER,
        FAILS_THE_WRITES,
        FAILS_PERIODICALLY,
        BREAKS_ITS_CALLERS,
        FAILS_BEHIND_A_FALLBACK,
        GETS_ONLY_UNAUTHORIZED_REQUESTS,
        DEADLOCKS
    }

    /** The end of a check, and whether the page has said until then that the version fails. */
    private record Run(long seed, Verdict verdict, int seconds, boolean isNamed, String message) {}

    @ParameterizedTest
    @EnumSource(names = {"GOOD", "GOOD_BUT_COLD"})
    void aGoodVersionPassesAndIsNotSaidToFail(Release release) {
        List<Run> runs = runs(release, 200, true);

        assertThat(runs).filteredOn(it -> it.verdict != Verdict.PASSED).hasSizeLessThanOrEqualTo(runs.size() * 3 / 100);
        assertThat(runs).filteredOn(Run::isNamed).hasSizeLessThanOrEqualTo(runs.size() / 100);
    }

    @Test
    void anOutageOfBothVersionsRejectsNothing() {
        assertAtMost(1, Verdict.REJECTED, runs(Release.GOOD_IN_AN_OUTAGE, 100, false));
    }

    @ParameterizedTest
    @CsvSource({
        "FAILS_A_FIFTH, 1",
        "ANSWERS_A_FIFTH_WITH_404, 1",
        "TEN_TIMES_SLOWER, 1",
        "FAILS_PERIODICALLY, 5",
        "BREAKS_ITS_CALLERS, 5",
        "FAILS_BEHIND_A_FALLBACK, 5",
        "GETS_ONLY_UNAUTHORIZED_REQUESTS, 5",
        "DEADLOCKS, 5"
    })
    void aWorseVersionDoesNotPass(Release release, int percent) {
        assertAtMost(percent, Verdict.PASSED, runs(release, 100, false));
    }

    /** Our balancer hides most of these errors, so the runs without it must not dilute the result. */
    @Test
    void aVersionThatFailsTheWritesOfOneCallerDoesNotPass() {
        // An ordinary build needs 20 runs in each mode to measure a budget of 5 %.
        runs(Release.FAILS_THE_WRITES, 400, false).stream()
                .collect(Collectors.partitioningBy(it -> it.seed % 2 == 1))
                .forEach((hasOurBalancer, runs) -> assertAtMost(5, Verdict.PASSED, runs));
    }

    @Test
    void aVersionThatFailsEverythingIsRejectedWithinSeconds() {
        List<Run> runs = runs(Release.FAILS_ALL, 100, false);

        assertThat(runs).allMatch(it -> it.verdict == Verdict.REJECTED);
        assertThat(median(runs.stream(), Run::seconds)).isLessThanOrEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"FAILS_ALL, 20", "FAILS_A_FIFTH, 60"})
    void aFailingVersionIsNamedAndCostsFewerCallsThanWithRoundRobin(Release release, int seconds) {
        assertThat(median(seeds(100), it -> secondsUntilNamed(start(it, release, true))))
                .isLessThanOrEqualTo(seconds);
        assertThat(median(seeds(30), it -> failedCalls(start(it, release, true))))
                .isLessThan(median(seeds(30), it -> failedCalls(start(it, release, false))));
    }

    private static void assertAtMost(int percent, Verdict verdict, List<Run> runs) {
        assertThat(runs).filteredOn(it -> it.verdict == verdict).hasSizeLessThanOrEqualTo(runs.size() * percent / 100);
    }

    private static Stream<Long> seeds(int count) {
        long first = Long.getLong("sim.first-seed", 1);
        return LongStream.range(first, first + SeedCount.of(count)).boxed();
    }

    private static List<Run> runs(Release release, int seeds, boolean isPageOpen) {
        List<Run> all = seeds(seeds).map(it -> run(it, release, isPageOpen)).toList();
        for (Verdict verdict : Verdict.values()) {
            List<Run> some = all.stream().filter(it -> it.verdict == verdict).toList();
            if (!some.isEmpty()) {
                System.out.printf(
                        "%s: %d of %d %s, median %d s, such as %s%n",
                        release, some.size(), all.size(), verdict, median(some.stream(), Run::seconds), some.get(0));
            }
        }
        return all;
    }

    private static <T> int median(Stream<T> all, ToIntFunction<T> value) {
        int[] sorted = all.mapToInt(value).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    private static Run run(long seed, Release release, boolean isPageOpen) {
        // Served requests cannot show what a fallback hides.
        Chain chain = start(seed, release, seed % 2 == 1 || release == Release.FAILS_BEHIND_A_FALLBACK);
        boolean isNamed = false;
        for (int second = 2; ; second += 2) {
            chain.run(2);
            CallSurvey survey = chain.survey(CHECK::includes);
            CanaryCheck.Result result = survey.evaluate(CHECK, List.of());
            isNamed |= isPageOpen && namesTheVersion(survey);
            if (result.verdict() != Verdict.UNDECIDED || second >= TIMEOUT) {
                return new Run(seed, result.verdict(), second, isNamed, result.message());
            }
        }
    }

    private static int secondsUntilNamed(Chain chain) {
        for (int second = 2; second <= TIMEOUT; second += 2) {
            chain.run(2);
            if (namesTheVersion(chain.survey(CHECK::includes))) {
                return second;
            }
        }
        return NEVER;
    }

    private static boolean namesTheVersion(CallSurvey survey) {
        return survey.evaluate().problems().stream().anyMatch(it -> it.text().contains("orders 1.5 fail"));
    }

    private static int failedCalls(Chain chain) {
        chain.replicas.forEach(it -> it.failedCalls = 0);
        chain.run(TIMEOUT);
        return chain.of("shop").stream().mapToInt(it -> it.failedCalls).sum();
    }

    /** Returns a system in which the canary has just become ready. */
    private static Chain start(long seed, Release release, boolean hasOurBalancer) {
        boolean isFront = release == Release.DEADLOCKS || release == Release.GETS_ONLY_UNAUTHORIZED_REQUESTS;
        Chain chain = isFront ? new Chain(seed, "orders", "stock") : new Chain(seed, "shop", "orders", "stock");
        chain.isAdaptive = hasOurBalancer;
        chain.countsCalls = hasOurBalancer;
        int instances = chain.random.nextInt(2, 11);
        chain.rate = (instances + 1) * chain.pick(List.of(3, 3, 3, 3, 5, 5, 20, 50));
        chain.start("stock", 1);
        chain.start("orders", instances);
        if (!isFront) {
            chain.start("shop", chain.pick(List.of(1, 3, 30)));
            Replica admin = chain.start("admin", "1.4", "orders");
            admin.callMethod = "POST";
            sendWrites(chain, admin);
        }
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

        Replica canary = chain.start("orders", "1.5");
        usual.accept(canary);
        change(canary, release, chain);
        return chain;
    }

    /** The writes come from one caller, and are 9 % of all requests. */
    private static void sendWrites(Chain chain, Replica admin) {
        admin.serve(status -> {});
        chain.in(chain.random.nextExponential() * 10 / chain.rate, () -> sendWrites(chain, admin));
    }

    private static void change(Replica canary, Release release, Chain chain) {
        canary.coldFactor = 2; // a warm-up loads the classes, but does not compile everything
        switch (release) {
            case GOOD -> {}
            case GOOD_BUT_COLD -> {
                canary.loadingSeconds = 1.2 / chain.pick(List.of(1.0, 0.5, 0.25));
                canary.coldFactor = chain.random.nextDouble(2, 10);
            }
            case GOOD_IN_AN_OUTAGE -> scheduleOutage(chain);
            case FAILS_ALL -> canary.fault = () -> 500;
            case FAILS_A_FIFTH -> canary.fault = () -> chain.chance(0.2) ? 500 : 200;
            case ANSWERS_A_FIFTH_WITH_404 -> canary.fault = () -> chain.chance(0.2) ? 404 : 200;
            case TEN_TIMES_SLOWER -> canary.medianSeconds = Math.max(0.26, 10 * canary.medianSeconds);
            case FAILS_THE_WRITES -> canary.failsPosts = true;
            case FAILS_PERIODICALLY -> canary.fault = () -> chain.now % 120 < 40 ? 500 : 200;
            case BREAKS_ITS_CALLERS -> canary.hasBrokenBody = true;
            case FAILS_BEHIND_A_FALLBACK -> canary.hasWrongProxy = true;
            case GETS_ONLY_UNAUTHORIZED_REQUESTS -> chain.of("orders").forEach(it -> it.fault = () -> 401);
            case DEADLOCKS ->
                chain.in(40, () -> {
                    canary.freeThreads = chain.pick(List.of(4, 16, 200));
                    canary.medianSeconds = 100 * TIMEOUT;
                });
        }
    }

    /** Lets all instances of the service, or the service that they call, fail some or all requests for a while. */
    private static void scheduleOutage(Chain chain) {
        double from = chain.now + chain.pick(List.of(0.0, chain.random.nextDouble(80)));
        double to = from + chain.pick(List.of(5, 30, TIMEOUT));
        double share = chain.pick(List.of(0.2, 1.0));
        IntSupplier fault = () -> from <= chain.now && chain.now < to && chain.chance(share) ? 500 : 200;
        chain.of(chain.pick(List.of("orders", "orders", "stock"))).forEach(it -> it.fault = fault);
    }
}
