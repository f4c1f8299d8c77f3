package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This release plays the older node. The bytes are those of a later release, which has added fields
 * to an instance and to the records. They are written as docs/internals/wire-format.md describes
 * them.
 */
class LaterFieldsTest {
    private static final NodeId OWNER = nodeId(2, 1);
    private static final Instance OWN = Instance.of("shop", "shop-1", "10.9.0.1", 80);
    private static final NodeProblem PROBLEM = new NodeProblem(ProblemKind.TCP_BLOCKED, "p");

    private final TestNode node = TestNode.withMembers(OWNER);

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void anOlderNodeSkipsNewFieldsInItsRecords(long seed) {
        Random random = new Random(seed);
        Rumor.Metadata first = metadata(1, fields(random));
        Rumor.Metadata second = metadata(2, fields(random));

        node.receive(OWNER, first);
        assertKnown(1);

        node.receive(OWNER, TestRecords.delta(first, second));
        assertKnown(2);
        TestNode reference = TestNode.withMembers(OWNER);
        reference.receive(OWNER, second);
        assertThat(node.swim.viewHash()).isEqualTo(reference.swim.viewHash());
    }

    private void assertKnown(long version) {
        Member member = node.member(OWNER);
        assertThat(member.metadata().orElseThrow().version()).isEqualTo(version);
        assertThat(member.instances()).containsExactly(OWN);
        assertThat(member.problems()).containsExactly(PROBLEM);
        assertThat(node.rejections).isEmpty();
    }

    private static byte[] fields(Random random) {
        byte[] bytes = new byte[1 + random.nextInt(30)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static Rumor.Metadata metadata(long version, byte[] later) {
        byte[] problem = join(text("TCP_BLOCKED"), text("p"));
        byte[] content = join(
                new byte[] {1, 1}, // the wire versions
                join(new byte[] {1}, instance(OWN, later)),
                join(new byte[] {2}, group(problem, later)),
                // Two records of a later kind make the metadata large enough for deltas.
                join(new byte[] {9}, group(new byte[127])),
                join(new byte[] {32 + 9}, group(new byte[127])));
        return new Rumor.Metadata(OWNER, version, content);
    }

    private static byte[] instance(Instance instance, byte[] later) {
        byte[] today = TestRecords.encode(instance);
        return group(Arrays.copyOfRange(today, 1, today.length), later);
    }

    private static byte[] text(String text) {
        return group(text.getBytes(StandardCharsets.UTF_8));
    }

    /** All groups of this test are shorter than 128 bytes, so their length has one byte. */
    private static byte[] group(byte[]... fields) {
        byte[] content = join(fields);
        return join(new byte[] {(byte) content.length}, content);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
