package io.gossipdiscovery.internal.transport.encryption;

import static io.gossipdiscovery.internal.swim.message.TransportKind.TCP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyClientCipherTest {
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String READ_ONLY = EncryptionKey.readOnlyText(KEY);
    private static final NodeId MEMBER = new NodeId(Address.parse("10.0.0.7:7946"), 1);

    private final PacketCipher node = cipher(1, KEY);
    private final PacketCipher reader = cipher(2, READ_ONLY);
    private final ReadOnlyClientCipher cipher = new ReadOnlyClientCipher(node, 0);
    private long now;

    /** The expected value is from OpenSSL's HMAC. Users store such keys, so it must not change. */
    @Test
    void theKeyIsDerivedAsDocumented() {
        assertThat(READ_ONLY).isEqualTo("read-SHzZPmqo0UZsZadYCVeFLrjML7NHU/iA8Rdmca26jL4=");
        assertThat(EncryptionKey.readOnlyText(READ_ONLY)).isEqualTo(READ_ONLY);
    }

    @Test
    void aRequestIsAnsweredOnce() {
        ByteBuffer request = reader.encrypt(TCP, packet());
        assertThat(reader.decrypt(TCP, answer(request).get(0))).isEqualTo(packet());
        assertRejected(DropReason.REPEATED, () -> answer(request));
    }

    @Test
    void otherPacketsAreLeftToTheCipherOfTheMembers() {
        node.setKeys(ring(KEY, "plain"));
        assertThat(answer(packet())).isNull();
        assertThat(answer(cipher(3, KEY).encrypt(TCP, packet()))).isNull();
        assertThat(answer(cipher(4, READ_ONLY.substring(5)).encrypt(TCP, packet())))
                .isNull();
        PacketCipher otherCluster =
                new PacketCipher("other", KeyRing.parse(List.of(READ_ONLY), "other"), new SplittableRandom(5));
        assertThat(answer(otherCluster.encrypt(TCP, packet()))).isNull();
    }

    @Test
    void aReaderCannotUseUpThePacketNumbersOfAMember() {
        ByteBuffer real = cipher(7, KEY).encrypt(TCP, packet());
        ByteBuffer forged = cipher(7, READ_ONLY).encrypt(TCP, packet());
        assertThat(forged.slice(5, Nonces.BYTES)).isEqualTo(real.slice(5, Nonces.BYTES));

        assertThat(answer(forged)).hasSize(1);

        assertThat(node.decrypt(TCP, real)).isEqualTo(packet());
    }

    @Test
    void aReaderCannotChangeWhatIsKnownAboutTheKeysOfAMember() {
        node.decrypt(TCP, cipher(7, KEY).encrypt(TCP, packet()));
        assertThat(answer(reader.encrypt(TCP, packet()))).hasSize(1);
        assertThat(node.hasSameKeys(MEMBER.address())).isTrue();
    }

    @Test
    void aReadOnlyKeyWorksAsLongAsTheNodeHasItsKey() {
        String next = find(key -> id(key) != id(KEY));
        for (KeyRing keys : List.of(ring(KEY, next), ring(next, KEY), ring("plain", KEY))) {
            node.setKeys(keys);
            ByteBuffer answer = answer(reader.encrypt(TCP, packet())).get(0);
            assertThat(reader.decrypt(TCP, answer)).isEqualTo(packet());
        }
        node.setKeys(ring(next));
        assertThat(answer(reader.encrypt(TCP, packet()))).isNull();
    }

    @Test
    void equalMarksDoNoHarm() {
        String twin = find(key -> id(EncryptionKey.readOnlyText(key)) == id(READ_ONLY));
        node.setKeys(ring(twin, KEY));
        PacketCipher both = cipher(3, READ_ONLY, EncryptionKey.readOnlyText(twin));
        assertThat(reader.decrypt(TCP, answer(both.encrypt(TCP, packet())).get(0)))
                .isEqualTo(packet());

        String full = find(key -> id(key) == id(READ_ONLY));
        node.setKeys(ring(full, KEY));
        assertThat(answer(cipher(4, full).encrypt(TCP, packet()))).isNull();
        assertRejected(DropReason.CORRUPT, () -> node.decrypt(TCP, reader.encrypt(TCP, packet())));
    }

    @Test
    void readersGetOnlyAPartOfTheNodesTime() {
        for (int i = 0; i < 1024; i++) {
            assertThat(answer(reader.encrypt(TCP, packet()))).hasSize(1);
        }
        assertRejected(DropReason.CAPACITY, () -> answer(reader.encrypt(TCP, packet())));

        now += 1_000_000_000L;
        cipher.answer(reader.encrypt(TCP, packet()), now, it -> List.of(ByteBuffer.allocate(4 << 20)));
        assertRejected(DropReason.CAPACITY, () -> answer(reader.encrypt(TCP, packet())));
    }

    @Test
    void aNodeDoesNotTakeAReadOnlyKeyFromItsFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("keys"), KEY + "\n" + READ_ONLY);
        KeySource source = new KeySource(NodeConfig.lan().security(it -> it.withKeyFile(file.toString())));
        KeyRing before = node.keys();

        source.update(node);

        assertThat(node.keys()).isSameAs(before);
        assertThatIllegalArgumentException()
                .isThrownBy(source::read)
                .withMessageContaining("read-only key")
                .withMessageNotContaining(READ_ONLY);
        assertThatIllegalArgumentException()
                .isThrownBy(source::readForClient)
                .withMessageContaining("Keep only one kind");
    }

    private List<ByteBuffer> answer(ByteBuffer request) {
        return cipher.answer(request, now, List::of);
    }

    private static void assertRejected(DropReason reason, ThrowingCallable call) {
        assertThatExceptionOfType(InvalidPacketException.class)
                .isThrownBy(call)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason));
    }

    /** Returns the first key of a fixed series that has a property. */
    private static String find(Predicate<String> property) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> ByteBuffer.allocate(32).putInt(i).array())
                .map(Base64.getEncoder()::encodeToString)
                .filter(property)
                .findFirst()
                .orElseThrow();
    }

    private static int id(String key) {
        return EncryptionKey.parse(key, "shop").id();
    }

    private static ByteBuffer packet() {
        PacketWriter writer = new PacketWriter("shop", 1400);
        writer.begin(MEMBER, 0, new Message.ViewRequest());
        return writer.finish();
    }

    private static KeyRing ring(String... keys) {
        return KeyRing.parse(Stream.of(keys).toList(), "shop");
    }

    /** Ciphers with the same seed use the same nonces. */
    private static PacketCipher cipher(long seed, String... keys) {
        return new PacketCipher("shop", ring(keys), new SplittableRandom(seed), () -> Instant.EPOCH, () -> 0);
    }
}
