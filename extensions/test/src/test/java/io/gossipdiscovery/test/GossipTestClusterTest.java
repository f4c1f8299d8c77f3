package io.gossipdiscovery.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.test.internal.MemoryCluster;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What tests may do to a cluster in memory, and what its nodes make of it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GossipTestClusterTest {

    private static final List<List<Instance>> OFFERED =
            List.of(List.of(stock(0)), List.of(stock(1)), List.of(stock(2)), List.of(stock(3)));

    private final GossipTestCluster cluster =
            new MemoryCluster(new MemoryNetwork(), NodeConfig.local(), OFFERED, Stream::empty);

    @BeforeAll
    void awaitCluster() {
        cluster.awaitConverged();
    }

    @AfterEach
    void asAtFirst() {
        cluster.reset();
        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1", "2", "3");
    }

    @Test
    void theExampleOfTheGuideRuns() {
        try (GossipTestCluster nodes = GossipTestCluster.start(3)) {
            nodes.register(0, Instance.of("stock", "stock-1", "127.0.0.1", 8081));
            nodes.awaitConverged();

            assertThat(nodes.node(2).select("stock").instances()).hasSize(1);
        }
    }

    @Test
    void allNodesListAllInstances() {
        cluster.awaitConverged();

        assertThat(cluster.size()).isEqualTo(4);
        for (int i = 0; i < cluster.size(); i++) {
            assertThat(seenBy(cluster.node(i))).containsExactly("0", "1", "2", "3");
        }
    }

    @Test
    void instancesOfAKilledNodeAreRemoved() {
        cluster.kill(1);
        cluster.awaitConverged();

        assertThat(seenBy(cluster.node(0))).containsExactly("0", "2", "3");
        assertThat(cluster.node(1).isRunning()).isFalse();
    }

    @Test
    void instancesOfALeavingNodeAreRemoved() {
        cluster.leave(2);
        cluster.awaitConverged();

        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1", "3");
    }

    @Test
    void aRestartedNodeHasANewGeneration() {
        var former = cluster.node(3).self();
        cluster.restart(3);

        cluster.awaitConverged();

        assertThat(cluster.node(3).self().address()).isEqualTo(former.address());
        assertThat(cluster.node(3).self().generation()).isGreaterThan(former.generation());
        assertThat(cluster.node(0).members())
                .anyMatch(it -> it.id().equals(cluster.node(3).self()));
        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1", "2", "3");
    }

    @Test
    @Tag("slow")
    void bothSidesOfACutGoOnAndMeetAgain() {
        cluster.partition(0, 1);
        cluster.awaitConverged();
        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1");
        assertThat(seenBy(cluster.node(3))).containsExactly("2", "3");

        cluster.heal();
        cluster.awaitConverged();
        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1", "2", "3");
    }

    @Test
    void anIsolatedNodeKeepsItsCatalog() {
        cluster.awaitConverged();
        cluster.partition(2);
        cluster.awaitConverged();

        assertThat(cluster.node(2).diagnostics().isIsolated()).isTrue();
        assertThat(listedBy(cluster.node(2))).contains("2").hasSizeGreaterThan(1);
        assertThat(seenBy(cluster.node(0))).containsExactly("0", "1", "3");
    }

    @Test
    void instancesCanBeRegisteredAndDeregistered() {
        cluster.register(0, Instance.of("cart", "c", "127.0.0.1", 1));
        cluster.register(1, stock(1).withStatus(InstanceStatus.OUT_OF_SERVICE));
        assertThat(cluster.deregister(stock(2).key())).isTrue();
        assertThat(cluster.deregister(stock(2).key())).isFalse();
        cluster.awaitConverged();

        assertThat(seenBy(cluster.node(3))).containsExactly("0", "3");
        assertThat(cluster.node(3).select("cart").entries()).hasSize(1);
    }

    @Test
    void aClusterThatIsCutDoesNotConverge() {
        // The sides would converge as soon as they had declared each other dead.
        Duration patience = Duration.ofMinutes(5);
        NodeConfig config =
                NodeConfig.local().with(Setting.SUSPICION_MINIMUM, patience).with(Setting.FROZEN_TIMEOUT, patience);
        try (GossipTestCluster cut = new MemoryCluster(new MemoryNetwork(), config, OFFERED, Stream::empty)) {
            cut.awaitConverged();
            cut.partition(0, 1);

            assertThatThrownBy(() -> cut.awaitConverged(Duration.ofNanos(1)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("did not converge");
        }
    }

    @Test
    void twoClustersNeverMeet() {
        try (GossipTestCluster other = GossipTestCluster.start(2)) {
            other.register(0, Instance.of("stock", "other", "127.0.0.1", 1));
            other.awaitConverged();
            cluster.awaitConverged();

            assertThat(other.node(0).self().address())
                    .isEqualTo(cluster.node(0).self().address());
            assertThat(seenBy(other.node(1))).containsExactly("other");
            assertThat(seenBy(cluster.node(1))).doesNotContain("other");
        }
    }

    @Test
    void packetsCanBeEncrypted() {
        NodeConfig config = NodeConfig.local().key(EncryptionKey.generate());
        try (GossipTestCluster encrypted =
                new MemoryCluster(new MemoryNetwork(), config, Collections.nCopies(3, List.of()), Stream::empty)) {
            encrypted.register(0, stock(0));
            encrypted.awaitConverged();

            assertThat(seenBy(encrypted.node(2))).containsExactly("0");
            assertThat(((Node) encrypted.node(2)).diagnostics().encryption().acceptsPlain())
                    .isFalse();
        }
    }

    private static Instance stock(int node) {
        return Instance.of("stock", "" + node, "127.0.0.1", 8081 + node);
    }

    /** The ids of the instances that callers of this node get. */
    private static List<String> seenBy(GossipDiscovery node) {
        return node.select("stock").entries().stream()
                .map(listing -> listing.instance().id())
                .sorted()
                .toList();
    }

    private static List<String> listedBy(GossipDiscovery node) {
        return node.catalog().all("stock").stream()
                .map(listing -> listing.instance().id())
                .toList();
    }
}
