package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.InstanceCodec;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This release plays the older node. The bytes are those of a later release, which has added fields
 * to an instance and to the records. They are written as docs/reference/wire-format.md describes
 * them.
 */
class LaterFieldsTest {
    private static final NodeId OWNER = nodeId(2, 1);
    private static final Instance OWN = Instance.of("shop", "shop-1", "10.9.0.1", 80);
    private static final Instance EXTERNAL = Instance.of("db", "db-1", "10.9.0.2", 5432);
    private static final Instance IMPORTED =
            Instance.of("orders", "orders-1", "10.8.0.1", 80).withRemote(new Instance.Remote("us", true, true, 0));
    private static final SiteLink LINK =
            new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, "");

    private final TestNode node = TestNode.withMembers(OWNER);

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void anOlderNodeSkipsNewFieldsInOwnExternalAndImportedInstances(long seed) {
        Random random = new Random(seed);
        Rumor.Metadata first = metadata(1, fields(random), 0);
        Rumor.Metadata second = metadata(2, fields(random), 0);

        node.receive(OWNER, first);
        assertKnown(1);

        node.receive(OWNER, TestRecords.delta(first, second));
        assertKnown(2);
        TestNode reference = TestNode.withMembers(OWNER);
        reference.receive(OWNER, second);
        assertThat(node.swim.viewHash()).isEqualTo(reference.swim.viewHash());
    }

    @Test
    void anOlderLinkNodeSkipsNewFieldsInWhatAnotherSiteSends() {
        byte[] later = fields(new Random(1));
        byte[] sent = join(instance(OWN, later), instance(IMPORTED, later));

        assertThat(InstanceCodec.decodeAll(sent, 2, reason -> {})).containsExactly(OWN, IMPORTED);
    }

    @Test
    void aStateOfALaterReleaseCountsAsSilent() {
        node.receive(OWNER, metadata(1, new byte[0], 99));

        assertThat(node.member(OWNER).links()).map(SiteLink::state).containsExactly(SiteLink.State.DISCONNECTED);
    }

    private void assertKnown(long version) {
        Member member = node.member(OWNER);
        assertThat(member.metadata().orElseThrow().version()).isEqualTo(version);
        assertThat(member.instances()).containsExactly(OWN);
        assertThat(member.externalInstances())
                .containsExactly(
                        new ExternalInstance(EXTERNAL, ExternalState.ELSEWHERE, 7, false),
                        new ExternalInstance(IMPORTED, ExternalState.ELSEWHERE, 7, false));
        assertThat(member.links()).containsExactly(LINK);
        assertThat(node.rejections).isEmpty();
    }

    private static byte[] fields(Random random) {
        byte[] bytes = new byte[1 + random.nextInt(30)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static Rumor.Metadata metadata(long version, byte[] later, int linkState) {
        byte[] link = {2, 'e', 'u', 2, 'u', 's', 0, (byte) linkState, 0, 0, 0, 100};
        byte[] content = join(
                new byte[] {1, 1}, // the wire versions
                join(new byte[] {1}, instance(OWN, later)),
                join(new byte[] {2}, external(EXTERNAL, later)),
                join(new byte[] {32 + 2}, external(IMPORTED, later)),
                join(new byte[] {3}, group(link, later)),
                // Two records of a later kind make the metadata large enough for deltas.
                join(new byte[] {9}, group(new byte[127])),
                join(new byte[] {32 + 9}, group(new byte[127])));
        return new Rumor.Metadata(OWNER, version, content);
    }

    private static byte[] external(Instance instance, byte[] later) {
        byte[] elsewhereWithVersion7 = {1, 7, 0};
        return group(instance(instance, later), elsewhereWithVersion7, later);
    }

    private static byte[] instance(Instance instance, byte[] later) {
        byte[] today = InstanceCodec.encode(instance);
        return group(Arrays.copyOfRange(today, 1, today.length), later);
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
