package io.gossipdiscovery.faults;

import static io.gossipdiscovery.internal.swim.message.TransportKind.TCP;
import static io.gossipdiscovery.internal.swim.message.TransportKind.UDP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.report.problems.CatalogProblems;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimNode;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Firewalls let only one of UDP and TCP pass. {@link BlockedTcpTest} has more cases for TCP. */
class HalfNetworkTest {

    private static final Duration SPREAD = Duration.ofSeconds(10);
    private static final Duration REPORT = Duration.ofSeconds(30);

    @RandomSeeds(10)
    void withoutUdpChangesReachSixNodesWithinTenSeconds(long seed) {
        SimCluster cluster =
                SimCluster.of(6).seed(seed).scenario("no UDP").seeds(0).build();
        block(cluster, UDP, (from, to) -> true);
        cluster.startAll();
        cluster.runUntil(cluster::converged, REPORT);

        for (int node = 0; node < 6; node++) {
            String id = "new-" + node;
            cluster.setInstances(node, List.of(Scenario.instance(id)));
            cluster.runUntil(() -> allKnow(cluster, id), SPREAD);
            cluster.runFor(Duration.ofSeconds(7L * node));
        }
        Scenario.assertNoDeaths(cluster);
    }

    @RandomSeeds(5)
    void blockedUdpIsAProblemUntilTheRepair(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "UDP is lost");
        block(cluster, UDP, (from, to) -> true);

        cluster.runUntil(() -> !problems(cluster.node(4)).isEmpty(), REPORT);
        cluster.runFor(Duration.ofMinutes(5));
        assertThat(problems(cluster.node(4))).extracting(Problem::kind).containsOnly(ProblemKind.UDP_BLOCKED);

        cluster.network().heal();
        cluster.runUntil(() -> !hasProblem(cluster), Duration.ofSeconds(5));
    }

    @RandomSeeds(5)
    void oneLinkWithoutUdpIsNamedAlthoughOtherMembersRelayItsProbes(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "one link without UDP");
        cluster.network().block(UDP, 3, 5);

        cluster.runUntil(() -> !problems(cluster.node(0)).isEmpty(), REPORT);

        assertThat(problems(cluster.node(0)).get(0).summary())
                .contains(
                        "UDP",
                        "" + cluster.node(3).address(),
                        "" + cluster.node(5).address());
    }

    @RandomSeeds(5)
    void twoMachinesWithASeedEachFormOneClusterWithoutUdp(long seed) {
        SimCluster cluster =
                SimCluster.of(6).seed(seed).scenario("two hosts").seeds(0, 3).build();
        block(cluster, UDP, (from, to) -> from / 3 != to / 3);
        cluster.startAll();

        cluster.runUntil(cluster::converged, REPORT);
        cluster.runUntil(() -> hasProblem(cluster), REPORT);
    }

    @RandomSeeds(5)
    void aPartitionHealsIfOnlyTcpReturns(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "only TCP returns");
        cluster.network().isolate(3, 4, 5);
        cluster.runFor(Duration.ofMinutes(10));

        cluster.network().heal();
        block(cluster, UDP, (from, to) -> from / 3 != to / 3);

        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
    }

    @RandomSeeds(3)
    void packetLossIsNotTakenForAFirewall(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "loss");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.2));

        for (int second = 0; second < 600; second++) {
            cluster.runFor(Duration.ofSeconds(1));
            assertThat(problems(cluster.node(0))).noneMatch(it -> it.kind() == ProblemKind.UDP_BLOCKED);
        }
    }

    /** {@code -Dsim.swarm=3000} runs more of them. */
    @Tag("simulate")
    @RandomSeeds(value = 150, countProperty = "sim.swarm")
    void viewsConvergeOrAProblemIsReported(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = random.nextInt(2, 13);
        SimCluster cluster = SimCluster.of(size)
                .seed(seed)
                .scenario("half a network")
                .seeds(0, size - 1)
                .build();
        boolean isFromTheStart = random.nextBoolean();
        if (!isFromTheStart) {
            cluster.startAll();
            cluster.runFor(Duration.ofMillis(random.nextInt(60_000)));
        }
        blockSomeLinks(cluster, random);
        if (isFromTheStart) {
            cluster.startAll();
        }

        for (int change = 0; change < 4; change++) {
            int node = random.nextInt(size);
            switch (random.nextInt(3)) {
                case 0 -> cluster.restart(node);
                case 1 -> cluster.setInstances(node, Scenario.manyInstances());
                default -> cluster.setInstances(node, List.of(Scenario.instance("i" + change)));
            }
            cluster.runUntil(() -> cluster.converged() || hasProblem(cluster), Duration.ofSeconds(60));
            cluster.runFor(Duration.ofMillis(random.nextInt(20_000)));
        }

        cluster.network().heal();
        cluster.runUntil(() -> cluster.converged() && !hasProblem(cluster), Duration.ofSeconds(60));
    }

    /** Takes one protocol away from some pairs of nodes, in one direction or both. */
    private static void blockSomeLinks(SimCluster cluster, SplittableRandom random) {
        double share = random.nextBoolean() ? 1 : random.nextDouble();
        double udpShare = random.nextInt(3) / 2.0;
        int border = random.nextBoolean() ? random.nextInt(1, cluster.size()) : 0;
        int directions = random.nextInt(4);
        for (int one = 0; one < cluster.size(); one++) {
            for (int other = one + 1; other < cluster.size(); other++) {
                boolean isAcross = border == 0 || one < border && other >= border;
                if (isAcross && random.nextDouble() < share) {
                    TransportKind lost = random.nextDouble() < udpShare ? UDP : TCP;
                    int way = directions < 3 ? directions : random.nextInt(3);
                    if (way != 0) {
                        cluster.network().block(lost, one, other);
                    }
                    if (way != 1) {
                        cluster.network().block(lost, other, one);
                    }
                }
            }
        }
    }

    private static void block(SimCluster cluster, TransportKind transport, BiPredicate<Integer, Integer> isBlocked) {
        for (int from = 0; from < cluster.size(); from++) {
            for (int to = 0; to < cluster.size(); to++) {
                if (isBlocked.test(from, to)) {
                    cluster.network().block(transport, from, to);
                }
            }
        }
    }

    private static boolean allKnow(SimCluster cluster, String id) {
        return IntStream.range(0, cluster.size())
                .allMatch(it -> Scenario.catalogIds(cluster.node(it)).contains(id));
    }

    private static boolean hasProblem(SimCluster cluster) {
        return IntStream.range(0, cluster.size())
                .mapToObj(cluster::node)
                .flatMap(it -> it.members().stream())
                .anyMatch(it -> it.status().isLive() && !it.problems().isEmpty());
    }

    private static List<Problem> problems(SimNode node) {
        return CatalogProblems.of(node.catalog(), node.members());
    }
}
