package io.gossipdiscovery.internal.config;

import java.util.List;
import java.util.Objects;

/**
 * Encryption of the packets between nodes. The result of {@link #toString} contains no key, so it
 * is safe to log.
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
 */
public record SecurityConfig(SecurityMode mode, List<String> keys, String keyFile) {

    /**
     * The hint that error messages give for creating a key. Error messages never contain an actual
     * key, because logs are stored and shared.
     */
    public static final String HOW_TO_CREATE_KEY = "This command creates a key: openssl rand -base64 32";

    public SecurityConfig {
        Objects.requireNonNull(mode, "security.mode");
        Objects.requireNonNull(keys, "security.key");
        Objects.requireNonNull(keyFile, "security.key-file");
        if (!keys.isEmpty() && !keyFile.isBlank()) {
            throw new IllegalArgumentException("security.key and security.key-file are both set: remove one");
        }
        if (mode == SecurityMode.NONE && !(keys.isEmpty() && keyFile.isBlank())) {
            throw new IllegalArgumentException("encryption is switched off, but a key is set: remove one of them");
        }
        keys = List.copyOf(keys);
    }

    /**
     * Sets whether the node needs an encryption key. With {@code AUTO}, the default, it needs one
     * unless it listens on loopback, where it {@linkplain #usesUserKey uses that of the user}. With {@code NONE}, it runs without encryption on any address,
     * and no key may be set.
     */
    public SecurityConfig withMode(SecurityMode mode) {
        return new SecurityConfig(mode, keys, keyFile);
    }

    /**
     * Sets the keys of the cluster, each as 32 random bytes in base64. The node encrypts with the
     * first one and accepts all. If the list contains the word {@code plain}, the node also accepts
     * packets that are not encrypted. If that word is first, the node sends without encryption.
     * Default none.
     */
    public SecurityConfig withKeys(List<String> keys) {
        return new SecurityConfig(mode, keys, keyFile);
    }

    /**
     * Sets the path of a file with one key per line. Use it instead of {@link #withKeys}. The node
     * reads the file again when it changes. Default empty, for no file.
     */
    public SecurityConfig withKeyFile(String keyFile) {
        return new SecurityConfig(mode, keys, keyFile);
    }

    /** Returns whether a key or a key file is set. */
    public boolean hasKey() {
        return !keys.isEmpty() || !keyFile.isBlank();
    }

    /** Returns whether the key in the user's home applies. It is only for loopback, so any other address needs a setting. */
    public boolean usesUserKey() {
        return mode == SecurityMode.AUTO && !hasKey();
    }

    @Override
    public String toString() {
        return "SecurityConfig[mode=" + mode + ", hasKey=" + hasKey() + "]";
    }
}
