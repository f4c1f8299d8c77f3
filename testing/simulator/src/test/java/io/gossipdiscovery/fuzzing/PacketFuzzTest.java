package io.gossipdiscovery.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** A packet is rejected, or writing it again gives the same packet. */
class PacketFuzzTest {
    private static final PacketReader READER = new PacketReader(Packets.CLUSTER);

    static Stream<byte[]> samples() {
        return Packets.samples();
    }

    @MethodSource("samples")
    @FuzzTest
    void anyBytesAreReadOrRejected(byte[] bytes) {
        read(bytes);
        Packet packet = read(Packets.withValidHeader(bytes));
        if (packet == null) {
            return;
        }
        byte[] written = Packets.write(packet.sender(), packet.targetGeneration(), packet.message(), packet.rumors());
        Packet again = read(written);
        assertThat(again).isNotNull();
        assertThat(again.sender()).isEqualTo(packet.sender());
        assertThat(again.targetGeneration()).isEqualTo(packet.targetGeneration());
        assertThat(again.message()).usingRecursiveComparison().isEqualTo(packet.message());
        assertThat(areEqual(again.rumors(), packet.rumors())).isTrue();
    }

    private static @Nullable Packet read(byte[] bytes) {
        try {
            return READER.read(TransportKind.UDP, Packets.PEER.address(), ByteBuffer.wrap(bytes));
        } catch (InvalidPacketException e) {
            return null;
        }
    }

    private static boolean areEqual(List<Rumor> some, List<Rumor> others) {
        boolean areEqual = some.size() == others.size();
        for (int i = 0; areEqual && i < some.size(); i++) {
            // Records compare arrays by identity.
            areEqual = some.get(i) instanceof Rumor.MetadataRumor
                    ? Arrays.equals(RumorCodec.encode(some.get(i)), RumorCodec.encode(others.get(i)))
                    : some.get(i).equals(others.get(i));
        }
        return areEqual;
    }
}
