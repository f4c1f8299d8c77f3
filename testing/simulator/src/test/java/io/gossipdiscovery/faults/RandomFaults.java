package io.gossipdiscovery.faults;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.network.LinkQuality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/**
 * Causes random faults at random nodes and times. Each run uses only some kinds of faults, because
 * all kinds together hide each other's effects (swarm testing).
 */
public final class RandomFaults {
    private final SimCluster cluster;
    private final SplittableRandom random;
    private final List<Runnable> kinds = new ArrayList<>();
    private int changes;
    private boolean isStopped;

    public RandomFaults(SimCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed ^ 0x5707);
        Runnable[] all = {
            this::crash,
            this::kill,
            this::killAndRestart,
            this::restart,
            this::restartWithEarlierClock,
            this::stutter,
            this::registerMany,
            this::leave,
            this::start,
            this::pause,
            this::register,
            this::awaitVisible,
            this::partition,
            this::blockOneDirection,
            this::breakLifelines,
            // Not both: a node that has only slow TCP left may rightly be seen as dead.
            random.nextBoolean() ? this::worsenLinks : this::blockTransport,
        };
        for (Runnable kind : all) {
            if (random.nextBoolean()) {
                kinds.add(kind);
            }
        }
        kinds.add(this::register);
        SplittableRandom more = new SplittableRandom(seed ^ 0x51ee9);
        for (Runnable kind :
                List.<Runnable>of(this::sleep, this::moveWallClock, this::nat, this::overload, this::loseMany)) {
            if (more.nextInt(4) == 0) {
                kinds.add(kind);
            }
        }
    }

    /** Runs the cluster and causes faults for some time. */
    public void runFor(Duration duration) {
        Duration end = cluster.now().plus(duration);
        while (cluster.now().compareTo(end) < 0) {
            kinds.get(random.nextInt(kinds.size())).run();
            cluster.runFor(Duration.ofMillis(random.nextInt(1, 5000)));
        }
    }

    /** Ends all faults. The seeds run again. Other nodes that have ended may stay away. */
    public void stop() {
        isStopped = true;
        cluster.network().heal();
        cluster.network().setQuality(LinkQuality.calm());
        for (int i = 0; i < cluster.size(); i++) {
            SimNode node = cluster.node(i);
            cluster.limitCpu(i, Duration.ZERO);
            if (node.isAlive() && !node.isRunning()) {
                cluster.resume(i);
            }
            if (!node.isAlive() && (i < 2 || random.nextBoolean())) {
                cluster.start(i);
            }
        }
    }

    private void crash() {
        int node = any();
        if (cluster.node(node).isAlive()) {
            cluster.crash(node);
        }
    }

    private void kill() {
        int node = any();
        if (cluster.node(node).isAlive()) {
            cluster.kill(node);
        }
    }

    private void killAndRestart() {
        int node = any();
        if (cluster.node(node).isAlive()) {
            cluster.kill(node);
            cluster.in(Duration.ofMillis(random.nextInt(1, 10_000)), () -> {
                if (!isStopped && !cluster.node(node).isAlive()) {
                    cluster.start(node);
                }
            });
        }
    }

    private void restart() {
        int node = any();
        if (cluster.node(node).isAlive()) {
            cluster.restart(node);
        }
    }

    /** The clock of the machine went back, so the new process has a lower generation. */
    private void restartWithEarlierClock() {
        int node = any();
        if (cluster.node(node).isAlive()) {
            long generation = cluster.node(node).id().generation();
            while (generation > 1 && cluster.node(node).hasUsed(generation)) {
                generation = random.nextLong(1, generation);
            }
            cluster.crash(node);
            cluster.start(node, cluster.node(node).hasUsed(generation) ? 0 : generation);
        }
    }

    /** A node gets little CPU time. */
    private void stutter() {
        int node = any();
        for (int i = 0; i < 20; i++) {
            cluster.in(Duration.ofMillis(300L * i), () -> pause(node, 200));
        }
    }

    /** Some or all nodes get far too little CPU time for a while. */
    private void overload() {
        double share = random.nextBoolean() ? 1 : random.nextDouble();
        Duration time = Duration.ofMillis(random.nextInt(1000, 30_000));
        for (int i = 0; i < cluster.size(); i++) {
            int node = i;
            if (random.nextDouble() < share) {
                cluster.limitCpu(node, Duration.ofMillis(random.nextInt(1, 100)));
                cluster.in(time, () -> cluster.limitCpu(node, Duration.ZERO));
            }
        }
    }

    /** Up to half of the nodes end at once, with or without their machines. */
    private void loseMany() {
        Runnable end = random.nextBoolean() ? this::crash : this::kill;
        for (int left = cluster.size() / 2; left > 0; left--) {
            end.run();
        }
    }

    private void start() {
        for (int i = 0; i < cluster.size(); i++) {
            if (!cluster.node(i).isAlive()) {
                cluster.start(i);
                return;
            }
        }
    }

    private void leave() {
        int node = any();
        if (cluster.node(node).isRunning()) {
            cluster.leave(node);
        }
    }

    private void pause() {
        pause(any(), random.nextInt(100, 20_000));
    }

    private void pause(int node, int millis) {
        suspend(node, millis, cluster::pause);
    }

    private void sleep() {
        suspend(any(), random.nextInt(100, 20_000), cluster::sleep);
    }

    private void moveWallClock() {
        int node = any();
        if (cluster.node(node).isRunning()) {
            cluster.moveWallClock(node, Duration.ofSeconds(random.nextInt(-7200, 7200)));
        }
    }

    private void nat() {
        cluster.network().putBehindNat(any());
    }

    private void suspend(int node, int millis, IntConsumer how) {
        if (isStopped || !cluster.node(node).isRunning()) {
            return;
        }
        long generation = cluster.node(node).id().generation();
        how.accept(node);
        cluster.in(Duration.ofMillis(millis), () -> {
            SimNode paused = cluster.node(node);
            boolean isSame = paused.id().generation() == generation;
            if (isSame && paused.isAlive() && !paused.isRunning()) {
                cluster.resume(node);
            }
        });
    }

    private void register() {
        int node = any();
        if (cluster.node(node).isRunning()) {
            cluster.setInstances(node, List.of(Scenario.instance("parcels-" + changes++)));
        }
    }

    private void registerMany() {
        int node = any();
        if (cluster.node(node).isRunning()) {
            cluster.setInstances(node, Scenario.manyInstances());
        }
    }

    private void awaitVisible() {
        int node = any();
        register();
        if (cluster.node(node).isRunning()) {
            double fraction = random.nextDouble();
            cluster.awaitVisible(node, fraction, Duration.ofMillis(random.nextInt(1, 5000)));
        }
    }

    private void worsenLinks() {
        Duration maximum = Duration.ofMillis(random.nextInt(1, 50));
        cluster.network()
                .setQuality(LinkQuality.calm()
                        .withDelay(Duration.ofMillis(1), maximum)
                        .withLoss(random.nextDouble(0.25))
                        .withDuplication(random.nextDouble(0.3))
                        .withCorruption(random.nextDouble(0.05))
                        .withStragglers(random.nextDouble(0.1)));
    }

    private void partition() {
        cluster.network().heal();
        if (random.nextBoolean()) {
            int size = cluster.size();
            cluster.network()
                    .isolate(random.ints(0, size).limit(size / 2).distinct().toArray());
        }
    }

    private void blockOneDirection() {
        if (random.nextBoolean()) {
            cluster.network().deafen(any());
        } else {
            cluster.network().mute(any());
        }
    }

    private void blockTransport() {
        TransportKind transport = random.nextBoolean() ? TransportKind.UDP : TransportKind.TCP;
        cluster.network().block(transport, any(), any());
    }

    private void breakLifelines() {
        cluster.network().breakLifelines();
    }

    private int any() {
        return random.nextInt(cluster.size());
    }
}
