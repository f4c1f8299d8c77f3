package io.gossipdiscovery.faults;

import static io.gossipdiscovery.internal.config.Setting.FROZEN_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.ISOLATION_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Dead members are forgotten after 20 seconds, while other nodes are paused, cut off or restarted.
 * No node may learn again of a member that ended long ago. The invariants check that.
 */
class ResurrectionTest {
    private static final Duration FORGET_AFTER = Duration.ofSeconds(20);

    /** {@code -Dsim.histories=100000} runs more of them. */
    @RandomSeeds(value = 300, countProperty = "sim.histories")
    void forgottenMembersDoNotComeBack(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = random.nextInt(3, 7);
        SimCluster cluster = SimCluster.of(nodes)
                .seed(seed)
                .scenario("forgotten members")
                .config(config())
                .seeds(0, 1)
                .build();
        cluster.startAll();
        for (int i = 0; i < 8; i++) {
            cluster.runFor(Duration.ofMillis(random.nextInt(100, 25_000)));
            act(cluster, random);
        }
        cluster.network().heal();
        for (int i = 0; i < nodes; i++) {
            resume(cluster, i);
        }
        for (int i = 0; i < 2; i++) {
            if (!cluster.node(i).isAlive()) {
                cluster.start(i); // a node that remembers nothing
            }
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
    }

    private static void act(SimCluster cluster, SplittableRandom random) {
        int index = random.nextInt(cluster.size());
        SimNode node = cluster.node(index);
        int action = random.nextInt(6);
        if (action == 0) {
            resume(cluster, index);
        } else if (action <= 2 && node.isRunning()) {
            cluster.pause(index);
        } else if (action == 3 && node.isAlive()) {
            cluster.crash(index);
        } else if (action == 3) {
            cluster.start(index);
        } else if (action == 4 && node.isRunning()) {
            cluster.leave(index);
        } else if (action == 5) {
            cluster.network().heal();
            if (random.nextBoolean()) {
                cluster.network().isolate(index, random.nextInt(cluster.size()));
            }
            if (node.isRunning()) {
                String id = "parcels-" + random.nextInt();
                cluster.setInstances(index, List.of(Scenario.instance(id)));
            }
        }
    }

    private static void resume(SimCluster cluster, int node) {
        if (cluster.node(node).isAlive() && !cluster.node(node).isRunning()) {
            cluster.resume(node);
        }
    }

    /** As by default, a member is dead long before it is forgotten. */
    private static NodeConfig config() {
        NodeConfig lan = NodeConfig.lan();
        Duration timeout = Duration.ofSeconds(3);
        return lan.with(SUSPICION_MINIMUM, Duration.ofSeconds(1))
                .with(FROZEN_TIMEOUT, timeout)
                .with(ISOLATION_TIMEOUT, timeout)
                .with(Setting.FORGET_AFTER, FORGET_AFTER);
    }
}
