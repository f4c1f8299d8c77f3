package io.gossipdiscovery.internal.swim.message;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostileBytesTest {
    /** Magic and checksum. */
    private static final int HEADER_BYTES = 6;

    @Test
    void aTruncatedPacketIsRejectedUnlessItEndsAfterARumor() {
        List<Rumor> rumors =
                List.of(new Rumor.Suspect(Samples.A, 3, Samples.B, NO_REPLY), new Rumor.Alive(Samples.B, 1));
        for (Message message : Samples.messages()) {
            byte[] whole = Samples.packet(message, rumors);
            int withoutRumors = Samples.packet(message, List.of()).length;
            int withOneRumor = Samples.packet(message, rumors.subList(0, 1)).length;
            for (int length = 0; length < whole.length; length++) {
                byte[] cut = Arrays.copyOf(whole, length);
                DropReason asSent = Samples.rejection(cut);
                assertThat(asSent).isIn(DropReason.TRUNCATED, DropReason.CORRUPT);
                if (length < HEADER_BYTES) {
                    continue;
                }
                boolean isComplete = length == withoutRumors || length == withOneRumor;
                assertThat(Samples.rejection(Samples.withChecksum(cut)))
                        .as("%s of %d bytes, with a valid checksum", message, length)
                        .isEqualTo(isComplete ? null : DropReason.TRUNCATED);
            }
        }
    }

    @Test
    void aSingleFlippedBitIsNoticed() {
        byte[] packet = Samples.packet(new Message.Ping(1, 2, 0), List.of(new Rumor.Alive(Samples.B, 1)));
        for (int bit = 0; bit < packet.length * 8; bit++) {
            byte[] altered = packet.clone();
            altered[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(Samples.rejection(altered)).as("bit %d", bit).isNotNull();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void flippedBitsNeverThrow(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            List<Message> messages = Samples.messages();
            byte[] packet = Samples.packet(messages.get(random.nextInt(messages.size())), Samples.rumors(random));
            for (int flips = 1 + random.nextInt(8); flips > 0; flips--) {
                packet[random.nextInt(packet.length)] ^= (byte) (1 << random.nextInt(8));
            }
            Samples.rejection(packet); // must not throw anything else
            Samples.rejection(Samples.withChecksum(packet));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void alteredMetadataNeverThrows(long seed) {
        Random random = new Random(seed);
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] content = TestRecords.encode(Samples.metadata(random));
            content[random.nextInt(content.length)] = (byte) random.nextInt();
            int length = random.nextInt(content.length + 1);
            refused += TestRecords.decode(1, Arrays.copyOf(content, length), reason -> {}) == null ? 1 : 0;
        }
        assertThat(refused).isPositive();
    }

    @Test
    void eachInvalidHeaderFieldHasItsOwnRejection() {
        byte[] packet = Samples.packet(new Message.Ping(1, 2, 0), List.of());
        assertThat(readWith(packet, 0, 'H')).isEqualTo(DropReason.FOREIGN);
        assertThat(readWith(packet, 14, 9)).isEqualTo(DropReason.MALFORMED); // not its version
        assertThat(readWith(packet, 15, 0)).isEqualTo(DropReason.MALFORMED); // lowest version
        assertThat(readWith(packet, 8, packet[8] + 1)).isEqualTo(DropReason.CLUSTER);
        assertThat(readWith(packet, 17, 5)).isEqualTo(DropReason.MALFORMED); // address family
        assertThat(readWith(packet, 24, 0xff)).isEqualTo(DropReason.MALFORMED); // generation
    }

    @Test
    void aRumorLengthBeyondThePacketIsRejected() {
        byte[] packet = Samples.packet(new Message.Gossip(), List.of());
        byte[] huge = Arrays.copyOf(packet, packet.length + 6);
        byte[] rumor = {1, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x07};
        System.arraycopy(rumor, 0, huge, packet.length, rumor.length);
        assertThat(Samples.rejection(Samples.withChecksum(huge))).isEqualTo(DropReason.MALFORMED);
    }

    private DropReason readWith(byte[] packet, int index, int value) {
        byte[] altered = packet.clone();
        altered[index] = (byte) value;
        return Samples.rejection(Samples.withChecksum(altered));
    }
}
