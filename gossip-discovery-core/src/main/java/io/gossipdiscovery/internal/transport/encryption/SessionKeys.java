package io.gossipdiscovery.internal.transport.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives the AES key of a session from the cluster key and the session id, using HKDF-Expand (RFC
 * 5869 §2.3, with SHA-256). A session is a series of packets that one node sends under the same
 * random id. Not thread-safe.
 *
 * <p>AES-GCM limits how many messages one key may encrypt (NIST SP 800-38D §8). With a key per
 * session, that limit applies to each session rather than to all processes that ever use the
 * cluster key.
 */
final class SessionKeys {

    private static final byte[] LABEL = "gossip-discovery session".getBytes(StandardCharsets.UTF_8);

    /** The key of one session, together with the values from which it was derived. */
    record SessionKey(EncryptionKey parent, UUID session, SecretKey aes) {}

    private final Mac hmac;

    SessionKeys() {
        try {
            hmac = Mac.getInstance("HmacSHA256");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns {@code cached} if it belongs to the given cluster key and session, and otherwise
     * derives the session's key.
     */
    SessionKey get(EncryptionKey parent, UUID session, @Nullable SessionKey cached) throws GeneralSecurityException {
        if (cached != null && cached.parent == parent && cached.session.equals(session)) {
            return cached;
        }
        hmac.init(parent.clusterKey());
        hmac.update(LABEL);
        hmac.update(ByteBuffer.allocate(Nonces.SESSION_BYTES)
                .putLong(session.getMostSignificantBits())
                .putLong(session.getLeastSignificantBits())
                .array());
        hmac.update((byte) 1); // HKDF's block counter; one block is enough
        return new SessionKey(parent, session, new SecretKeySpec(hmac.doFinal(), "AES"));
    }
}
