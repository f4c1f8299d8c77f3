package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A member forges the metadata of another one once. All nodes return to the true metadata. */
class ForgedMetadataTest {
    private static final List<NodeId> NODES =
            IntStream.rangeClosed(1, 6).mapToObj(i -> nodeId(i, 100)).toList();
    private static final NodeId OWNER = NODES.get(0);
    private static final NodeId LIAR = NODES.get(1);
    private static final List<NodeId> VICTIMS = NODES.subList(2, NODES.size());

    private final TestCluster cluster = TestCluster.of(NODES.toArray(NodeId[]::new));

    /** The forged port decides whether the forged or the true metadata wins a tie. */
    static Stream<Arguments> forgeries() {
        return Stream.of(0, 800)
                .flatMap(textBytes -> Stream.of(1, VICTIMS.size())
                        .flatMap(victims ->
                                IntStream.range(1, 5).mapToObj(port -> Arguments.of(textBytes, victims, port))));
    }

    @ParameterizedTest(name = "3 texts of {0} bytes, {1} victims, port {2}")
    @MethodSource("forgeries")
    void theOwnerReachesTheForgedVersionByItself(int textBytes, int victims, int port) {
        Instance real = register(textBytes);
        long version = metadata(OWNER).version();

        forge(VICTIMS.subList(0, victims), version + 1, real.withPort(port));
        cluster.register(OWNER, real.withVersion("2"));

        assertHealed(real.withVersion("2"));
    }

    @ParameterizedTest(name = "3 texts of {0} bytes, {1} victims, port {2}")
    @MethodSource("forgeries")
    void theLiarLeadsTheOwnerToTheForgedVersion(int textBytes, int victims, int port) {
        Instance real = register(textBytes);
        long version = metadata(OWNER).version();

        forge(VICTIMS.subList(0, victims), version + 2, real.withPort(port));
        forge(List.of(OWNER), version + 1, real.withPort(port));

        assertHealed(real);
    }

    @ParameterizedTest(name = "3 texts of {0} bytes, {1} victims, port {2}")
    @MethodSource("forgeries")
    void theForgedVersionIsThePresentOneOrAHigherOne(int textBytes, int victims, int port) {
        Instance real = register(textBytes);

        for (int more : List.of(0, 5)) {
            forge(VICTIMS.subList(0, victims), metadata(OWNER).version() + more, real.withPort(port));
            assertHealed(real);
        }
    }

    /** With long texts, the metadata does not fit into a UDP packet. */
    private Instance register(int textBytes) {
        String text = "x".repeat(textBytes);
        Instance real =
                Instance.of("orders", "1", "10.0.0.1", 8080).withMetadata(Map.of("a", text, "b", text, "c", text));
        cluster.register(OWNER, real);
        cluster.run(2);
        return real;
    }

    /** Sends an announcement, because its receivers do not pass it on. */
    private void forge(List<NodeId> receivers, long version, Instance instance) {
        byte[] content = TestRecords.encode(new NodeMetadata(version, new TreeMap<>(), List.of(instance)));
        for (NodeId receiver : receivers) {
            cluster.send(
                    LIAR, receiver, new Message.Announcement(), List.of(new Rumor.Metadata(OWNER, version, content)));
        }
    }

    private void assertHealed(Instance real) {
        cluster.run(15);
        for (NodeId node : NODES) {
            assertThat(metadata(node).instances()).as("at %s", node).containsExactly(real);
            assertThat(cluster.node(node).viewHash())
                    .isEqualTo(cluster.node(OWNER).viewHash());
        }
    }

    private NodeMetadata metadata(NodeId observer) {
        return cluster.members(observer).stream()
                .filter(member -> member.id().equals(OWNER))
                .findFirst()
                .orElseThrow()
                .metadata()
                .orElseThrow();
    }
}
