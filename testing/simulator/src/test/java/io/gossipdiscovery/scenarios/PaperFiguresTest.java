package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.SimCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the SWIM paper says about large clusters and averages. The seeds are fixed. */
@Tag("simulate")
class PaperFiguresTest {
    private static final NodeConfig LAN = NodeConfig.lan();

    @Test
    @DisplayName("SWIM 3.1: a crash is first detected after at most e/(e-1) intervals on average")
    void firstDetection() {
        double sum = 0;
        int crashes = 0;
        for (int seed = 1; seed <= 6; seed++) {
            SimCluster cluster = Scenario.formed(30, seed, "first detection");
            for (int node = 10; node < 15; node++) {
                sum += intervalsUntilFirstProbe(cluster, node);
                crashes++;
            }
        }
        assertThat(sum / crashes).isBetween(0.3, Math.E / (Math.E - 1));
    }

    private static double intervalsUntilFirstProbe(SimCluster cluster, int node) {
        cluster.crash(node);
        Duration suspected = cluster.runUntil(() -> isSuspected(cluster, node), Duration.ofSeconds(20));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.start(node);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        double probedNanos = suspected.toNanos() - LAN.nanos(PROBE_TIMEOUT) * LAN.get(PROBE_ATTEMPTS);
        return probedNanos / LAN.nanos(PROBE_INTERVAL);
    }

    private static boolean isSuspected(SimCluster cluster, int node) {
        for (int i = 0; i < cluster.size(); i++) {
            if (i != node && cluster.node(i).status(node).orElse(null) == MemberStatus.SUSPECT) {
                return true;
            }
        }
        return false;
    }

    @Test
    @DisplayName("SWIM 3.1: the load of a node does not depend on the size of the cluster")
    void constantLoad() {
        assertThat(packetsPerSecond(64)).isBetween(0.9 * packetsPerSecond(16), 1.1 * packetsPerSecond(16));
    }

    private static double packetsPerSecond(int nodes) {
        SimCluster cluster = Scenario.formed(nodes, 1, "load");
        long before = Scenario.traffic(cluster).udpPackets();
        cluster.runFor(Duration.ofSeconds(60));
        return (Scenario.traffic(cluster).udpPackets() - before) / 60.0 / nodes;
    }

    @Test
    @DisplayName("SWIM 3.1: without loss, running nodes are not suspected")
    void noFalseSuspicions() {
        SimCluster cluster = Scenario.formed(50, 1, "no loss");
        cluster.runFor(Duration.ofMinutes(2));
        assertThat(cluster.detections().all()).isEmpty();
    }

    @Test
    @DisplayName("SWIM 4.1: news reaches all nodes within a logarithmic number of rounds")
    void logarithmicSpread() {
        for (int nodes : new int[] {8, 24, 96}) {
            long[] nanos = new long[3];
            for (int i = 0; i < nanos.length; i++) {
                SimCluster cluster = Scenario.formed(nodes, i + 1, "spread");
                cluster.setInstances(3, List.of(Scenario.instance("news")));
                nanos[i] = cluster.runUntil(cluster::converged, Duration.ofSeconds(5))
                        .toNanos();
            }
            Arrays.sort(nanos);
            double rounds = Math.ceil(Math.log(nodes));
            assertThat((double) nanos[1])
                    .as("median of %d nodes", nodes)
                    .isLessThan(rounds * LAN.nanos(DISSEMINATION_INTERVAL));
        }
    }

    /** Nodes that were started together must not probe together. */
    @Test
    void probesAreSpreadOverTheInterval() {
        SimCluster cluster = Scenario.formed(100, 1, "probe times");
        cluster.runFor(Duration.ofSeconds(30));
        long mostPackets = 0;
        for (int i = 0; i < 50; i++) {
            long before = Scenario.traffic(cluster).udpPackets();
            cluster.runFor(LAN.get(PROBE_INTERVAL).dividedBy(50));
            long packets = Scenario.traffic(cluster).udpPackets() - before;
            mostPackets = Math.max(mostPackets, packets);
        }
        assertThat(mostPackets).as("of 200 packets, 4 on average").isLessThan(24);
    }
}
