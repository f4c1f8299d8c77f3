package io.gossipdiscovery.internal.swim.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTripTest {
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aPacketIsReadAsItWasWritten(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 200; i++) {
            for (Message message : Samples.messages()) {
                List<Rumor> rumors = Samples.rumors(random);
                byte[] packet = Samples.packet(message, rumors);
                Packet read = Samples.read(packet);
                assertThat(Samples.packet(read.message(), rumors)).isEqualTo(packet);
                assertThat(read.sender()).isEqualTo(Samples.A);
                assertThat(read.targetGeneration()).isEqualTo(Samples.B.generation());
                assertThat(read.rumors()).isEqualTo(rumors);
            }
        }
    }

    @Test
    void eachMessageIsReadAsItWasWritten() {
        for (Message message : Samples.messages()) {
            assertThat(Samples.read(Samples.packet(message, List.of())).message())
                    .usingRecursiveComparison()
                    .isEqualTo(message);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void metadataIsReadAsItWasWritten(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 200; i++) {
            NodeMetadata metadata = Samples.metadata(random);
            byte[] content = TestRecords.encode(metadata);
            assertThat(TestRecords.decode(metadata.version(), content, Assertions::fail))
                    .isEqualTo(metadata);

            Rumor.Metadata rumor = new Rumor.Metadata(Samples.B, metadata.version(), content);
            byte[] packet = Samples.packet(new Message.Gossip(), List.of(rumor));
            Rumor.Metadata read = (Rumor.Metadata) Samples.read(packet).rumors().get(0);
            assertThat(read.about()).isEqualTo(Samples.B);
            assertThat(read.version()).isEqualTo(metadata.version());
            assertThat(read.content()).isEqualTo(content);
        }
    }

    @Test
    void aPacketNeverExceedsItsLimit() {
        PacketWriter writer = new PacketWriter(Samples.CLUSTER, 100);
        writer.begin(Samples.A, 1, new Message.Ping(1, 1, 0));
        assertThat(writer.hasRumors()).isFalse();
        byte[] rumor = RumorCodec.encode(new Rumor.Alive(Samples.A, 1));
        int fitting = writer.room() / rumor.length;
        for (int i = 0; i < fitting; i++) {
            assertThat(writer.add(rumor)).isTrue();
        }
        assertThat(writer.add(rumor)).isFalse();
        assertThat(writer.hasRumors()).isTrue();
        assertThat(writer.finish().remaining()).isLessThanOrEqualTo(100);
    }

    @Test
    void aRumorOfAnUnknownKindIsSkipped() {
        byte[] packet = Samples.packet(new Message.Gossip(), List.of(new Rumor.Alive(Samples.B, 4)));
        byte[] unknown = {99, 3, 1, 2, 3};
        byte[] both = Arrays.copyOf(packet, packet.length + unknown.length);
        System.arraycopy(unknown, 0, both, packet.length, unknown.length);
        assertThat(Samples.read(Samples.withChecksum(both)).rumors()).containsExactly(new Rumor.Alive(Samples.B, 4));
    }

    @Test
    void aVarintIsReadAsItWasWritten() {
        ByteBuffer out = ByteBuffer.allocate(16);
        for (int shift = 0; shift < 63; shift++) {
            for (long value : new long[] {(1L << shift) - 1, 1L << shift}) {
                out.clear();
                Codec.writeVarint(out, value);
                assertThat(Codec.reader(out.flip()).varint(0)).isEqualTo(value);
            }
        }
    }
}
