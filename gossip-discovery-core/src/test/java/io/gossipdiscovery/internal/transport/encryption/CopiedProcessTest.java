package io.gossipdiscovery.internal.transport.encryption;

import static io.gossipdiscovery.internal.swim.message.TransportKind.TCP;
import static io.gossipdiscovery.internal.swim.message.TransportKind.UDP;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two objects with the same inputs stand for a process and its copy, random generator included. */
class CopiedProcessTest {
    private static final KeyRing KEYS = KeyRing.parse(List.of("A".repeat(43) + "="), "shop");

    private final PacketCipher receiver = new PacketCipher("shop", KEYS, new Random(2));
    private final Sender original = new Sender();
    private final Sender copy = new Sender();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the monotonic clock stood still, 2000, 0",
        "the wall clock was restored too, 0, 2000",
        "the wall clock went back, -2000, 0",
        "both clocks went on, 60000, 60000"
    })
    void aRestoredCopyUsesNoNonceOfTheOriginal(String name, long wallMillis, long monotonicMillis) {
        assertThat(List.of(copy.send(UDP), copy.send(TCP))).containsExactly(original.send(UDP), original.send(TCP));

        copy.pass(wallMillis, monotonicMillis);

        Set<ByteBuffer> nonces = new HashSet<>();
        for (int i = 0; i < 10; i++) {
            for (TransportKind transport : List.of(TCP, UDP)) {
                for (Sender sender : List.of(original, copy)) {
                    ByteBuffer packet = sender.send(transport);
                    assertThat(nonces.add(packet.slice(13, 12)))
                            .as("the nonce is new")
                            .isTrue();
                    assertThat(receiver.decrypt(transport, packet)).isEqualTo(sender.packet);
                }
            }
        }
    }

    @Test
    void twoCopiesOfOneSnapshotUseDifferentSessions() {
        original.send(UDP);
        copy.send(UDP);

        original.pass(5_000, 0);
        copy.pass(5_001, 0);

        assertThat(session(copy.send(UDP))).isNotEqualTo(session(original.send(UDP)));
    }

    /** Receivers remember each session, so there must be few. */
    @Test
    void aNodeKeepsItsSessionsWhileItsClockIsAdjustedSlowly() {
        Set<Long> sessions = new HashSet<>();
        for (int second = 0; second < 3_600; second++) {
            original.pass(1_001, 1_000);
            sessions.add(session(original.send(UDP)));
            if (second % 600 == 0) {
                sessions.add(session(original.send(TCP)));
            }
        }

        assertThat(sessions).hasSize(2);
    }

    private static long session(ByteBuffer packet) {
        return packet.getLong(13);
    }

    private static final class Sender {
        private Instant now = Instant.parse("2030-01-01T00:00:00Z");
        private long nanos = 7;
        private final PacketCipher cipher = new PacketCipher("shop", KEYS, new Random(1), () -> now, () -> nanos);
        private final ByteBuffer packet;

        Sender() {
            PacketWriter writer = new PacketWriter("shop", 1400);
            writer.begin(new NodeId(Address.parse("10.0.0.7:7946"), 5), 7, new Message.Gossip());
            packet = writer.finish();
        }

        void pass(long wallMillis, long monotonicMillis) {
            now = now.plusMillis(wallMillis);
            nanos += monotonicMillis * 1_000_000;
        }

        ByteBuffer send(TransportKind transport) {
            return cipher.encrypt(transport, packet);
        }
    }
}
