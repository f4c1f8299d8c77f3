package io.gossipdiscovery.sim;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The protocol with encrypted packets. Fails if a nonce is used twice: with two such packets, an
 * attacker could forge others. Use one object for each cluster.
 */
final class EncryptedSwim implements SwimProtocol.Factory {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private final Set<ByteBuffer> nonces = new HashSet<>();

    @Override
    public SwimProtocol create(
            NodeId self, NodeConfig config, RandomGenerator random, Outbox outbox, MemberListener listener) {
        // Random numbers of its own, so that the protocol behaves as it does without encryption.
        long seed = WireFormat.mix(self.address().hashCode() + WireFormat.mix(self.generation()));
        PacketCipher cipher = new PacketCipher(
                config.cluster(),
                KeyRing.parse(List.of(KEY), config.cluster()),
                new SplittableRandom(seed),
                () -> Instant.EPOCH,
                () -> 0);
        return new SwimProtocol(self, config, random, new EncryptedOutbox(outbox, cipher), listener) {
            @Override
            public void receive(long nowNanos, TransportKind transport, Address from, ByteBuffer packet) {
                ByteBuffer decrypted;
                try {
                    decrypted = cipher.decrypt(transport, packet);
                } catch (InvalidPacketException e) {
                    listener.packetRejected(from, e.reason());
                    return;
                }
                super.receive(nowNanos, transport, from, decrypted);
            }
        };
    }

    private final class EncryptedOutbox implements Outbox {
        private final Outbox outbox;
        private final PacketCipher cipher;

        private EncryptedOutbox(Outbox outbox, PacketCipher cipher) {
            this.outbox = outbox;
            this.cipher = cipher;
        }

        @Override
        public void sendUdp(Address to, ByteBuffer packet) {
            outbox.sendUdp(to, encrypt(TransportKind.UDP, packet));
        }

        @Override
        public void sendTcp(Address to, ByteBuffer packet) {
            outbox.sendTcp(to, encrypt(TransportKind.TCP, packet));
        }

        @Override
        public void openLifeline(Address to, ByteBuffer packet) {
            outbox.openLifeline(to, encrypt(TransportKind.TCP, packet));
        }

        @Override
        public void closeLifeline(Address to) {
            outbox.closeLifeline(to);
        }

        private ByteBuffer encrypt(TransportKind transport, ByteBuffer packet) {
            ByteBuffer encrypted = cipher.encrypt(transport, packet);
            if (!nonces.add(encrypted.slice(13, 12))) {
                throw new IllegalStateException("A nonce is used twice");
            }
            return encrypted;
        }
    }
}
