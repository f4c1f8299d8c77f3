package io.gossipdiscovery.internal.swim.message;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The exact bytes of the wire format. Before you change them, read "How to change the format" in
 * wire-format.md.
 */
class GoldenBytesTest {
    private static final NodeId NODE = new NodeId(Address.parse("10.0.0.1:7946"), 0x0102030405060708L);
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
                .isEqualTo("4744"
                        + "eb36e06d"
                        + "f109ada1b3dd278e"
                        + "010101"
                        + "040a0000011f0a0102030405060708"
                        + "0000000000000011"
                        + "0112"
                        + "00000000000000220000000000000033"
                        + "8001"
                        + "011d0620010db80000000000000000000000070050000000000000000"
                        + "9ac02");
    }

    @Test
    void anUnreachableInstance() {
        byte[] packet = packet(new Message.Unreachable("h7", 8080));
        assertThat(packet[40]).isEqualTo((byte) 12);
        assertThat(body(packet)).isEqualTo("026837" + "1f90");
    }

    @Test
    void messagesBetweenApplications() {
        Message.Published event = new Message.Published("e", new byte[] {7, 8});
        Message.PublisherEnded ended = new Message.PublisherEnded(NODE, 5, 200);
        String node = "040a0000011f0a0102030405060708";
        assertThat(body(packet(new Message.Events(1, 2, 200, 3, true, List.of(event, ended)))))
                .isEqualTo("0102c8010301" + "02" + "0105" + "0165" + "030708" + "0212" + node + "05c801");
        assertThat(body(packet(new Message.EventRequest(4, 200)))).isEqualTo("04c801");
        assertThat(body(packet(new Message.Query(9, "q", new byte[] {7}))))
                .isEqualTo("0000000000000009" + "0171" + "0207");
        assertThat(body(packet(new Message.QueryResponse(9, new byte[0])))).isEqualTo("000000000000000901");
        byte[] packet = packet(new Message.QueryResponse(9, null));
        assertThat(packet[40]).isEqualTo((byte) 20);
        assertThat(body(packet)).isEqualTo("000000000000000900");
    }

    @Test
    void aReadOnlyRequestAndItsResponse() {
        assertThat(body(packet(new Message.ReadRequest(new byte[] {7})))).isEqualTo("0207");
        assertThat(body(packet(new Message.ReadResponse(2, true, new byte[] {7}))))
                .isEqualTo("00000002" + "01" + "0107");
    }

    @Test
    void rumors() {
        String node = "040a0000011f0a0102030405060708";
        String ipv6Node = "0620010db800000000000000000000000700500000000000000009";
        assertThat(hex(RumorCodec.encode(new Rumor.Suspect(NODE, 1, IPV6_NODE, NO_REPLY))))
                .isEqualTo("022c" + node + "01" + ipv6Node + "00");
        assertThat(hex(RumorCodec.encode(new Rumor.Dead(NODE, 1, NODE, 200, NO_REPLY, null))))
                .isEqualTo("0323" + node + "01" + node + "c8010000");
        Rumor.Dead proven = new Rumor.Dead(NODE, 1, NODE, 0, FailureEvidence.CONNECTION_REFUSED, IPV6_NODE);
        assertThat(hex(RumorCodec.encode(proven))).isEqualTo("033d" + node + "01" + node + "000201" + ipv6Node);
        assertThat(hex(RumorCodec.encode(new Rumor.Left(NODE, 2, 0)))).isEqualTo("0411" + node + "0200");
        assertThat(hex(RumorCodec.encode(new Rumor.MetadataVersion(NODE, 5)))).isEqualTo("0610" + node + "05");
        assertThat(hex(RumorCodec.encode(new Rumor.Metadata(NODE, 5, new byte[] {1, 2}))))
                .isEqualTo("0513" + node + "05020102");
    }

    @Test
    void metadata() {
        Instance instance = Instance.of("s", "i", "h", 8080)
                .withSecure(true)
                .withStatus(InstanceStatus.DRAINING)
                .withVersion("1")
                .withMetadata(Map.of("k", "v"));
        NodeMetadata metadata = new NodeMetadata(1, new TreeMap<>(Map.of("zone", "a")), List.of(instance));
        assertThat(hex(TestRecords.encode(metadata)))
                .isEqualTo("0101"
                        + "0007"
                        + "047a6f6e650161"
                        + "0111"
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
        assertThat(TestRecords.records(metadata).hash()).isEqualTo(0x4945bc415607a728L);
    }

    @Test
    void changesOfMetadata() {
        String node = "040a0000011f0a0102030405060708";
        List<Rumor.RecordUpdate> updates = List.of(
                new Rumor.RecordUpdate(new RecordKey(1, 0), new byte[] {7}),
                new Rumor.RecordUpdate(new RecordKey(2, 4), null));
        assertThat(hex(RumorCodec.encode(new Rumor.MetadataDelta(NODE, 4, 5, 9, updates))))
                .isEqualTo("0720" + node + "0405" + "0000000000000009" + "02" + "010207" + "820100");
        assertThat(body(packet(new Message.MetadataRequest(List.of(NODE), List.of(4L)))))
                .isEqualTo("01" + node + "0104");
    }

    @Test
    void theNumbersOfMessagesAndConstants() {
        Map<Integer, String> kinds = new TreeMap<>();
        Samples.messages()
                .forEach(it -> kinds.put(
                        (int) Samples.packet(it, List.of())[40], it.getClass().getSimpleName()));
        assertThat(kinds)
                .hasToString(
                        "{1=Ping, 2=PingRequest, 3=Ack, 4=Nack, 5=Gossip, 6=Announcement, 7=MetadataRequest, 8=Replaced, 9=SyncRequest, 10=SyncReply, 11=Pull, 12=Unreachable, 13=ViewRequest, 14=View, 15=ReadRequest, 16=ReadResponse, 17=Events, 18=EventRequest, 19=Query, 20=QueryResponse}");
        assertThat(Arrays.toString(TerminatedInstance.Cause.values()))
                .startsWith("[DEREGISTERED, LEFT, DIED, REPLACED, UNKNOWN");
        assertThat(Arrays.toString(FailureEvidence.values())).startsWith("[NO_REPLY, FROZEN, CONNECTION_REFUSED");
        assertThat(Arrays.toString(MemberStatus.values())).startsWith("[ALIVE, SUSPECT, DEAD, LEFT");
        assertThat(Arrays.toString(InstanceStatus.values()))
                .startsWith("[UP, STARTING, DRAINING, OUT_OF_SERVICE, DOWN, UNKNOWN");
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

    /** Returns the fields of a message of less than 128 bytes. */
    private static String body(byte[] packet) {
        return hex(Arrays.copyOfRange(packet, 42, packet.length));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
