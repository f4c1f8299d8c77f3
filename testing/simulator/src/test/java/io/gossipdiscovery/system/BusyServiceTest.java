package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.Dice;
import io.gossipdiscovery.sim.runtime.SeedCount;
import io.gossipdiscovery.system.BusyService.Fault;
import io.gossipdiscovery.system.BusyServiceRun.Losses;
import io.gossipdiscovery.system.BusyServiceRun.Policy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that discovery does not overload the healthy instances of a busy service by withholding calls from the others.
 * The control is round robin over a list that does not change.
 */
@Tag("simulate")
class BusyServiceTest {

    /** The time in which all callers list all instances again after a fault, in seconds. */
    private static final double RECOVERY = 5;

    @Test
    void weLoseFewerCallsThanTheControlAndRarelyOneThatItKeeps() {
        List<Comparison> all = compare(2000, EnumSet.range(Fault.SINGLE_PAUSE, Fault.CRASH_LOOP));

        check(all);
        assertThat(failed(all, Comparison::starter)).isLessThan(failed(all, Comparison::control));
        assertThat(failed(all, Comparison::balancer))
                .isLessThanOrEqualTo((long) (1.1 * failed(all, Comparison::starter)));
    }

    @Test
    @Tag("release")
    void passingOverAnInstanceThatDoesNotAnswerSavesCallsAndDoesNotOverloadTheOthers() {
        List<Comparison> all = compare(800, EnumSet.range(Fault.DEADLOCK, Fault.CUT_LINK));

        check(all);
        assertThat(clearlyWorse(all)).hasSizeLessThanOrEqualTo(all.size() / 50);
        assertThat(failed(all, Comparison::starter)).isLessThan(failed(all, Comparison::control));
    }

    @Test
    @Tag("release")
    void anOverloadedServiceLosesAboutAsManyCallsAsWithTheControl() {
        long first = Long.getLong("sim.first-seed", 1);
        List<Comparison> all = LongStream.range(first, first + SeedCount.of(400))
                .mapToObj(seed -> BusyService.generate(
                                seed, List.of(Fault.NONE, Fault.NONE, Fault.DEADLOCK, Fault.WRONG_PORT))
                        .withUtilization(new Dice(-seed).uniform(0.85, 1.3)))
                .map(Comparison::of)
                .toList();

        check(all);
        // Without spare capacity, a queue that has grown during a fault never drains, so single cases are worse.
        clearlyWorse(all);
        assertThat(failed(all, Comparison::starter))
                .isLessThanOrEqualTo((long) (1.1 * failed(all, Comparison::control)));
    }

    private static List<Comparison> clearlyWorse(List<Comparison> all) {
        List<Comparison> worse = all.stream()
                .filter(it -> it.starter.failed() - it.control.failed() > 0.05 * it.control.calls())
                .toList();
        System.out.printf("We lose over 5 points more than the control in %d of %d cases%n", worse.size(), all.size());
        worse.forEach(System.out::println);
        return worse;
    }

    @Test
    void instancesWhoseGossipIsBlockedKeepTheirCalls() {
        check(compare(400, EnumSet.of(Fault.BLOCKED_GOSSIP)));
    }

    @Test
    void oneOfTwoBusyInstancesKeepsPausingOrLosesGossipAndNoCallFails() {
        for (BusyService it : List.of(
                twoInstances(Fault.RECURRING_PAUSES, BusyService.recurring(1.5, 18.5)),
                twoInstances(Fault.BLOCKED_GOSSIP, BusyService.once(35)))) {
            assertThat(BusyServiceRun.of(it, Policy.STARTER).failed())
                    .as("%s", it)
                    .isZero();
        }
    }

    /** Each instance can serve 20 calls a second, and together they get 28. */
    private static BusyService twoInstances(Fault fault, List<BusyService.Outage> outages) {
        return new BusyService(1, 2, 1, 0.05, 0.7, 3, 1, 0, fault, 1, 0, outages);
    }

    private record Comparison(BusyService service, Losses control, Losses starter, Losses balancer) {

        static Comparison of(BusyService service) {
            return new Comparison(
                    service,
                    BusyServiceRun.of(service, Policy.CONTROL),
                    BusyServiceRun.of(service, Policy.STARTER),
                    BusyServiceRun.of(service, Policy.BALANCER));
        }

        @Override
        public String toString() {
            return "%s. Failed of %d calls: control %d, starter %d, balancer %d. Listed again after %.1f s"
                    .formatted(
                            service,
                            control.calls(),
                            control.failed(),
                            starter.failed(),
                            balancer.failed(),
                            starter.recovery());
        }
    }

    private static List<Comparison> compare(int cases, Set<Fault> faults) {
        long first = Long.getLong("sim.first-seed", 1);
        return LongStream.range(first, first + SeedCount.of(cases))
                .mapToObj(seed -> Comparison.of(BusyService.generate(seed, List.copyOf(faults))))
                .toList();
    }

    private static void check(List<Comparison> all) {
        List<Comparison> lossless =
                all.stream().filter(it -> it.control.failed() == 0).toList();
        List<Comparison> exceptions =
                lossless.stream().filter(it -> it.starter.failed() > 0).toList();
        print(all);
        System.out.printf(
                "The control loses no call in %d cases. We lose some in %d of them%n",
                lossless.size(), exceptions.size());
        exceptions.forEach(System.out::println);

        assertThat(exceptions)
                .hasSizeLessThanOrEqualTo(lossless.size() / 50)
                .allMatch(it -> it.service.hasNoCapacityLeft() || it.starter.failed() <= 0.02 * it.starter.calls());
        assertThat(all.stream().filter(it -> it.starter.recovery() > RECOVERY))
                .as("listed again too late")
                .isEmpty();
    }

    private static void print(List<Comparison> all) {
        all.stream()
                .collect(Collectors.groupingBy(it -> it.service.fault(), TreeMap::new, Collectors.toList()))
                .forEach((fault, some) -> System.out.printf(
                        "%-16s %4d cases. Failed calls: control %6d, starter %6d, balancer %6d. Listed again after at most %.1f s%n",
                        fault,
                        some.size(),
                        failed(some, Comparison::control),
                        failed(some, Comparison::starter),
                        failed(some, Comparison::balancer),
                        some.stream()
                                .mapToDouble(it -> it.starter.recovery())
                                .max()
                                .orElseThrow()));
    }

    private static long failed(List<Comparison> cases, Function<Comparison, Losses> policy) {
        return cases.stream().map(policy).mapToLong(Losses::failed).sum();
    }
}
