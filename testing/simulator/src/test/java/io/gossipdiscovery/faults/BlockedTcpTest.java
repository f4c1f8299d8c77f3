package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;

/** UDP works, but what is sent by TCP does not arrive. */
class BlockedTcpTest {

    private static final Duration PROMISED = Duration.ofSeconds(30);

    @RandomSeeds(3)
    void aLargeEventThatDoesNotArriveIsAProblemUntilTheRepair(long seed) {
        SimCluster cluster = Scenario.formed(5, seed, "large event without TCP");
        blockTcp(cluster);

        cluster.publish(1, "large", new byte[3000]);

        cluster.runUntil(() -> !problems(cluster.node(4)).isEmpty(), PROMISED);
        assertThat(problems(cluster.node(4))).extracting(Problem::kind).containsOnly(ProblemKind.TCP_BLOCKED);
        cluster.runFor(Duration.ofMinutes(5));
        assertThat(problems(cluster.node(4))).isNotEmpty();
        cluster.network().heal();
        cluster.runUntil(() -> problems(cluster.node(4)).isEmpty(), Duration.ofSeconds(10));
        Scenario.assertNoDeaths(cluster);
    }

    @RandomSeeds(3)
    void largeMetadataThatDoesNotArriveIsAProblemOfItsOwner(long seed) {
        SimCluster cluster = Scenario.formed(5, seed, "large metadata without TCP");
        blockTcp(cluster);

        cluster.setInstances(1, Scenario.manyInstances());

        cluster.runUntil(() -> !problems(cluster.node(1)).isEmpty(), PROMISED);
    }

    @RandomSeeds(3)
    void tcpThatHasNeverWorkedIsAProblemEvenInAnIdleCluster(long seed) {
        SimCluster cluster =
                SimCluster.of(5).seed(seed).scenario("no TCP").seeds(0).build();
        blockTcp(cluster);

        cluster.startAll();

        cluster.runUntil(() -> !problems(cluster.node(4)).isEmpty(), PROMISED);
    }

    @RandomSeeds(3)
    void aMemberThatIsFrozenOrCutOffIsNotBlamedOnTcp(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "large event and other faults");
        cluster.pause(2);
        cluster.network().isolate(3);

        for (int second = 0; second < 120; second++) {
            cluster.publish(1, "large", new byte[3000]);
            cluster.runFor(Duration.ofSeconds(1));
            assertThat(cluster.node(1).members()).allMatch(it -> it.problems().isEmpty());
        }
    }

    @RandomSeeds(3)
    void anIdleClusterSendsNoChecks(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "idle TCP");
        cluster.publish(1, "large", new byte[3000]);
        cluster.runFor(PROMISED);
        long before = Scenario.traffic(cluster).tcpBytes();

        cluster.runFor(Duration.ofMinutes(5));

        assertThat(Scenario.traffic(cluster).tcpBytes()).isEqualTo(before);
    }

    @RandomSeeds(10)
    void eachProblemBeginsWithTheNodeThatAcceptsNoConnections(long seed) {
        // The simulator blocks TCP in both directions, so only a third node tells the two apart.
        int size = 3 + Math.floorMod(seed, 6);
        int laptop = size - 1;
        SimCluster cluster =
                SimCluster.of(size).seed(seed).scenario("laptop").seeds(0).build();
        for (int from = 0; from < laptop; from++) {
            cluster.network().block(TransportKind.TCP, from, laptop);
        }

        cluster.startAll();
        cluster.runFor(PROMISED.multipliedBy(2));

        assertThat(problems(cluster.node(0)))
                .extracting(Problem::summary)
                .isNotEmpty()
                .allMatch(it -> it.contains(cluster.node(laptop).address() + " does not receive"));
    }

    private static void blockTcp(SimCluster cluster) {
        for (int from = 0; from < cluster.size(); from++) {
            for (int to = 0; to < cluster.size(); to++) {
                cluster.network().block(TransportKind.TCP, from, to);
            }
        }
    }

    private static List<Problem> problems(SimNode node) {
        return CatalogProblems.of(node.catalog(), node.members());
    }
}
