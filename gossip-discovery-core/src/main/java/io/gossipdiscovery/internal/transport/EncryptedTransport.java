package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.transport.encryption.KeyWarnings;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.internal.transport.encryption.ReadOnlyClientCipher;
import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Wraps a transport to encrypt outgoing packets and decrypt incoming packets. */
public final class EncryptedTransport implements Transport {
    /**
     * Minimum time between replies to undecryptable packets. The source address may be spoofed, so
     * unlimited replies could flood another host.
     */
    private static final long REFUSAL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Transport transport;
    private final PacketCipher cipher;
    private final ReadOnlyClientCipher readOnly;
    private final KeyWarnings warnings;
    private final BooleanSupplier hasReadyPeer;
    private long refusedNanos = System.nanoTime() - REFUSAL_INTERVAL_NANOS;

    public EncryptedTransport(
            Transport transport, PacketCipher cipher, KeyWarnings warnings, BooleanSupplier hasReadyPeer) {
        this.hasReadyPeer = hasReadyPeer;
        this.transport = transport;
        this.cipher = cipher;
        this.readOnly = new ReadOnlyClientCipher(cipher, System.nanoTime());
        this.warnings = warnings;
    }

    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        transport.sendUdp(to, cipher.encrypt(TransportKind.UDP, packet));
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        transport.sendTcp(to, cipher.encrypt(TransportKind.TCP, packet));
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        transport.openLifeline(to, cipher.encrypt(TransportKind.TCP, packet));
    }

    @Override
    public void closeLifeline(Address to) {
        transport.closeLifeline(to);
    }

    @Override
    public void open(TransportListener listener) {
        transport.open(new Receiver(listener));
    }

    @Override
    public int port() {
        return transport.port();
    }

    @Override
    public void flush() {
        transport.flush();
    }

    @Override
    public void close() {
        transport.close();
    }

    /** Decrypts packets for the listener. Counts and drops those that it cannot decrypt. */
    private final class Receiver implements TransportListener {
        private final TransportListener listener;

        private Receiver(TransportListener listener) {
            this.listener = listener;
        }

        @Override
        public boolean packetReceived(TransportKind kind, Address from, ByteBuffer packet) {
            if (PacketCipher.isRefusal(packet)) {
                warn(from, packet);
                refusalReceived(from);
                return false;
            }
            ByteBuffer decrypted = decrypt(kind, from, packet);
            return decrypted != null && listener.packetReceived(kind, from, decrypted);
        }

        /**
         * Handles the request of a read-only client. A wrong key is not logged here, because the
         * client reports it to its own user.
         */
        @Override
        public List<ByteBuffer> readOnlyRequestReceived(Address from, ByteBuffer request) {
            try {
                List<ByteBuffer> answer = readOnly.answer(
                        request, System.nanoTime(), decrypted -> listener.readOnlyRequestReceived(from, decrypted));
                if (answer != null) {
                    return answer;
                }
                ByteBuffer decrypted = cipher.decrypt(TransportKind.TCP, request);
                return listener.readOnlyRequestReceived(from, decrypted).stream()
                        .map(packet -> cipher.encrypt(TransportKind.TCP, packet))
                        .toList();
            } catch (InvalidPacketException e) {
                listener.packetRejected(from, e.reason());
                return e.reason() == DropReason.CAPACITY
                        ? List.of()
                        : List.of(cipher.refusal(hasReadyPeer.getAsBoolean()));
            }
        }

        private @Nullable ByteBuffer decrypt(TransportKind kind, Address from, ByteBuffer packet) {
            try {
                return cipher.decrypt(kind, packet);
            } catch (InvalidPacketException e) {
                listener.packetRejected(from, e.reason());
                if (e.reason() != DropReason.REPEATED) {
                    warn(from, packet);
                    if (kind == TransportKind.UDP && mayRefuse()) {
                        transport.sendUdp(from, cipher.refusal(false));
                    }
                }
                return null;
            }
        }

        private void warn(Address from, ByteBuffer packet) {
            int ownKey = cipher.keys().first().id();
            warnings.keysDiffer(from, ownKey, PacketCipher.keyId(packet), System.nanoTime());
        }

        private boolean mayRefuse() {
            long now = System.nanoTime();
            if (now - refusedNanos < REFUSAL_INTERVAL_NANOS) {
                return false;
            }
            refusedNanos = now;
            return true;
        }

        @Override
        public void tcpChanged(Address to, TcpOutcome event) {
            listener.tcpChanged(to, event);
        }

        @Override
        public void refusalReceived(Address from) {
            listener.refusalReceived(from);
        }

        @Override
        public void packetRejected(Address from, DropReason reason) {
            listener.packetRejected(from, reason);
        }
    }
}
