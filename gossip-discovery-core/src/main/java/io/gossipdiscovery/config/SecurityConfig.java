package io.gossipdiscovery.config;

import java.util.List;

/**
 * Encryption of the packets between nodes.
 *
 * @param mode whether a node without a key may use non-loopback addresses
 * @param keys keys of the cluster, each as 32 random bytes in base64. The node encrypts with the
 *     first one and accepts all. If the list contains the word {@code plain}, the node also accepts
 *     unencrypted packets. If that word is first, the node sends without encryption
 * @param keyFile file with one key per line, instead of {@code keys}. The node reads it again when
 *     it changes. Empty for none
 */
public record SecurityConfig(SecurityMode mode, List<String> keys, String keyFile) {
    public SecurityConfig {
        keys = List.copyOf(keys);
        if (!keys.isEmpty() && !keyFile.isBlank()) {
            throw new IllegalArgumentException(
                    "security.key and security.key-file are both set: remove one");
        }
        if (mode == SecurityMode.NONE && !(keys.isEmpty() && keyFile.isBlank())) {
            throw new IllegalArgumentException(
                    "security.mode is none, but a key is set: remove one of them");
        }
    }

    /** Returns whether a key or a key file is configured. */
    public boolean hasKey() {
        return !keys.isEmpty() || !keyFile.isBlank();
    }

    /** Omits the secret keys, so the result is safe to log. */
    @Override
    public String toString() {
        return "SecurityConfig[mode=" + mode + ", hasKey=" + hasKey() + "]";
    }
}
