package io.gossipdiscovery.network;

import static io.gossipdiscovery.network.TestCluster.FAULTY;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes are killed, frozen and stopped. */
@RequiresNamespaces
@Tag("network")
class ProcessFaultIT {
    @RegisterExtension
    final TestCluster cluster = new TestCluster();

    @Test
    void aKilledNodeIsRemovedAndCanStartAgain() {
        long generation = cluster.generationOfFaultyNode();
        cluster.nodes().kill(FAULTY);
        cluster.nodes().awaitRemoved(FAULTY, generation);
        cluster.assertOnlyFaultyNodeDeclaredDead();

        cluster.nodes().startNodes(FAULTY, 1);
        cluster.nodes().awaitAllAlive();
        assertThat(cluster.generationOfFaultyNode()).isGreaterThan(generation);
        cluster.assertNoNodeDeclaredAMemberDeadTwice();
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 20})
    void aFrozenNodeIsAvoidedButNotDeclaredDead(int seconds) {
        cluster.nodes().processOf(FAULTY).freeze();
        RealCluster.pause(Duration.ofSeconds(seconds));
        cluster.nodes().awaitAvoided(FAULTY);
        cluster.nodes().processOf(FAULTY).resume();
        cluster.nodes().awaitAllAlive();
        cluster.assertNobodyDeclaredDead();
    }

    @Test
    void aLeavingNodeIsRemovedButNotDeclaredDead() {
        long generation = cluster.generationOfFaultyNode();
        cluster.nodes().processOf(FAULTY).send("leave " + FAULTY);
        cluster.nodes().awaitRemoved(FAULTY, generation);
        cluster.assertNobodyDeclaredDead();
    }

    @Test
    void changedMetadataReachesAllNodes() {
        int mark = cluster.nodes().log().mark();
        cluster.nodes().processOf(FAULTY).send("register " + FAULTY + " second");
        cluster.nodes().awaitMetadata(FAULTY, mark);
    }
}
