package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * All instances of a service become silent for a caller with Spring's own load balancer. The control is Eureka, whose
 * list does not change before a lease expires.
 */
@Tag("simulate")
class SilentInstancesTest {
    private static final Duration LEASE = Duration.ofSeconds(90);
    private static final Duration STEP = Duration.ofMillis(25);

    /** The time in which an instance that refuses connections leaves the list of a service that is called. */
    private static final Duration REMOVAL = Duration.ofSeconds(5);

    /** The time in which the nodes find each other again. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    @RandomSeeds(200)
    void aServiceStaysListedThroughEachSilenceThatALeaseOutlasts(long seed) {
        Run run = new Run(seed);
        World world = run.world;
        Duration betweenCalls = world.between(STEP, Duration.ofMinutes(2));
        run.process.every(betweenCalls.toMillis(), run.caller::call);

        for (int faults = world.random.nextInt(1, 4); faults > 0; faults--) {
            Runnable repair = run.silence();
            run.checkListedFor(world.random.nextBoolean() ? LEASE : world.between(Duration.ofSeconds(1), LEASE));
            repair.run();
            run.checkListedFor(world.between(Duration.ofSeconds(10), Duration.ofMinutes(1)));
        }
        run.checkListedFor(RECOVERY);

        assertThat(run.process.catalog().select(Platform.ORDERS).entries())
                .hasSameSizeAs(run.instances)
                .allMatch(it -> it.state() == InstanceState.UP);
    }

    @RandomSeeds(50)
    void pausedInstancesThatAreKilledLeaveTheListAtOnce(long seed) {
        Run run = new Run(seed);
        run.process.every(1000, run.caller::call);
        run.instances.forEach(run::pause);
        run.checkListedFor(run.world.between(Duration.ofSeconds(10), LEASE));

        run.instances.forEach(it -> run.world.platform.kill(it, false));
        run.world.cluster.runFor(REMOVAL);

        assertThat(run.caller.list()).isEmpty();
    }

    /** A cluster with a caller, one or two instances of the called service, and some other members. */
    private static final class Run {
        final World world;
        final List<NodeProcess> instances;
        final NodeProcess process;
        final RoundRobinCaller caller;

        Run(long seed) {
            world = new World(seed);
            instances = start(world.random.nextInt(1, 3), Platform.ORDERS);
            start(world.pick(List.of(0, 1, 2, 10)), "ledger");
            process = world.platform.startProvider("shop");
            caller = new RoundRobinCaller(process, Platform.ORDERS);
            process.answers.add(caller.balancer);
            world.cluster.runFor(Duration.ofSeconds(45));
        }

        private List<NodeProcess> start(int count, String service) {
            return Stream.generate(() -> world.platform.startProvider(service))
                    .limit(count)
                    .toList();
        }

        /** Makes all instances silent for the caller, each in its own way, and returns the repair. */
        Runnable silence() {
            List<Runnable> repairs = world.random.nextInt(4) == 0
                    ? List.of(cutOff(process))
                    : instances.stream()
                            .map(it -> world.random.nextBoolean() ? pause(it) : cutOff(it))
                            .toList();
            return () -> repairs.forEach(Runnable::run);
        }

        /** The port of a paused process accepts connections until its accept queue is full. */
        Runnable pause(NodeProcess paused) {
            Program program = Objects.requireNonNull(world.platform.providers.get(paused));
            world.tell(program + " pauses");
            world.cluster.pause(paused.index);
            program.port = Result.STALLED;
            world.in(world.between(STEP, LEASE), () -> {
                if (program.port == Result.STALLED) {
                    program.port = Result.NO_REPLY;
                }
            });
            return () -> {
                world.tell(program + " resumes");
                program.port = Result.ACCEPTED;
                world.cluster.resume(paused.index);
            };
        }

        private Runnable cutOff(NodeProcess lost) {
            world.tell(lost + " loses its network");
            world.cluster.network().isolate(lost.index);
            Runnable open =
                    world.firewall.add((from, to) -> from.equals(lost.host) || to.equals(lost.host), Result.NO_REPLY);
            return () -> {
                world.tell(lost + " has its network again");
                open.run();
                world.cluster.network().heal();
            };
        }

        void checkListedFor(Duration duration) {
            for (long left = duration.dividedBy(STEP); left > 0; left--) {
                world.cluster.runFor(STEP);
                if (caller.list().isEmpty()) {
                    throw world.violation(
                            "The list is empty: " + process.catalog().all(Platform.ORDERS));
                }
            }
        }
    }
}
