package io.gossipdiscovery.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Clusters in which this release meets invented later ones. */
class UpgradeTest implements SwimListener {
    private static final int NODES = 10;

    private final Map<Address, Release> releases = new HashMap<>();
    private final Map<List<Address>, Integer> lastVersions = new HashMap<>();
    private final Set<DropReason> rejections = EnumSet.noneOf(DropReason.class);
    private final Set<String> conflicts = new HashSet<>();
    private final Set<NodeId> stopped = new HashSet<>();
    private int syncs;
    private int notices;

    @RandomSeeds(2)
    void aRollingUpgradeAndARollbackAreOnlyRestarts(long seed) {
        SimCluster cluster = Scenario.formed(setup(NODES, seed));
        roll(cluster, Release.speaking(1, 1));
        roll(cluster, Release.CURRENT);
        assertThat(rejections).contains(DropReason.UNKNOWN_MESSAGE);
    }

    @RandomSeeds(2)
    void aVersionCanBeAddedAndThenTheOldOneDropped(long seed) {
        SimCluster cluster = Scenario.formed(setup(NODES, seed));
        roll(cluster, Release.speaking(1, 2));
        roll(cluster, Release.speaking(2, 3));
        roll(cluster, Release.speaking(1, 2));
        roll(cluster, Release.CURRENT);
    }

    @Test
    void aReleaseThatBreaksTheRulesIsNoticed() {
        SimCluster cluster = Scenario.formed(setup(NODES, 1));
        assertThatThrownBy(() -> roll(cluster, new Release(WireVersions.CURRENT, true, true)))
                .hasMessageContaining("did not hold");
    }

    @Test
    void aReleaseThatDropsTheOldVersionAtOnceIsNoticed() {
        SimCluster cluster = Scenario.formed(setup(NODES, 1));
        assertThatThrownBy(() -> roll(cluster, Release.speaking(2, 2))).hasMessageContaining("did not hold");
        assertThat(conflicts).isNotEmpty();
    }

    /** In a large cluster, a node sends to many members from which it has never had a packet. */
    @Test
    void aNodeKnowsTheVersionsOfMembersThatItHasNotTalkedTo() {
        int nodes = 60;
        for (int i = 0; i < nodes; i++) {
            releases.put(SimAddresses.of(i), i % 2 == 0 ? Release.speaking(1, 2) : Release.speaking(2, 3));
        }
        SimCluster cluster = Scenario.formed(setup(nodes, 1));
        lastVersions.clear();
        cluster.setInstances(10, List.of(Scenario.instance("announced-to-all")));
        cluster.runFor(Duration.ofMillis(1));
        assertThat(lastVersions.size()).isGreaterThanOrEqualTo(nodes - 1);
        assertHighestCommonVersions();
    }

    @Test
    void bothSidesLearnOfAConflictAndNoticesAreNotAnswered() {
        releases.put(SimAddresses.of(1), Release.speaking(2, 3));
        SimCluster cluster = setup(2, 1).seeds(0).build();
        cluster.startAll();
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(conflicts)
                .containsExactlyInAnyOrder(
                        SimAddresses.of(1) + " speaks versions 2 to 3, not version 1",
                        SimAddresses.of(0) + " speaks version 1, not versions 2 to 3");
        assertThat(rejections).containsExactly(DropReason.VERSION);
        assertThat(lastVersions).containsEntry(List.of(SimAddresses.of(1), SimAddresses.of(0)), 2);
        assertThat(notices).isBetween(1, 100);
        assertThat(cluster.node(0).members())
                .extracting(Member::id)
                .containsExactly(cluster.node(0).id());
    }

    private SimSetup setup(int nodes, long seed) {
        return SimCluster.of(nodes)
                .seed(seed)
                .scenario("upgrade")
                .seeds(0, 1)
                .protocol((self, config, random, outbox, listener) -> release(self.address())
                        .create(
                                self,
                                config,
                                random,
                                outbox,
                                (to, version) -> {
                                    lastVersions.put(List.of(self.address(), to), version);
                                    notices += version == WireVersions.NONE ? 1 : 0;
                                },
                                listener,
                                this));
    }

    private Release release(Address node) {
        return releases.getOrDefault(node, Release.CURRENT);
    }

    /** Restarts one node after the other with a release, and rests when half of them have it. */
    private void roll(SimCluster cluster, Release release) {
        for (int i = 0; i < NODES; i++) {
            int node = i;
            stopped.add(cluster.node(node).id());
            cluster.leave(node);
            cluster.runUntil(() -> !cluster.node(node).isAlive(), Duration.ofSeconds(5));
            releases.put(SimAddresses.of(node), release);
            cluster.start(node);
            cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
            cluster.publish(node, "started", new byte[1]);
            cluster.runFor(Duration.ofSeconds(2));
            if (node == NODES / 2) {
                assertAtRest(cluster);
            }
        }
        assertThat(cluster.detections().all())
                .allMatch(it -> it.status() == MemberStatus.LEFT && stopped.contains(it.member()));
        assertThat(cluster.silentGaps()).isEmpty();
        assertThat(rejections).isSubsetOf(DropReason.UNKNOWN_MESSAGE, DropReason.WRONG_GENERATION);
    }

    private void assertAtRest(SimCluster cluster) {
        cluster.runFor(Duration.ofSeconds(10));
        syncs = 0;
        lastVersions.clear();
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(syncs).as("syncs").isZero();
        for (int i = 0; i < NODES; i++) {
            assertThat(cluster.node(i).viewHash()).isEqualTo(cluster.node(0).viewHash());
        }
        assertHighestCommonVersions();
    }

    private void assertHighestCommonVersions() {
        assertThat(lastVersions)
                .isNotEmpty()
                .allSatisfy((pair, version) -> assertThat(version)
                        .as("version of %s", pair)
                        .isEqualTo(Math.min(
                                release(pair.get(0)).versions().highest(),
                                release(pair.get(1)).versions().highest())));
    }

    @Override
    public void syncStarted() {
        syncs++;
    }

    @Override
    public void packetRejected(Address from, DropReason reason) {
        rejections.add(reason);
    }

    @Override
    public void versionsConflict(Address from, Address peer, WireVersions own, WireVersions theirs) {
        conflicts.add(peer + " speaks " + theirs + ", not " + own);
    }
}
