package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.SeedCount;
import io.gossipdiscovery.system.Startup.Application;
import io.gossipdiscovery.system.Startup.Form;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generated orders of cold starts and restarts, for each form of seed. */
@Tag("simulate")
class StartOrderTest {

    private static final Duration SETTLING = Duration.ofSeconds(90);

    @ParameterizedTest
    @EnumSource
    void everyClusterStartsAndRestartsInAnyOrder(Form form) {
        for (long seed : seeds()) {
            Startup run = new Startup(form, seed, Set.of());
            List<Application> all = new ArrayList<>();
            for (int round = 0; round < 3; round++) {
                List<Integer> machines = shuffled(run, IntStream.range(0, Startup.MACHINES));
                List<Integer> some =
                        round == 0 ? machines : machines.subList(0, 1 + run.random.nextInt(machines.size()));
                some.stream().filter(run.applications::containsKey).forEach(run::kill);
                for (int machine : some) {
                    run.runUpTo(run.random.nextBoolean() ? 2 : 50);
                    all.add(run.start(machine));
                }
                run.cluster.runFor(SETTLING.plus(waitOfFirst(form)));

                assertThat(run.applications.values())
                        .as("seed %d", seed)
                        .allMatch(it -> it.isReady && it.join.hasJoined());
            }
            if (EnumSet.range(Form.ONE_ADDRESS, Form.LOAD_BALANCER).contains(form)) {
                assertThat(all)
                        .as("ready although callers cannot find it, seed %d", seed)
                        .noneMatch(it -> it.isReady && !it.isSeed() && !it.hadJoinedWhenReady);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSeedStartsAlone(Form form) {
        Startup run = new Startup(form, 1, Set.of());
        Application seed = run.start(0);

        run.cluster.runFor(waitOfFirst(form).plusSeconds(31));

        assertThat(seed).matches(it -> it.isReady);
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_ADDRESS", "ADDRESSES", "HOSTS", "LOAD_BALANCER"})
    void anApplicationThatIsNoSeedWaitsForOneFor15Minutes(Form form) {
        Startup run = new Startup(form, 1, Set.of());
        Application application = run.start(3);

        run.cluster.runFor(Duration.ofSeconds(899));
        assertThat(application).matches(it -> !it.isReady);
        run.cluster.runFor(Duration.ofSeconds(3));
        assertThat(application).matches(it -> it.isReady);
    }

    /** A seed that never meets itself cannot know that it is one. */
    private static Duration waitOfFirst(Form form) {
        return Duration.ofMinutes(form == Form.LOAD_BALANCER_OF_READY || form == Form.NAT ? 15 : 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"ADDRESSES", "HOSTS", "LOAD_BALANCER", "NAME", "READY_SEEDS"})
    void aSeedAndANewInstanceWithTheSameWrongKeyStallBesideARunningCluster(Form form) {
        for (long seed : seeds()) {
            Startup run = new Startup(form, seed, Set.of(1, 5));
            IntStream.of(0, 2, 3).forEach(run::start);
            run.cluster.runFor(SETTLING);

            for (int machine : shuffled(run, IntStream.of(1, 5))) {
                run.start(machine);
                run.runUpTo(5);
            }
            run.cluster.runFor(SETTLING);
            run.start(4);
            run.cluster.runFor(SETTLING.plusMinutes(15));

            assertThat(run.applications.values())
                    .as("seed %d", seed)
                    .allMatch(it ->
                            it.join.hasJoined() && it.isReady == !Set.of(1, 5).contains(it.node.index()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ADDRESSES", "HOSTS", "NAME", "LOAD_BALANCER"})
    void oneSeedWithAStaleKeyHoldsBackNoColdStart(Form form) {
        for (long seed : seeds()) {
            Startup run = new Startup(form, seed, Set.of(1));
            for (int machine : shuffled(run, IntStream.range(0, Startup.MACHINES))) {
                run.start(machine);
                run.runUpTo(run.random.nextBoolean() ? 2 : 50);
            }
            run.cluster.runFor(SETTLING);

            assertThat(run.applications.values())
                    .as("seed %d", seed)
                    .allMatch(it -> it.isReady || it.node.index() == 1);
        }
    }

    private static List<Integer> shuffled(Startup run, IntStream machines) {
        List<Integer> order = new ArrayList<>(machines.boxed().toList());
        Collections.shuffle(order, new Random(run.random.nextLong()));
        return order;
    }

    private static long[] seeds() {
        long first = Long.getLong("sim.first-seed", 1);
        return LongStream.range(first, first + SeedCount.of(50)).toArray();
    }
}
