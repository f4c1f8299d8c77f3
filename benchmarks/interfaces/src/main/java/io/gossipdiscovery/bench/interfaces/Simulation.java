package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.sim.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Measures what stand-ins cannot show: how long a whole cluster takes to agree, and what each node sends meanwhile.
 * Times are virtual, and the nodes have unlimited CPU.
 */
final class Simulation {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration START_PAUSE = Duration.ofMillis(5);
    private static final Duration RESTART_PAUSE = Duration.ofMillis(200);
    private static final Duration DOWNTIME = Duration.ofSeconds(4);
    private static final int RESTARTS = 50;
    private static final int SEEDS = 3;

    private final SimCluster cluster;

    private Simulation(int members) {
        cluster = SimCluster.of(members)
                .seeds(IntStream.range(0, SEEDS).toArray())
                .build();
    }

    static void run(int members) {
        Simulation it = new Simulation(members);
        SimCluster cluster = it.cluster;
        it.phase("200 start in each second", it.inTurn(0, members, START_PAUSE, cluster::start));
        it.phase("10 idle seconds", Duration.ofSeconds(10));
        cluster.setInstances(SEEDS, List.of());
        it.phase("one change", Duration.ZERO);
        Duration lastStop = it.inTurn(SEEDS, RESTARTS, RESTART_PAUSE, node -> {
            cluster.leave(node);
            cluster.in(DOWNTIME, () -> cluster.start(node));
        });
        it.phase("a rollout of " + RESTARTS, lastStop.plus(DOWNTIME));
        IntStream.range(members - members / 10, members).forEach(cluster::crash);
        it.phase("a tenth stops replying", Duration.ZERO);
        System.out.println("Live members declared dead: "
                + cluster.detections().falseDeaths().size());
    }

    /** Schedules an action for each node, and returns the delay of the last. */
    private Duration inTurn(int first, int count, Duration pause, IntConsumer action) {
        IntStream.range(0, count).forEach(i -> cluster.in(pause.multipliedBy(i), () -> action.accept(first + i)));
        return pause.multipliedBy(count - 1);
    }

    /** Runs the scheduled actions, which take this long, and continues until all nodes agree. */
    private void phase(String what, Duration actions) {
        long bytes = sentBytes();
        Duration start = cluster.now();
        long realStart = System.nanoTime();
        Duration end = start.plus(actions);
        Duration agreement = cluster.runUntil(() -> cluster.now().compareTo(end) > 0 && cluster.converged(), LIMIT)
                .minus(actions);
        System.gc();
        System.out.printf(
                "%d members, %s: all agree after %s more, %s in all; each sends %s; the simulation took %s and has %s%n",
                cluster.size(),
                what,
                Results.time(agreement.toNanos()),
                Results.time(cluster.now().minus(start).toNanos()),
                Results.size((double) (sentBytes() - bytes) / cluster.size()),
                Results.time(System.nanoTime() - realStart),
                Results.size(Runtime.getRuntime().totalMemory()
                        - Runtime.getRuntime().freeMemory()));
    }

    private long sentBytes() {
        return IntStream.range(0, cluster.size())
                .mapToLong(it -> cluster.node(it).traffic().bytes())
                .sum();
    }
}
