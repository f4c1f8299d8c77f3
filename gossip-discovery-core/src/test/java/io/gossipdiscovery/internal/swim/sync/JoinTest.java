package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.swim.TestNode.metadata;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node joins the cluster, registers its first instance, and looks for missing nodes. */
class JoinTest {
    private static final NodeId SEED = nodeId(2, 100);
    private static final int OTHERS = 30;

    private final TestNode node = TestNode.withMembers();

    @Test
    void beforeTheSyncReplyTheSeedGetsTheInstanceAtOnce() {
        node.receive(SEED, new Message.Pull(42));

        assertThat(register()).containsExactly(SEED.address());
    }

    @Test
    void whileManyNodesStartOnlyTheSeedGetsTheInstance() {
        learnOfManyMembers();

        assertThat(register()).containsExactly(SEED.address());
    }

    @Test
    void onceTheViewsMatchAllMembersGetTheInstance() {
        learnOfManyMembers();
        node.receive(SEED, new Message.Ping(1, node.swim.viewHash(), 0));

        assertThat(register()).hasSize(OTHERS + 1);
    }

    @Test
    void seedsThatAreFoundLateAreAllPinged() {
        TestNode joined = TestNode.withMembers(SEED);
        joined.runWithReplies(5_000);
        List<Address> late = List.of(nodeId(3, 1).address(), nodeId(4, 1).address());
        joined.swim.setSeeds(joined.now, late);
        assertThat(searched(joined, 10)).containsExactlyInAnyOrderElementsOf(late);
    }

    @Test
    void allPortsOfASeedMachineArePingedUntilOneIsAMember() {
        TestNode joined = TestNode.withMembers(SEED);
        List<Address> absent = tenPortsFrom(nodeId(3, 1).address());
        joined.swim.setSeeds(
                joined.now,
                Stream.concat(tenPortsFrom(SEED.address()).stream(), absent.stream())
                        .toList());
        joined.runWithReplies(60_000);

        assertThat(searched(joined, 10_000)).hasSameElementsAs(absent);
    }

    private static List<Address> tenPortsFrom(Address first) {
        return IntStream.range(0, 10)
                .mapToObj(it -> first.withPort(first.port() + it))
                .toList();
    }

    @Test
    void theSearchResumesWhenAMemberDies() {
        NodeId lost = nodeId(3, 100);
        TestNode joined = TestNode.withMembers(SEED, lost);
        assertThat(searched(joined, 60_000)).isEmpty();
        joined.declareDead(lost, SEED);
        assertThat(searched(joined, 2_500)).containsOnly(lost.address());
    }

    @Test
    void aStrangerEndsTheSearchAtAnAddressOnlyOnceItMayBeReused() {
        NodeId taken = nodeId(3, 100);
        NodeId silent = nodeId(4, 100);
        NodeConfig config = NodeConfig.lan().with(Setting.FORGET_AFTER, Duration.ofSeconds(100));
        TestNode joined = TestNode.withMembers(config, SEED, taken, silent);
        Address seed = nodeId(5, 100).address();
        joined.swim.setSeeds(joined.now, List.of(seed));
        joined.declareDead(taken, SEED);
        joined.declareDead(silent, SEED);

        joined.runWithReplies(110_000);
        joined.swim.strangerAnswered(joined.now, taken.address());
        joined.run(100_000);
        assertThat(joined.sent).map(TestNode.Sent::to).contains(taken.address());

        joined.swim.strangerAnswered(joined.now, taken.address());
        joined.swim.strangerAnswered(joined.now, seed);
        joined.sent.clear();
        joined.run(600_000);
        assertThat(joined.sent)
                .map(TestNode.Sent::to)
                .contains(silent.address(), seed)
                .doesNotContain(taken.address());
    }

    /** Lets time pass. Returns the addresses at which the node looks for missing nodes. */
    private static List<Address> searched(TestNode node, long millis) {
        return node.runWithReplies(millis).stream()
                .filter(packet -> packet.targetGeneration() == WireFormat.ANY_GENERATION)
                .map(TestNode.Sent::to)
                .toList();
    }

    private void learnOfManyMembers() {
        node.run(50); // without peers, the node drops the rumors about its own start

        node.receive(SEED, new Message.Pull(42));
        for (int i = 0; i < OTHERS; i++) {
            NodeId other = nodeId(10 + i, 100);
            node.receive(SEED, new Rumor.Alive(other, 1), metadata(other, 1, "stock"));
        }
    }

    /** Registers an instance. Returns the addresses to which the node sends it within 50 ms. */
    private List<Address> register() {
        node.sent.clear();
        node.setInstances(List.of(Instance.of("shop", "shop-1", "host", 80)));
        node.run(50);
        return node.sent.stream()
                .filter(packet -> packet.rumors().stream().anyMatch(JoinTest::isOwnMetadata))
                .map(TestNode.Sent::to)
                .distinct()
                .toList();
    }

    private static boolean isOwnMetadata(Rumor rumor) {
        return rumor instanceof Rumor.Metadata && rumor.about().equals(TestNode.SELF);
    }
}
