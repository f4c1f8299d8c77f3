package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.common.Hashes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts one kind of message in one direction with AES-256-GCM. Immutable and thread-safe.
 *
 * <p>The nonces are random, because the link nodes of a site share a key and keep no state. That is
 * safe for 2^32 messages (NIST SP 800-38D §8.3). Two idle link nodes would take 68 years to send
 * that many.
 */
public final class LinkCipher {
    private static final byte VERSION = 1;
    private static final int NONCE_AT = 1 + 2 * Integer.BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int HEAD_BYTES = NONCE_AT + NONCE_BYTES;
    private static final int TAG_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final List<Key> keys;

    /**
     * An AES key derived from a shared secret, with the two ids that identify it in a message
     * header.
     *
     * @param secretId identifies the secret
     * @param useId identifies the combination of secret, message kind, sending site and receiving
     *     site
     */
    private record Key(int secretId, int useId, SecretKey aes) {}

    private LinkCipher(List<byte[]> secrets, String use) {
        keys = secrets.stream()
                .map(it -> new Key(
                        ByteBuffer.wrap(derive(it, "id")).getInt(),
                        ByteBuffer.wrap(derive(it, "id of " + use)).getInt(),
                        new SecretKeySpec(derive(it, use), "AES")))
                .toList();
    }

    /**
     * Returns the cipher for the requests with which the site {@code from} polls the site {@code
     * to} for its instances. It encrypts with the first secret, and can decrypt with any of them.
     */
    public static LinkCipher forPolls(List<byte[]> secrets, String from, String to) {
        return new LinkCipher(secrets, "poll from " + from + " to " + to);
    }

    public static LinkCipher forAnswers(List<byte[]> secrets, String from, String to) {
        return new LinkCipher(secrets, "answer from " + from + " to " + to);
    }

    private static byte[] derive(byte[] secret, String purpose) {
        return Hashes.hmacSha256(secret, "gossip-discovery link " + purpose);
    }

    public byte[] encrypt(byte[] content) {
        Key key = keys.get(0);
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        byte[] message = new byte[HEAD_BYTES + content.length + TAG_BYTES];
        ByteBuffer.wrap(message)
                .put(VERSION)
                .putInt(key.secretId)
                .putInt(key.useId)
                .put(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, key, message).doFinal(content);
            return ByteBuffer.wrap(message).put(HEAD_BYTES, encrypted).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot encrypt a message", e);
        }
    }

    /**
     * Returns whether the secret id in a message's header belongs to one of this cipher's secrets.
     * The message is not decrypted, so this is cheap but does not authenticate it.
     */
    public boolean knowsSecretOf(byte[] message) {
        return message.length >= HEAD_BYTES
                && keys.stream()
                        .anyMatch(it -> it.secretId == ByteBuffer.wrap(message).getInt(1));
    }

    /** Throws if a message is too short or has an unsupported protocol version. */
    public static void checkHead(byte[] message) throws PollFailure.Found {
        if (message.length < HEAD_BYTES + TAG_BYTES) {
            throw new PollFailure.Found(PollFailure.DAMAGED);
        }
        if (message[0] != VERSION) {
            throw new PollFailure.Found(PollFailure.OTHER_VERSION);
        }
    }

    /**
     * Returns whether an HTTP body looks like an encrypted link message rather than text, such as
     * an error page. A message starts with a small version number, which would be a control
     * character in text.
     */
    public static boolean isMessage(byte[] bytes) {
        return bytes.length > 0 && bytes[0] > 0 && bytes[0] < '\t';
    }

    public byte[] decrypt(byte[] message) throws PollFailure.Found {
        checkHead(message);
        PollFailure failure = knowsSecretOf(message) ? PollFailure.OTHER_NAMES : PollFailure.OTHER_KEY;
        for (Key key : keys) {
            if (key.useId == ByteBuffer.wrap(message).getInt(1 + Integer.BYTES)) {
                try {
                    return cipher(Cipher.DECRYPT_MODE, key, message)
                            .doFinal(message, HEAD_BYTES, message.length - HEAD_BYTES);
                } catch (BadPaddingException e) {
                    failure = PollFailure.DAMAGED;
                } catch (GeneralSecurityException e) {
                    throw new IllegalStateException("Cannot decrypt a message", e);
                }
            }
        }
        throw new PollFailure.Found(failure);
    }

    private static Cipher cipher(int mode, Key key, byte[] message) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] nonce = Arrays.copyOfRange(message, NONCE_AT, HEAD_BYTES);
        cipher.init(mode, key.aes, new GCMParameterSpec(8 * TAG_BYTES, nonce));
        cipher.updateAAD(message, 0, NONCE_AT);
        return cipher;
    }
}
