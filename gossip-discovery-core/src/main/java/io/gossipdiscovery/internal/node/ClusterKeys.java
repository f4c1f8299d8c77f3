package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeySource;

import java.util.List;

/**
 * Reads the encryption keys as a node does. Each method reads the key file if the settings name
 * one, and throws an {@link IllegalArgumentException} if a key is invalid or the file is empty.
 */
public final class ClusterKeys {
    /** Tells people how to create a key, for error messages. */
    public static final String HOW_TO_CREATE = EncryptionKey.HOW_TO_CREATE;

    private ClusterKeys() {}

    /** Checks that a node could start with the keys of these settings, and returns the settings. */
    public static NodeConfig check(NodeConfig config) {
        new KeySource(config).read();
        return config;
    }

    /**
     * Derives a read-only key from each configured encryption key, and returns the derived keys as
     * text.
     */
    public static List<String> readOnlyKeys(NodeConfig config) {
        return new KeySource(config).readOnlyTexts();
    }
}
