package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.awaitStatus;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An attacker records all packets of a cluster and sends them again later, to all nodes and in the
 * name of their senders. Nodes restart in between. They know nothing of what arrived before.
 */
class RecordedPacketsTest {
    private static final int NODES = 3;

    private final TappedCluster cluster = new TappedCluster(EncryptionKey.generate(), NODES);
    private final Address last = cluster.node(NODES).self().address();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theyDoNotBringADeadNodeBack() {
        register("orders");
        cluster.node(NODES).close();
        awaitDeathOfLast();
        repeatAll();
        assertThat(cluster.rejected(DropReason.REPEATED)).isPositive();
        assertThat(cluster.changes.all()).isEmpty();

        restart(1); // one node that does not remember these packets
        repeatAll();
        assertThat(cluster.changes.all()).as("it may learn of the death").noneMatch(this::isBack);

        cluster.node(1).close();
        restart(2);
        restart(1); // now no node remembers anything
        cluster.awaitAllKnown();
        repeatAll();
        assertThat(cluster.rejected(DropReason.WRONG_GENERATION)).isPositive();
        assertThat(cluster.changes.all()).isEmpty();
        for (GossipDiscovery node : cluster.nodes()) {
            assertThat(node.members()).hasSize(2);
            assertThat(node.catalog().services()).isEmpty();
        }
    }

    @Test
    void theyDoNotRemoveANodeThatRestarted() {
        cluster.node(NODES).leave(Duration.ofSeconds(20)).join();
        awaitStatus(cluster.node(1), last, MemberStatus.LEFT);
        cluster.start(NODES);
        cluster.awaitAllKnown();
        cluster.node(NODES).close();
        awaitDeathOfLast();
        restart(NODES);
        cluster.awaitAllKnown();
        register("orders");
        repeatAll();
        assertThat(cluster.changes.all()).isEmpty();

        for (int node = 1; node <= NODES; node++) {
            restart(node);
            cluster.awaitAllKnown();
        }
        register("orders");
        repeatAll();
        assertThat(cluster.changes.all()).isEmpty();
    }

    /** No node has received these packets before, so they are not rejected as repeated. */
    @Test
    void packetsThatWereHeldBackDoNotBringADeadNodeBack() {
        Queue<Sent> held = new ConcurrentLinkedQueue<>();
        cluster.network.attack(sent -> {
            boolean isHeld = sent.from().equals(last);
            return isHeld && held.add(sent) ? List.of() : List.of(sent);
        });
        cluster.node(NODES).register(instance("orders", "1"));
        await("some packets are held back").until(() -> held.size() >= 10);
        cluster.node(NODES).close();
        cluster.network.attack(List::of);
        awaitDeathOfLast();
        cluster.changes.clear();
        held.forEach(cluster.network::deliver);
        cluster.awaitProbes();
        assertThat(cluster.changes.ofMembership()).isEmpty();
        assertThat(cluster.node(1).catalog().services()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theyCanBeReadOnlyWithoutEncryption(boolean isEncrypted) {
        try (TappedCluster other = new TappedCluster(isEncrypted ? EncryptionKey.generate() : "plain", 2)) {
            other.node(1).register(instance("orders", "1"));
            awaitListed(other.node(2), "orders", "1");
            boolean isReadable = other.network.recorded().stream()
                    .map(sent -> new String(sent.bytes(), StandardCharsets.ISO_8859_1))
                    .anyMatch(text -> text.contains("orders"));
            assertThat(isReadable).isNotEqualTo(isEncrypted);
        }
    }

    private boolean isBack(MemberChanges.Change change) {
        return change.after() != null
                && change.after().id().address().equals(last)
                && change.after().status().isLive();
    }

    private void register(String service) {
        cluster.node(NODES).register(instance(service, "1"));
        cluster.nodes().forEach(node -> awaitListed(node, service, "1"));
    }

    private void restart(int node) {
        cluster.node(node).close();
        cluster.start(node);
    }

    private void awaitDeathOfLast() {
        cluster.nodes().forEach(node -> awaitStatus(node, last, MemberStatus.DEAD));
    }

    /** Hands each recorded packet to each node. */
    private void repeatAll() {
        cluster.awaitAllKnown();
        cluster.awaitProbes();
        List<Sent> recorded = cluster.network.recorded();
        cluster.changes.clear();
        for (GossipDiscovery node : cluster.nodes()) {
            recorded.forEach(
                    sent -> cluster.network.deliver(sent.withTo(node.self().address())));
        }
        cluster.awaitProbes();
    }
}
