package io.gossipdiscovery.internal.swim.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Bytes that a later release may send, written by hand from docs/internals/wire-format.md. */
class LaterReleaseTest {
    private static final int MESSAGE_AT = 40;
    private static final String NEW_FIELD = "ff0203";
    private static final String NODE = "040a0000011f0a" + "%016x".formatted(Samples.A.generation());
    private static final String GOSSIP = "05" + group("");
    private static final Rumor ALIVE = new Rumor.Alive(Samples.A, 1);
    private static final String ALIVE_BYTES = "01" + group(NODE + "01");

    @Test
    void eachMessageCanGetAField() {
        for (Message message : Samples.messages()) {
            byte[] packet = Samples.packet(message, List.of());
            Packet read = read(withNewField(Arrays.copyOfRange(packet, MESSAGE_AT, packet.length)) + ALIVE_BYTES);
            assertThat(read.message()).usingRecursiveComparison().isEqualTo(message);
            assertThat(read.rumors()).containsExactly(ALIVE);
        }
    }

    @Test
    void eachRumorCanGetAField() {
        for (Rumor rumor : List.of(
                ALIVE,
                new Rumor.Suspect(Samples.A, 1, Samples.B, FailureEvidence.FROZEN),
                new Rumor.Dead(Samples.A, 1, Samples.B, 2, FailureEvidence.FROZEN, null),
                new Rumor.Dead(Samples.A, 1, Samples.B, 2, FailureEvidence.FROZEN, Samples.B),
                new Rumor.Left(Samples.A, 1, 2),
                new Rumor.Metadata(Samples.A, 1, new byte[] {1, 2}),
                new Rumor.MetadataVersion(Samples.A, 1))) {
            assertThat(read(GOSSIP + withNewField(RumorCodec.encode(rumor)) + ALIVE_BYTES)
                            .rumors())
                    .usingRecursiveComparison()
                    .isEqualTo(List.of(rumor, ALIVE));
        }
    }

    @Test
    void anUnknownMessageOrRumorCostsOnlyItself() {
        Packet read = read("c8" + group(NEW_FIELD) + "c9" + group("00".repeat(100_000)) + ALIVE_BYTES);
        assertThat(read.message()).isEqualTo(new Message.Unknown());
        assertThat(read.rumors()).containsExactly(ALIVE);
    }

    @Test
    void anUnknownItemKeepsItsPlaceAndOthersCanGetAField() {
        String items = "09"
                + group(NEW_FIELD)
                + "01"
                + group("0165" + "01" + NEW_FIELD)
                + "02"
                + group(NODE + "0506" + NEW_FIELD);
        Message.Events events =
                (Message.Events) read("11" + group("0101030100" + "03" + items)).message();
        assertThat(events.items())
                .usingRecursiveComparison()
                .isEqualTo(List.of(
                        new Message.UnknownItem(),
                        new Message.Published("e", new byte[0]),
                        new Message.PublisherEnded(Samples.A, 5, 6)));
    }

    @Test
    void unknownEvidenceIsTheWeakest() {
        assertThat(read(GOSSIP + "02" + group(NODE + "01" + NODE + "c8")).rumors())
                .containsExactly(new Rumor.Suspect(Samples.A, 1, Samples.A, FailureEvidence.NO_REPLY));
    }

    @Test
    void metadataAndInstancesCanGetFieldsFlagsAndAStatus() {
        String instance = group("0173" + "0169" + "0168" + "0050" + "fe" + "09" + "00" + "00" + NEW_FIELD);
        byte[] content = HexFormat.of().parseHex("0102" + "01" + instance + "1f" + group(NEW_FIELD));
        assertThat(TestRecords.decode(1, content, Assertions::fail).instances())
                .containsExactly(Instance.of("s", "i", "h", 80).withStatus(InstanceStatus.UNKNOWN));
        assertThat(MemberMetadata.read(new Rumor.Metadata(Samples.A, 1, content))
                        .wireVersions())
                .isEqualTo(new WireVersions(1, 2));
    }

    private static String withNewField(byte[] kindAndGroup) {
        int fieldsAt = 1;
        while (kindAndGroup[fieldsAt++] < 0) {
            // skips the length
        }
        String hex = HexFormat.of().formatHex(kindAndGroup);
        return hex.substring(0, 2) + group(hex.substring(2 * fieldsAt) + NEW_FIELD);
    }

    private static String group(String fields) {
        ByteBuffer length = ByteBuffer.allocate(9);
        Codec.writeVarint(length, fields.length() / 2);
        return HexFormat.of().formatHex(length.array(), 0, length.position()) + fields;
    }

    private static Packet read(String afterHeader) {
        String header = HexFormat.of().formatHex(Samples.packet(new Message.Gossip(), List.of()), 0, MESSAGE_AT);
        return Samples.read(Samples.withChecksum(HexFormat.of().parseHex(header + afterHeader)));
    }
}
