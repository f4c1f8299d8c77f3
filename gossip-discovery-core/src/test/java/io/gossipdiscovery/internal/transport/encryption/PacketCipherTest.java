package io.gossipdiscovery.internal.transport.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketCipherTest {
    private static final String OLD = "A".repeat(43) + "=";
    private static final String NEW = "E".repeat(43) + "=";
    private static final NodeId SENDER = new NodeId(Address.parse("10.0.0.7:7946"), 5);

    private final Random random = new Random(1);
    private final ByteBuffer packet = packet();
    private final PacketCipher sender = cipher("shop", OLD);
    private final PacketCipher receiver = cipher("shop", OLD);

    @Test
    void theReceiverGetsThePacketUnchanged() {
        ByteBuffer encrypted = sender.encrypt(TransportKind.UDP, packet);
        assertThat(encrypted.remaining()).isEqualTo(packet.remaining() + PacketCipher.ADDED_BYTES);
        assertThat(receiver.decrypt(TransportKind.UDP, encrypted)).isEqualTo(packet);
    }

    @Test
    void aProviderMayWantLargerBuffers() throws GeneralSecurityException {
        PacketCipher other = cipherOf(new DemandingProvider());

        assertThat(other.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet)))
                .isEqualTo(packet);
        assertThat(receiver.decrypt(TransportKind.UDP, other.encrypt(TransportKind.UDP, packet)))
                .isEqualTo(packet);
        assertRejected(DropReason.CORRUPT, other, sender.encrypt(TransportKind.TCP, packet));
    }

    @Test
    void anErrorOfTheProviderIsNotBlamedOnThePacket() throws GeneralSecurityException {
        DemandingProvider provider = new DemandingProvider();
        PacketCipher other = cipherOf(provider);
        // Until its first use, a cipher would move on to the next provider.
        assertRejected(DropReason.CORRUPT, other, sender.encrypt(TransportKind.TCP, packet));
        provider.isBroken = true;
        ByteBuffer encrypted = sender.encrypt(TransportKind.UDP, packet);

        assertThatThrownBy(() -> other.decrypt(TransportKind.UDP, encrypted))
                .isInstanceOf(IllegalStateException.class)
                .hasRootCauseMessage("The token is full");
    }

    @Test
    void aPacketWithAnyAlteredBitIsRejected() {
        ByteBuffer encrypted = sender.encrypt(TransportKind.UDP, packet);
        for (int bit = 0; bit < encrypted.remaining() * Byte.SIZE; bit++) {
            byte[] altered = encrypted.array().clone();
            altered[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            ByteBuffer bytes = ByteBuffer.wrap(altered);
            if (bit < Short.SIZE) { // no longer an encrypted packet, so the protocol rejects it
                assertThat(receiver.decrypt(TransportKind.UDP, bytes)).isSameAs(bytes);
            } else {
                assertThatThrownBy(() -> receiver.decrypt(TransportKind.UDP, bytes))
                        .as("bit %d", bit)
                        .isInstanceOf(InvalidPacketException.class);
            }
        }
    }

    @Test
    void aPacketIsAcceptedOnlyOnceAndInAnyOrder() {
        List<ByteBuffer> packets = new ArrayList<>();
        for (int i = 0; i < ReplayWindow.SIZE; i++) {
            packets.add(sender.encrypt(TransportKind.UDP, packet));
        }
        Collections.shuffle(packets, random);
        packets.forEach(
                it -> assertThat(receiver.decrypt(TransportKind.UDP, it)).isNotNull());
        packets.forEach(it -> assertRejected(DropReason.REPEATED, receiver, it));
    }

    @Test
    void veryOldPacketsAreTreatedAsRepeated() {
        ByteBuffer old = sender.encrypt(TransportKind.UDP, packet);
        for (int i = 0; i < ReplayWindow.SIZE; i++) {
            receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        }
        assertRejected(DropReason.REPEATED, receiver, old);
    }

    @Test
    void aPacketForOneTransportIsRejectedOnTheOther() {
        ByteBuffer encrypted = sender.encrypt(TransportKind.TCP, packet);
        assertRejected(DropReason.CORRUPT, receiver, encrypted);
    }

    @Test
    void otherKeysAndOtherClustersAreTold() {
        ByteBuffer encrypted = sender.encrypt(TransportKind.UDP, packet);
        assertRejected(DropReason.UNKNOWN_KEY, cipher("shop", NEW), encrypted);
        assertRejected(DropReason.UNKNOWN_KEY, cipher("shop"), encrypted);
        assertRejected(DropReason.CLUSTER, cipher("bank", OLD), encrypted);
        assertRejected(DropReason.NOT_ENCRYPTED, receiver, packet);
    }

    /** Each node may be one step ahead of another one while the key changes. */
    @Test
    void neighbouringStepsOfAKeyChangeUnderstandEachOther() {
        List<List<String>> steps = List.of(
                List.of("plain"),
                List.of("plain", OLD),
                List.of(OLD, "plain"),
                List.of(OLD),
                List.of(OLD, NEW),
                List.of(NEW, OLD),
                List.of(NEW));
        for (int i = 0; i + 1 < steps.size(); i++) {
            PacketCipher before = cipher("shop", steps.get(i).toArray(String[]::new));
            PacketCipher after = cipher("shop", steps.get(i + 1).toArray(String[]::new));
            for (List<PacketCipher> way : List.of(List.of(before, after), List.of(after, before))) {
                ByteBuffer sent = way.get(0).encrypt(TransportKind.UDP, packet);
                assertThat(way.get(1).decrypt(TransportKind.UDP, sent)).isEqualTo(packet);
            }
        }
    }

    @Test
    void aNodeKnowsWhoHasTheNextKey() {
        receiver.setKeys(KeyRing.parse(List.of(OLD, NEW), "shop"));
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        assertThat(receiver.hasSameKeys(SENDER.address())).isFalse();
        sender.setKeys(KeyRing.parse(List.of(OLD, NEW), "shop"));
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        assertThat(receiver.hasSameKeys(SENDER.address())).isTrue();
    }

    @Test
    void aLateTcpPacketHidesTheNextKeyOnlyUntilTheNextPacket() {
        ByteBuffer late = sender.encrypt(TransportKind.TCP, packet);
        sender.setKeys(KeyRing.parse(List.of(OLD, NEW), "shop"));
        receiver.setKeys(sender.keys());
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        receiver.decrypt(TransportKind.TCP, late);
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        assertThat(receiver.hasSameKeys(SENDER.address())).isTrue();
    }

    @Test
    void aNodeKnowsWhoStillEncryptsWithTheOldList() {
        receiver.setKeys(KeyRing.parse(List.of(OLD, "plain"), "shop"));
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        assertThat(receiver.hasSameKeys(SENDER.address())).isFalse();
        sender.setKeys(KeyRing.parse(List.of(OLD, "plain"), "shop"));
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));
        assertThat(receiver.hasSameKeys(SENDER.address())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"N, N O", "N, N plain", "N O, O N", "N T, N O T", "N T, N plain T", "N O, T O"})
    void aNodeKnowsWhoHasAnyOtherListOfKeys(String own, String other) {
        receiver.setKeys(keys(own + " O T"));
        sender.setKeys(keys(other));
        receiver.decrypt(TransportKind.UDP, sender.encrypt(TransportKind.UDP, packet));

        receiver.setKeys(keys(own));
        assertThat(receiver.hasSameKeys(SENDER.address())).isFalse();
        receiver.setKeys(keys(other));
        assertThat(receiver.hasSameKeys(SENDER.address())).isTrue();
    }

    /** Reads a list of the new key N, the old key O and a third key T. */
    private static KeyRing keys(String names) {
        Map<String, String> keys = Map.of("N", NEW, "O", OLD, "T", "I".repeat(43) + "=");
        return KeyRing.parse(
                Stream.of(names.split(" ")).map(it -> keys.getOrDefault(it, it)).toList(), "shop");
    }

    @Test
    void anInvalidKeyIsNotRepeatedInTheError() {
        assertThatThrownBy(() -> EncryptionKey.parse("secret", "shop"))
                .hasMessageContaining("32 random bytes in base64")
                .hasMessageEndingWith("openssl rand -base64 32")
                .hasMessageNotContaining("secret");
    }

    /** Otherwise, a node could not tell who has the new key. */
    @Test
    void aNewKeyNeedsAnotherMark() {
        int id = EncryptionKey.parse(OLD, "shop").id();
        String same = Stream.generate(EncryptionKey::generate)
                .filter(key -> EncryptionKey.parse(key, "shop").id() == id)
                .findFirst()
                .orElseThrow();
        assertThatThrownBy(() -> KeyRing.parse(List.of(OLD, same), "shop"))
                .hasMessageContaining("Replace the new key")
                .hasMessageEndingWith("openssl rand -base64 32");
        assertThat(KeyRing.parse(List.of(OLD, OLD), "shop").keys()).hasSize(1);
    }

    @Test
    void keysAreNotPrinted() {
        KeyRing keys = KeyRing.parse(List.of(OLD, "plain"), "shop");
        assertThat(keys.toString()).doesNotContain(OLD).contains("plain");
    }

    private void assertRejected(DropReason reason, PacketCipher receiver, ByteBuffer packet) {
        assertThatThrownBy(() -> receiver.decrypt(TransportKind.UDP, packet))
                .isInstanceOfSatisfying(
                        InvalidPacketException.class,
                        e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private PacketCipher cipherOf(Provider provider) throws GeneralSecurityException {
        Security.insertProviderAt(provider, 1);
        try {
            assumeTrue(
                    Cipher.getInstance(DemandingProvider.GCM).getProvider() == provider,
                    "This JDK accepts only signed providers");
            return cipher("shop", OLD);
        } finally {
            Security.removeProvider(provider.getName());
        }
    }

    private PacketCipher cipher(String cluster, String... keys) {
        return new PacketCipher(cluster, KeyRing.parse(List.of(keys), cluster), random);
    }

    private static ByteBuffer packet() {
        PacketWriter writer = new PacketWriter("shop", 1400);
        writer.begin(SENDER, 7, new Message.Ping(1, 2, 0));
        return writer.finish();
    }

    /** The expected key comes from another implementation of RFC 5869. */
    @Test
    void theKeyOfASessionIsDerivedWithHkdf() throws GeneralSecurityException {
        byte[] key = new SessionKeys()
                .get(EncryptionKey.parse(OLD, "shop"), new UUID(1, 2), null)
                .aes()
                .getEncoded();

        assertThat(HexFormat.of().formatHex(key))
                .isEqualTo("ae4d8ae56f8d27d3fca1e9e82eb94a7c7b7cc427fb164a93d79a3abab693f69c");
    }

    @Test
    void forgedSessionsDoNotDisplaceARealOne() {
        PacketCipher small = receiver.separate(receiver.keys(), 2);
        ByteBuffer real = sender.encrypt(TransportKind.UDP, packet);
        small.decrypt(TransportKind.UDP, real);

        for (int i = 0; i < 100; i++) {
            ByteBuffer forged = ByteBuffer.wrap(real.array().clone()).putLong(4, i);
            assertThatThrownBy(() -> small.decrypt(TransportKind.UDP, forged))
                    .isInstanceOf(InvalidPacketException.class);
        }

        assertThatThrownBy(() -> small.decrypt(TransportKind.UDP, real))
                .isInstanceOfSatisfying(
                        InvalidPacketException.class,
                        it -> assertThat(it.reason()).isEqualTo(DropReason.REPEATED));
    }
}
