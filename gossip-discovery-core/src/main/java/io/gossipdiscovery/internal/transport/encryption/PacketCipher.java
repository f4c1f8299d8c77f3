package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.PacketPrefix;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.transport.encryption.SessionKeys.SessionKey;
import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the packets of one node with AES-256-GCM. Accepts each packet only once.
 *
 * <pre>
 * "GS" | key id (1 byte) | other keys (1) | cluster (1) | session (16) | counter (4) | ciphertext | tag (12)
 * </pre>
 *
 * <p>The byte for the other keys is {@link KeyRing#otherIds}. During a key rotation, the two bytes
 * show whether the sender has the same list of keys as the receiver. The byte for the cluster only
 * tells a wrong cluster name from a damaged packet, because neither can be decrypted.
 *
 * <p>This format is the same in all wire versions. The versions are part of the ciphertext, so
 * nobody without the key can change them.
 *
 * <p>The {@linkplain SessionKeys AES key} is derived from the session id. The second half of that
 * id and the counter are the {@linkplain Nonces nonce}. A session is remembered only after one of
 * its packets has been authenticated, so forged ids cannot evict real sessions.
 *
 * <p>A restart clears the record of received packets, but the protocol rejects packets addressed to
 * the previous process. Not thread-safe, except where noted.
 */
public final class PacketCipher {
    /** Number of bytes that encryption adds to a packet. */
    public static final int ADDED_BYTES = WireFormat.ENCRYPTION_BYTES;

    /** The letters "GS", with which each encrypted packet starts. */
    static final short MAGIC = 0x4753;

    private static final int HEADER_BYTES = 25;
    private static final int KEY_AT = 2;
    private static final int OTHER_KEYS_AT = 3;
    private static final int CLUSTER_AT = 4;
    private static final int SESSION_AT = 5;
    private static final int REFUSAL_BYTES = CLUSTER_AT + Long.BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 12;

    /**
     * Maximum number of remembered sessions, of which each process has two. Beyond it, the one that
     * was silent longest is forgotten, and replays of its old packets are no longer detected. A
     * full table needs less than 8 MB.
     */
    private static final int MAX_SESSIONS = 15_000;

    private final PacketPrefix prefix;
    private final Nonces nonces;

    private final SessionKeys sessionKeys = new SessionKeys();
    private final Map<TransportKind, SessionKey> ownSessions = new EnumMap<>(TransportKind.class);

    /** The decryption key and replay window of each sender's session, by session id. */
    private final Map<UUID, Session> sessions;

    /**
     * Maps a peer's address to a two-byte fingerprint of its encryption keys, taken from the header
     * of its latest packet. {@link #hasSameKeys} compares this with the fingerprint of this node's
     * keys.
     */
    private final Map<Address, Integer> peerKeys;

    private final Cipher encryption = cipher();
    private final Cipher decryption = cipher();

    private volatile KeyRing keys;

    /**
     * The state for receiving one sender's session: the cached AES key, and the packet numbers
     * already received, for detecting replays.
     */
    private record Session(SessionKey key, ReplayWindow arrived) {}

    /**
     * Creates a cipher for one node.
     *
     * @param random source of nonces; must be unpredictable, except in simulations
     */
    public PacketCipher(String cluster, KeyRing keys, RandomGenerator random) {
        this(cluster, keys, random, InstantSource.system(), System::nanoTime);
    }

    /**
     * Creates a cipher with the given clocks, for a simulation.
     *
     * @param nanoClock a monotonic clock
     */
    public PacketCipher(
            String cluster, KeyRing keys, RandomGenerator random, InstantSource wallClock, LongSupplier nanoClock) {
        this(new PacketPrefix(cluster), keys, new Nonces(random, wallClock, nanoClock), MAX_SESSIONS);
    }

    private PacketCipher(PacketPrefix prefix, KeyRing keys, Nonces nonces, int maxSessions) {
        this.prefix = prefix;
        this.keys = keys;
        this.nonces = nonces;
        sessions = new LruMap<>(maxSessions);
        peerKeys = Collections.synchronizedMap(new LruMap<>(maxSessions));
    }

    /** Returns a cipher for the same cluster that shares no state with this one. */
    PacketCipher separate(KeyRing keys, int maxSessions) {
        Nonces own = new Nonces(new SecureRandom(), InstantSource.system(), System::nanoTime);
        return new PacketCipher(prefix, keys, own, maxSessions);
    }

    /** Returns the current keys. Thread-safe. */
    public KeyRing keys() {
        return keys;
    }

    /** Replaces the keys. Thread-safe. */
    public void setKeys(KeyRing keys) {
        this.keys = keys;
    }

    /**
     * Returns whether a peer has the same keys as this node, judging by the key ids in the header
     * of the peer's latest encrypted packet. Returns false if no such packet has arrived.
     * Thread-safe.
     */
    public boolean hasSameKeys(Address node) {
        KeyRing own = keys;
        return peerKeys.getOrDefault(node, -1) == (own.first().id() << Byte.SIZE | own.otherIds());
    }

    /** Encrypts a packet, or returns it unchanged if this node is set to send plaintext. */
    public ByteBuffer encrypt(TransportKind transport, ByteBuffer packet) {
        KeyRing own = keys;
        EncryptionKey key = own.first();
        if (key == EncryptionKey.PLAIN) {
            return packet;
        }
        int length = packet.remaining() - PacketPrefix.BYTES;
        byte[] encrypted = new byte[HEADER_BYTES + length + TAG_BYTES];
        ByteBuffer.wrap(encrypted)
                .putShort(MAGIC)
                .put((byte) key.id())
                .put((byte) own.otherIds())
                .put(prefix.shortClusterTag())
                .put(nonces.next(transport));
        packet.get(packet.position() + PacketPrefix.BYTES, encrypted, HEADER_BYTES, length);
        try {
            SessionKey sessionKey = sessionKeys.get(key, sessionOf(encrypted), ownSessions.get(transport));
            ownSessions.put(transport, sessionKey);
            init(encryption, Cipher.ENCRYPT_MODE, sessionKey, transport, encrypted);
            // The provider allocates the output, because some need more room than they fill.
            return ByteBuffer.wrap(encrypted).put(HEADER_BYTES, encryption.doFinal(encrypted, HEADER_BYTES, length));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot encrypt a packet", e);
        }
    }

    /**
     * Decrypts a packet. If plaintext is allowed, an unencrypted packet is returned unchanged.
     *
     * @throws InvalidPacketException if the packet must be ignored
     */
    public ByteBuffer decrypt(TransportKind transport, ByteBuffer packet) {
        if (!startsWith(packet, MAGIC)) {
            // The packet reader would reject it too, but then the sender would get no refusal.
            if (startsWith(packet, WireFormat.MAGIC) && prefix.isOfAnotherCluster(packet)) {
                throw new InvalidPacketException(DropReason.CLUSTER);
            }
            if (startsWith(packet, WireFormat.MAGIC) && !keys.acceptsPlain()) {
                throw new InvalidPacketException(DropReason.NOT_ENCRYPTED);
            }
            // Not encrypted; the packet reader checks whether it is gossip.
            return packet;
        }
        if (packet.remaining() <= HEADER_BYTES + TAG_BYTES) {
            throw new InvalidPacketException(DropReason.TRUNCATED);
        }
        byte[] encrypted = new byte[packet.remaining()];
        packet.get(packet.position(), encrypted);
        long number = Integer.toUnsignedLong(ByteBuffer.wrap(encrypted).getInt(SESSION_AT + Nonces.SESSION_BYTES));
        Session known = sessions.get(sessionOf(encrypted));
        if (known != null && known.arrived.contains(number)) {
            throw new InvalidPacketException(DropReason.REPEATED);
        }
        byte[] plain = new byte[encrypted.length - ADDED_BYTES];
        SessionKey key = decrypt(transport, encrypted, plain, known == null ? null : known.key);
        ByteBuffer decrypted = prefix.restore(plain);
        ReplayWindow arrived = known == null ? new ReplayWindow(PacketPrefix.sender(decrypted)) : known.arrived;
        if (known == null || known.key != key) {
            sessions.put(key.session(), new Session(key, arrived));
        }
        arrived.add(number);
        peerKeys.put(arrived.sender, ByteBuffer.wrap(encrypted).getShort(KEY_AT) & 0xffff);
        return decrypted;
    }

    /**
     * Builds the reply to a packet with another key or cluster name. The reply carries the id of this
     * node's key and the tag of its cluster, so that the sender can tell a wrong key from another cluster.
     *
     * @param hasReadyPeer lets the sender tell a running cluster from a lonely node with a stale key
     */
    public ByteBuffer refusal(boolean hasReadyPeer) {
        return ByteBuffer.allocate(REFUSAL_BYTES)
                .putShort(MAGIC)
                .put((byte) keys.first().id())
                .put((byte) (hasReadyPeer ? 1 : 0))
                .putLong(prefix.clusterTag())
                .flip();
    }

    /** Returns whether a {@linkplain #isRefusal refusal} comes from a node with the same cluster name. Thread-safe. */
    public boolean isOfOwnCluster(ByteBuffer refusal) {
        return refusal.getLong(refusal.position() + CLUSTER_AT) == prefix.clusterTag();
    }

    /** Returns whether a {@linkplain #isRefusal refusal} comes from a node with a ready peer. Anybody can forge this. */
    public static boolean hasReadyPeer(ByteBuffer refusal) {
        return (refusal.get(refusal.position() + KEY_AT + 1) & 1) != 0;
    }

    /** Returns whether the packet is a peer's notice that it cannot decrypt this node's packets. */
    public static boolean isRefusal(ByteBuffer packet) {
        return packet.remaining() == REFUSAL_BYTES && startsWith(packet, MAGIC);
    }

    /** Returns the id of the key that encrypted the packet, or 0 for an unencrypted packet. */
    public static int keyId(ByteBuffer packet) {
        return packet.remaining() >= REFUSAL_BYTES && startsWith(packet, MAGIC)
                ? packet.get(packet.position() + KEY_AT) & 0xff
                : 0;
    }

    private static UUID sessionOf(byte[] encrypted) {
        ByteBuffer id = ByteBuffer.wrap(encrypted, SESSION_AT, Nonces.SESSION_BYTES);
        return new UUID(id.getLong(), id.getLong());
    }

    /**
     * Decrypts a packet into {@code plain}, leaving space at the start for the packet prefix.
     * Returns the key that decrypted it.
     */
    private SessionKey decrypt(TransportKind transport, byte[] encrypted, byte[] plain, @Nullable SessionKey cached) {
        if (encrypted[CLUSTER_AT] != prefix.shortClusterTag()) {
            throw new InvalidPacketException(DropReason.CLUSTER);
        }
        DropReason reason = DropReason.UNKNOWN_KEY;
        for (EncryptionKey key : keys.keys()) {
            if (key.id() == (encrypted[KEY_AT] & 0xff)) {
                try {
                    SessionKey sessionKey = sessionKeys.get(key, sessionOf(encrypted), cached);
                    init(decryption, Cipher.DECRYPT_MODE, sessionKey, transport, encrypted);
                    int length = encrypted.length - HEADER_BYTES;
                    byte[] content = decryption.doFinal(encrypted, HEADER_BYTES, length);
                    ByteBuffer.wrap(plain).put(PacketPrefix.BYTES, content);
                    return sessionKey;
                } catch (BadPaddingException e) { // the authentication has failed
                    reason = DropReason.CORRUPT; // another key with the same id may still work
                } catch (GeneralSecurityException e) {
                    throw new IllegalStateException("Cannot decrypt a packet", e);
                }
            }
        }
        throw new InvalidPacketException(reason);
    }

    /** Initializes AES-GCM, with the header's key ids and the transport kind as associated data. */
    private static void init(Cipher cipher, int mode, SessionKey key, TransportKind transport, byte[] packet)
            throws GeneralSecurityException {
        cipher.init(
                mode,
                key.aes(),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, packet, HEADER_BYTES - NONCE_BYTES, NONCE_BYTES));
        cipher.updateAAD(new byte[] {packet[KEY_AT], packet[OTHER_KEYS_AT], (byte) transport.ordinal()});
    }

    private static boolean startsWith(ByteBuffer packet, short magic) {
        return packet.remaining() >= Short.BYTES && packet.getShort(packet.position()) == magic;
    }

    private static Cipher cipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
