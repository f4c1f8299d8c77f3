package io.gossipdiscovery.fuzzing;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** Bytes from somebody without the key are rejected. Packets of a member arrive unchanged. */
class EncryptionFuzzTest {
    /** 32 zeros in base64. */
    private static final String KEY = "A".repeat(43) + "=";

    private static final PacketReader READER = new PacketReader(Packets.CLUSTER);

    /** Returns encrypted packets that lack the last bytes, as complete ones would be accepted. */
    static Stream<byte[]> samples() {
        return Packets.samples()
                .map(packet -> cipher(1).encrypt(TransportKind.UDP, ByteBuffer.wrap(packet)))
                .map(packet -> Arrays.copyOf(packet.array(), packet.remaining() - 8));
    }

    @MethodSource("samples")
    @FuzzTest
    void nothingIsAcceptedWithoutTheKey(byte[] bytes) {
        PacketCipher receiver = cipher(2);
        ByteBuffer forged = decrypt(receiver, ByteBuffer.wrap(bytes));
        assertThat(forged == null || !isPacket(forged)).isTrue();

        ByteBuffer packet = ByteBuffer.wrap(Packets.withValidHeader(bytes));
        if (packet.remaining() >= Packets.HEADER_BYTES) {
            ByteBuffer encrypted = cipher(1).encrypt(TransportKind.UDP, packet);
            ByteBuffer received = decrypt(receiver, encrypted);
            assertThat(received).isIn(packet, null); // null if it does not name its sender
            assertThat(received == null || decrypt(receiver, encrypted) == null)
                    .as("accepted only once")
                    .isTrue();
        }
    }

    private static PacketCipher cipher(long seed) {
        KeyRing keys = KeyRing.parse(List.of(KEY), Packets.CLUSTER);
        return new PacketCipher(Packets.CLUSTER, keys, new SplittableRandom(seed));
    }

    private static @Nullable ByteBuffer decrypt(PacketCipher receiver, ByteBuffer packet) {
        try {
            return receiver.decrypt(TransportKind.UDP, packet);
        } catch (InvalidPacketException e) {
            return null;
        }
    }

    private static boolean isPacket(ByteBuffer bytes) {
        try {
            READER.read(TransportKind.UDP, Packets.PEER.address(), bytes);
            return true;
        } catch (InvalidPacketException e) {
            return false;
        }
    }
}
