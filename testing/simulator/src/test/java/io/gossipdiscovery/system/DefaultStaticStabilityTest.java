package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Checks static stability for an application that calls ten instances through Spring's own load balancer. */
@Tag("simulate")
class DefaultStaticStabilityTest {
    private static final int INSTANCES = 10;
    private static final Duration FAULT = Duration.ofMinutes(15);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(20);

    /** The time in which a killed instance leaves the list of a service that is called. */
    private static final Duration REMOVAL = Duration.ofSeconds(5);

    @RandomSeeds(20)
    void callsStayEvenWhileNineOfTenInstancesLoseGossipAndAKilledOneIsRemoved(long seed) {
        Run run = new Run(seed);
        run.blockGossipOf(run.nineInstances());

        checkEvenCallsAndKill(run);
    }

    @RandomSeeds(20)
    void callsStayEvenWhileTheCallerLosesGossipAndAKilledInstanceIsRemoved(long seed) {
        Run run = new Run(seed);
        run.blockGossipOf(List.of(run.process));

        checkEvenCallsAndKill(run);
    }

    private static void checkEvenCallsAndKill(Run run) {
        Duration pause = run.world.between(SHORTEST_PAUSE, RoundRobinCaller.ACTIVE);

        Map<Program, Integer> served = run.callThroughoutTheFault(pause);

        // The list is shorter for a few seconds, while the first instances become suspects.
        double even = 1.0 * FAULT.dividedBy(pause) / INSTANCES;
        assertThat(served.values())
                .as("a call every %s", pause)
                .hasSize(INSTANCES)
                .allMatch(it -> Math.abs(it - even) <= 0.05 * even + 2);
        checkKill(run);
    }

    private static void checkKill(Run run) {
        NodeProcess killed = run.world.pick(run.nineInstances());
        run.world.platform.kill(killed, false);
        run.caller.call();
        run.world.cluster.runFor(REMOVAL);

        assertThat(run.caller.list()).hasSize(INSTANCES - 1).allMatch(Program::isRunning);
    }

    /** Its few calls may all go to the confirmed instance, because the checks of the others have become stale. */
    @RandomSeeds(20)
    void aQuietCallerLosesNoCallAndItsNextCallRenewsTheList(long seed) {
        Run run = new Run(seed);
        run.blockGossipOf(run.world.random.nextBoolean() ? run.nineInstances() : List.of(run.process));

        run.callThroughoutTheFault(run.world.between(RoundRobinCaller.ACTIVE, FAULT));

        checkKill(run);
    }

    @RandomSeeds(10)
    void aServiceThatIsMerelyListedIsRarelyChecked(long seed) {
        Run run = new Run(seed);
        run.process.every(1000, run.caller::list);
        run.blockGossipOf(run.nineInstances());

        run.world.cluster.runFor(FAULT);

        assertThat(Collections.max(run.process.acceptedChecks.values())).isLessThan(10);
    }

    /** A cluster of ten instances and their caller. */
    private static final class Run {
        final World world;
        final List<NodeProcess> instances;
        final NodeProcess process;
        final RoundRobinCaller caller;

        Run(long seed) {
            world = new World(seed);
            instances = Stream.generate(() -> world.platform.startProvider(Platform.ORDERS))
                    .limit(INSTANCES)
                    .toList();
            process = world.platform.startProvider("shop");
            caller = new RoundRobinCaller(process, Platform.ORDERS);
            process.answers.add(caller.balancer);
            world.cluster.runFor(Duration.ofSeconds(45));
        }

        List<NodeProcess> nineInstances() {
            return instances.subList(1, INSTANCES);
        }

        /** Cuts the processes off from the others, either as a group or each by itself. */
        void blockGossipOf(List<NodeProcess> blocked) {
            if (world.random.nextBoolean()) {
                world.cluster
                        .network()
                        .isolate(blocked.stream().mapToInt(it -> it.index).toArray());
            } else {
                blocked.forEach(it -> world.cluster.network().isolate(it.index));
            }
        }

        /** Returns how many calls each instance has served, and fails if any call does. */
        Map<Program, Integer> callThroughoutTheFault(Duration pause) {
            Map<Program, Integer> served = new HashMap<>();
            Duration start = world.now();
            while (world.since(start).compareTo(FAULT) < 0) {
                served.merge(caller.call().orElseThrow(() -> world.violation("A call has failed")), 1, Integer::sum);
                world.cluster.runFor(pause);
            }
            return served;
        }
    }
}
