package io.gossipdiscovery.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.calls.CallGraph.Metrics;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.internal.report.problems.ProblemTracker;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A gateway calls orders, which calls tax, ten times a second and with the usual noise. Nine in ten
 * looks at the page must be right, from the 30th second of a fault and from the first second of a
 * repair.
 */
@Tag("simulate")
class GeneratedFaultsTest {

    private static final List<String> NAMES = List.of("gateway", "orders", "tax");

    private final List<String> misses = new ArrayList<>();
    private List<String> names = NAMES;
    private boolean countsCalls = true;
    private int looks;
    private long seed;
    private Chain chain;

    @Test
    void anEdgeServiceFails() {
        generate(() -> {
            answer("gateway", () -> 500);
            watch(
                    30,
                    120,
                    it -> says(it, "gateway", "requests to gateway fail")
                            && it.problems().get(0).affectsCalls()
                            && errorRate(it, "gateway") > 0.35);
        });
    }

    @Test
    void aRateLimitFailsTheCallers() {
        generate(() -> {
            answer("tax", () -> chain.chance(0.27) ? 429 : 200);
            watch(
                    30,
                    120,
                    it -> says(it, "tax", "4xx", ": 429.") && row(it, "tax").clientErrors() > 50);
        });
    }

    @Test
    void twoCausesAreToldApart() {
        generate(() -> {
            String broken = chain.pick(NAMES);
            answer(broken, () -> 500);
            for (String cause : List.of("CannotGetJdbcConnectionException", "CannotAcquireLockException")) {
                chain.of(broken).forEach(it -> it.exception = cause);
                watch(30, 60, it -> says(it, broken, "Mostly GET /{id}: 500, " + cause));
            }
        });
    }

    @Test
    void aQueryTakes400InsteadOf20Milliseconds() {
        generate(() -> {
            String broken = chain.pick(NAMES);
            chain.of(broken).forEach(it -> it.medianSeconds = 0.4);
            watch(
                    30,
                    300,
                    it -> says(it, broken, "take over") && row(it, broken).p95Millis() > 400);
        });
    }

    @Test
    void aRecurringFaultIsListedAndLogged() {
        generate(() -> {
            ProblemTracker log = new ProblemTracker(chain.of("orders").get(0).balancers);
            BooleanSupplier isLogged = () -> !log.update(CatalogSnapshot.empty(), List.of(), chain.nanos())
                    .isEmpty();
            IntStream.range(0, 30).forEach(it -> chain.in(it, isLogged::getAsBoolean));
            answer("tax", () -> chain.now % 10 < 2 ? 500 : 200);
            watch(30, 180, it -> isLogged.getAsBoolean() && says(it, "tax", "fail"));
        });
    }

    @Test
    void aSurgeMeetsARateLimit() {
        generate(() -> {
            String broken = chain.pick(NAMES);
            chain.rate *= 5;
            answer(broken, () -> chain.chance(0.73) ? 429 : 200);
            watch(30, 120, it -> says(it, broken, "4xx", ": 429."));
        });
    }

    @Test
    void noCallerIsBlamedAfterARepair() {
        generate(() -> {
            int status = chain.pick(List.of(500, 429));
            double share = chain.pick(List.of(0.3, 1.0));
            answer("tax", () -> chain.chance(share) ? status : 200);
            chain.run(chain.random.nextDouble(30, 120));
            answer("tax", () -> 200);
            watch(0, 45, it -> it.problems().stream().noneMatch(any -> any.kind() == ProblemKind.CALLER_FAILS));
            watch(0, 45, it -> it.problems().isEmpty());
        });
    }

    @ParameterizedTest(name = "{0}, and then {1}")
    @CsvSource({"orders, tax", "tax, orders"})
    void aSecondFaultFollowsARepair(String first, String second) {
        generate(() -> {
            answer(first, () -> 500);
            chain.run(chain.random.nextDouble(30, 120));
            answer(first, () -> 200);
            chain.run(chain.random.nextDouble(20, 60));
            answer(second, () -> 500);
            watch(30, 180, it -> says(it, second, "fail"));
        });
    }

    @Test
    void outagesThatHaveEndedDoNotExplainAMilderOne() {
        generate(() -> {
            boolean isLatency = chain.chance(0.5);
            BiConsumer<String, Double> spoil = (name, share) -> chain.of(name).forEach(it -> {
                it.usualSlow = isLatency ? share : 0;
                it.usualErrors = isLatency ? 0 : share;
            });
            for (String broken : List.of("tax", "tax", chain.pick(NAMES))) {
                spoil.accept(broken, 1.0);
                chain.run(35);
                spoil.accept(broken, 0.0);
                chain.run(chain.random.nextDouble(40, 80));
            }
            spoil.accept("orders", 0.15);
            watch(
                    0,
                    30,
                    it -> it.problems().stream().noneMatch(any -> any.subject().equals("tax")));
            watch(0, 30, it -> says(it, "orders"));
        });
    }

    /**
     * One caller of 21 fails all its calls. It is a version of its own, so the sample always has
     * it.
     */
    @Test
    void aSampleIsScaled() {
        generate(
                20,
                () -> {
                    chain.start("orders", 100 - chain.of("orders").size());
                    IntStream.range(0, 5).forEach(any -> chain.start("orders", "1.5").hasWrongProxy = true);
                    chain.replicas.forEach(it -> {
                        it.usualErrors = 0;
                        it.usualNotFound = 0;
                    });
                    chain.rate = 420;
                    watch(
                            62,
                            80,
                            it -> it.callGraph().asked() < 70
                                    && Math.abs(row(it, "tax").calls() / 60.0 - 420) < 20
                                    && Math.abs(errorRate(it, "tax") - 0.048) < 0.005);
                },
                false);
    }

    @Test
    void aBadVersionIsNamedBesideAnOldOneThatHasErrorsToo() {
        generate(() -> {
            answer("tax", () -> chain.chance(0.08) ? 500 : 200);
            chain.run(120);
            chain.start("tax", "1.5").fault = () -> 500;
            watch(30, 90, it -> says(it, "tax", "tax 1.5 fails"));
        });
    }

    @Test
    void aScannerRaisesNoEntry() {
        generate(() -> {
            chain.rate *= 5;
            answer("gateway", () -> chain.chance(0.8) ? 404 : 200);
            watch(0, 90, it -> it.problems().isEmpty());
        });
    }

    /** The reads go on, so the few writes that the breaker admits stay below the threshold. */
    @Test
    void writesFailBehindACircuitBreaker() {
        generate(() -> {
            chain.rate *= chain.pick(List.of(0.5, 1.0, 5.0));
            double writes = chain.random.nextDouble(0.2, 0.5);
            AtomicInteger admitted = new AtomicInteger(chain.random.nextInt(5, 21));
            answer("orders", () -> admitted.get() == 0 && chain.chance(writes) ? 503 : 200);
            answer("tax", () -> {
                if (admitted.get() == 0 || !chain.chance(writes)) {
                    return 200;
                }
                if (admitted.decrementAndGet() == 0) {
                    chain.in(60, () -> admitted.set(3));
                }
                return 500;
            });
            watch(
                    30,
                    180,
                    it -> it.problems().stream()
                            .limit(1)
                            .anyMatch(first -> first.service().equals("tax")
                                    || first.detail().contains("calls to tax failed")));
        });
    }

    @ParameterizedTest(name = "a shared database, with our load balancer: {0}")
    @ValueSource(booleans = {true, false})
    void allServicesOfASharedDatabaseAreListedInASteadyOrder(boolean hasLoadBalancer) {
        countsCalls = hasLoadBalancer;
        names = List.of("gateway", "loans", "orders", "pay", "tax");
        generate(
                50,
                () -> {
                    chain.rate = 30;
                    names.forEach(name -> answer(name, () -> chain.chance(0.3) ? 500 : 200));
                    watch(
                            30,
                            90,
                            it -> it.problems().stream()
                                    .filter(any -> any.kind().isAboutCalls())
                                    .map(Problem::service)
                                    .toList()
                                    .equals(List.of("tax", "pay", "orders", "loans", "gateway")));
                },
                hasLoadBalancer);
    }

    @ParameterizedTest(name = "every call takes 4 s, with our load balancer: {0}")
    @ValueSource(booleans = {true, false})
    void callsThatTakeFourSecondsAreNotSaidToHaveRecovered(boolean hasLoadBalancer) {
        countsCalls = hasLoadBalancer;
        generate(
                50,
                () -> {

                    // Errors that end when the slowness begins must not lead the entry.
                    double errors = chain.pick(List.of(0.0, 0.5));
                    answer("tax", () -> chain.chance(errors) ? 500 : 200);
                    chain.run(20);
                    answer("tax", () -> 200);
                    chain.of("tax").forEach(it -> it.medianSeconds = 4);
                    watch(
                            10,
                            90,
                            it -> says(it, "tax", "take over")
                                    && !it.problems().get(0).ended());
                },
                hasLoadBalancer);
    }

    private void generate(Runnable incident) {
        generate(100, incident, true);
    }

    private void generate(int seeds, Runnable incident, boolean isAdaptive) {
        LongStream.rangeClosed(1, SeedCount.of(seeds)).forEach(it -> {
            seed = it;
            chain = new Chain(seed, names.toArray(String[]::new));
            chain.isAdaptive = isAdaptive;
            chain.countsCalls = countsCalls;
            names.forEach(name -> chain.start(name, chain.random.nextInt(1, 4)));
            chain.run(chain.random.nextDouble(120, 600));
            incident.run();
        });
    }

    @AfterEach
    void nineInTenLooksAreRight(TestInfo test) {
        System.out.printf(
                "%s: %.1f %% of %d looks are right%n",
                test.getDisplayName(), 100 - 100.0 * misses.size() / looks, looks);
        IntStream.range(0, misses.size())
                .filter(it -> it % (misses.size() / 5 + 1) == 0)
                .forEach(it -> System.out.println("  " + misses.get(it)));
        assertThat(misses.size()).isLessThan(looks / 10);
    }

    private void answer(String application, IntSupplier status) {
        chain.of(application).forEach(it -> it.fault = status);
    }

    private void watch(int from, int to, Predicate<Diagnosis> isRight) {
        chain.run(from);
        for (int second = from; second < to; second += 3) {
            Diagnosis shown = chain.look();
            looks++;
            if (!isRight.test(shown)) {
                misses.add("seed %d after %d s: %s"
                        .formatted(
                                seed,
                                second,
                                shown.problems().stream().map(Problem::text).toList()));
            }
            chain.run(3);
        }
    }

    /** Returns whether the first entry about calls has this subject and these words, and only its callers follow. */
    private static boolean says(Diagnosis shown, String subject, String... words) {
        List<Problem> all =
                shown.problems().stream().filter(it -> it.kind().isAboutCalls()).toList();
        return !all.isEmpty()
                && all.stream()
                        .skip(1)
                        .allMatch(it -> it.ended() || NAMES.indexOf(it.service()) < NAMES.indexOf(subject))
                && all.get(0).subject().equals(subject)
                && Stream.of(words).allMatch(all.get(0).text()::contains);
    }

    private static Metrics row(Diagnosis shown, String service) {
        return shown.callGraph().services().stream()
                .filter(it -> it.service().equals(service))
                .findAny()
                .orElseThrow()
                .lastMinute();
    }

    private static double errorRate(Diagnosis shown, String service) {
        return (double) row(shown, service).errors() / row(shown, service).calls();
    }
}
