package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An address stops leading to its node, or leads to another node later. */
class AddressChangeTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 10, 50})
    @Tag("simulate")
    void callersStopUsingANodeThatOnlyRepliesCanReach(int nodes) {
        SimCluster cluster =
                Scenario.formed(SimCluster.of(nodes).seed(nodes).scenario("NAT").seeds(0));
        int moved = nodes - 1;

        cluster.network().putBehindNat(moved);
        cluster.runFor(Duration.ofSeconds(40));

        CallerView callers = new CallerView(cluster, moved);
        callers.runFor(Duration.ofMinutes(2));
        assertThat(callers.maxChanges()).isZero();
        assertThat(Scenario.everyoneSees(cluster, moved, MemberStatus.DEAD)).isTrue();
        assertThat(cluster.detections().falseDeaths()).isEmpty();

        cluster.network().heal();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
    }

    @RandomSeeds(3)
    void anotherClusterAtTheAddressOfADeadNodeIsLeftAlone(long seed) {
        SimCluster cluster = Scenario.formed(
                SimCluster.of(4).seed(seed).scenario("an old address").seeds(0));
        cluster.kill(3);
        cluster.runFor(Duration.ofHours(3));

        // The new process cannot reach its seed, so it is a cluster of its own.
        cluster.network().block(3, 0);
        cluster.start(3);
        cluster.runFor(Duration.ofMinutes(5));

        assertThat(cluster.node(3).members()).hasSize(1);
        assertThat(cluster.node(1).status(3)).isEmpty();
    }
}
