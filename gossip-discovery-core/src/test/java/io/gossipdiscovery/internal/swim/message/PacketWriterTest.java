package io.gossipdiscovery.internal.swim.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class PacketWriterTest {
    @Test
    void aPacketGrowsUpToItsLimit() {
        PacketWriter writer = new PacketWriter(Samples.CLUSTER, 10_000);
        writer.begin(Samples.A, 1, new Message.Gossip());
        byte[] rumor = RumorCodec.encode(new Rumor.Metadata(Samples.B, 1, new byte[1_000]));
        int rumors = 0;
        while (writer.add(rumor)) {
            rumors++;
        }
        assertThat(rumors).isEqualTo(9);
        assertThat(writer.room()).isLessThan(rumor.length);
        assertThat(read(writer).rumors()).hasSize(9);
    }

    @Test
    void aMessageMayBeLongerThanTheFirstBuffer() {
        PacketWriter writer = new PacketWriter(Samples.CLUSTER, WireFormat.MAX_TCP_BYTES);
        Message request = new Message.MetadataRequest(Collections.nCopies(5_000, Samples.B));
        writer.begin(Samples.A, 1, request);
        assertThat(read(writer).message()).isEqualTo(request);
    }

    private static Packet read(PacketWriter writer) {
        return new PacketReader(Samples.CLUSTER).read(TransportKind.TCP, Samples.A.address(), writer.finish());
    }
}
