package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.SimFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/** What all parts of one simulated system share. */
final class World {
    /** The number of machines for nodes. A new process always gets a new one. */
    static final int MACHINES = 64;

    /** The time for a connection within the firewalls. */
    static final Duration ROUND_TRIP = Duration.ofMillis(2);

    /** The number of lines of the story that a failure shows. {@code -Dsim.story} sets it. */
    private static final int STORY_LINES = Integer.getInteger("sim.story", 40);

    final long seed;
    final SplittableRandom random;
    final SimCluster cluster;
    final Firewall firewall = new Firewall();
    final Platform platform;

    /** All programs that have ever run, by their hosts. */
    final Map<String, Program> programs = new LinkedHashMap<>();

    /** The number of faults that keep DNS from answering. */
    int dnsFaults;

    /** Whether the id of a node tells its start time, as that of a real node does. */
    boolean hasStartTimes;

    private final Deque<String> story = new ArrayDeque<>();

    /** Creates a world in which nothing runs yet. */
    World(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        platform = new Platform(this);
        cluster = SimCluster.of(MACHINES)
                .seed(seed)
                .scenario("whole system")
                .seeds(node -> platform.seeds())
                .build();
    }

    Duration now() {
        return cluster.now();
    }

    Duration since(Duration time) {
        return now().minus(time);
    }

    void in(Duration delay, Runnable task) {
        cluster.in(delay, task);
    }

    /** Returns a duration between two bounds, with each order of magnitude equally likely. */
    Duration between(Duration shortest, Duration longest) {
        double exponent = random.nextDouble(Math.log(shortest.toMillis()), Math.log(longest.toMillis()));
        return Duration.ofMillis((long) Math.exp(exponent));
    }

    <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    /** Returns some of the elements, at least one. */
    <T> List<T> some(List<T> from) {
        T certain = pick(from);
        return from.stream().filter(it -> it == certain || random.nextBoolean()).toList();
    }

    Program program(String host) {
        return Objects.requireNonNull(programs.get(host));
    }

    /** Returns how a connection from a host to the port of an instance ends. */
    Result connect(String from, String to) {
        Result passed = firewall.pass(from, to);
        return passed == Result.ACCEPTED ? program(to).port : passed;
    }

    /** Returns whether a call from a host to an instance would succeed. */
    boolean serves(String from, Program program) {
        return program.isRunning() && !program.answersWithErrors && connect(from, program.host()) == Result.ACCEPTED;
    }

    void tell(String line) {
        String timed = "%9.1f s  %s".formatted(now().toMillis() / 1000.0, line);
        if (story.size() == STORY_LINES) {
            story.removeFirst();
        }
        story.add(timed);
    }

    /** Returns the error for a broken rule, with the seed and what has happened lately. */
    SimFailure violation(String what) {
        tell(what);
        return new SimFailure(
                "%s%n  seed %d (to repeat it: -Dsim.seed=%2$d)%n%s"
                        .formatted(what, seed, String.join(System.lineSeparator(), story)),
                null);
    }
}
