package io.gossipdiscovery.swim.message;

import static io.gossipdiscovery.model.FailureEvidence.NO_REPLY;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The exact bytes of the wire format. If they change, increase {@link WireFormat#VERSION}. */
class GoldenBytesTest {
    private static final NodeId NODE =
            new NodeId(Address.parse("10.0.0.1:7946"), 0x0102030405060708L);
    private static final NodeId IPV6_NODE = new NodeId(Address.parse("[2001:db8::7]:80"), 9);

    @Test
    void aPing() {
        PacketWriter writer = new PacketWriter("default", 1400);
        writer.begin(NODE, 0x11, new Message.Ping(0x22, 0x33, 0x80));
        writer.add(RumorCodec.encode(new Rumor.Alive(IPV6_NODE, 300)));
        ByteBuffer packet = writer.finish();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(bytes);
        assertThat(hex(bytes))
                .isEqualTo(
                        "47440101"
                                + "e0dec1aef109ada1b3dd278e"
                                + "040a0000011f0a0102030405060708"
                                + "0000000000000011"
                                + "00000000000000220000000000000033"
                                + "8001"
                                + "011d0620010db80000000000000000000000070050000000000000000"
                                + "9ac02");
    }

    @Test
    void anUnreachableInstance() {
        byte[] packet = packet(new Message.Unreachable("h7", 8080));
        assertThat(packet[3]).isEqualTo((byte) 25);
        assertThat(body(packet)).isEqualTo("026837" + "1f90");
    }

    @Test
    void messagesBetweenApplications() {
        Message.Published event = new Message.Published("e", new byte[] {7, 8});
        Message.PublisherEnded ended = new Message.PublisherEnded(NODE, 5, 200);
        String node = "040a0000011f0a0102030405060708";
        assertThat(body(packet(new Message.Events(1, 2, 200, 3, true, List.of(event, ended)))))
                .isEqualTo(
                        "0102c8010301" + "02" + "00" + "0165" + "030708" + "01" + node + "05c801");
        assertThat(body(packet(new Message.EventRequest(4, 200)))).isEqualTo("04c801");
        assertThat(body(packet(new Message.Question(9, "q", new byte[] {7}))))
                .isEqualTo("0000000000000009" + "0171" + "0207");
        assertThat(body(packet(new Message.Answer(9, new byte[0]))))
                .isEqualTo("000000000000000901");
        byte[] packet = packet(new Message.Answer(9, null));
        assertThat(packet[3]).isEqualTo((byte) 33);
        assertThat(body(packet)).isEqualTo("000000000000000900");
    }

    @Test
    void rumors() {
        String node = "040a0000011f0a0102030405060708";
        String ipv6Node = "0620010db800000000000000000000000700500000000000000009";
        assertThat(hex(RumorCodec.encode(new Rumor.Suspect(NODE, 1, IPV6_NODE, NO_REPLY))))
                .isEqualTo("022c" + node + "01" + ipv6Node + "00");
        assertThat(hex(RumorCodec.encode(new Rumor.Dead(NODE, 1, NODE, 200, NO_REPLY, null))))
                .isEqualTo("0322" + node + "01" + node + "c80100");
        Rumor.Dead proven =
                new Rumor.Dead(NODE, 1, NODE, 0, FailureEvidence.CONNECTION_REFUSED, IPV6_NODE);
        assertThat(hex(RumorCodec.encode(proven)))
                .isEqualTo("033c" + node + "01" + node + "0002" + ipv6Node);
        assertThat(hex(RumorCodec.encode(new Rumor.Left(NODE, 2, 0))))
                .isEqualTo("0411" + node + "0200");
        assertThat(hex(RumorCodec.encode(new Rumor.MetadataVersion(NODE, 5))))
                .isEqualTo("0610" + node + "05");
        assertThat(hex(RumorCodec.encode(new Rumor.Metadata(NODE, 5, new byte[] {1, 2}))))
                .isEqualTo("0512" + node + "050102");
    }

    @Test
    void metadata() {
        Instance instance =
                Instance.of("s", "i", "h", 8080)
                        .withSecure(true)
                        .withStatus(InstanceStatus.DRAINING)
                        .withVersion("1")
                        .withMetadata(Map.of("k", "v"));
        NodeMetadata metadata =
                new NodeMetadata(1, new TreeMap<>(Map.of("zone", "a")), List.of(instance));
        assertThat(hex(MetadataCodec.encode(metadata)))
                .isEqualTo(
                        "01047a6f6e650161"
                                + "01"
                                + "11"
                                + "0173"
                                + "0169"
                                + "0168"
                                + "1f90"
                                + "01"
                                + "02"
                                + "0131"
                                + "01"
                                + "016b"
                                + "0176");
    }

    @Test
    void differentClusterNamesHaveDifferentTags() {
        assertThat(WireFormat.clusterTag("default")).isNotEqualTo(WireFormat.clusterTag("Default"));
    }

    private static byte[] packet(Message message) {
        PacketWriter writer = new PacketWriter("default", 1400);
        writer.begin(NODE, 0x11, message);
        ByteBuffer packet = writer.finish();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(bytes);
        return bytes;
    }

    /** Returns the bytes after the header. */
    private static String body(byte[] packet) {
        return hex(Arrays.copyOfRange(packet, 39, packet.length));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
