package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityConfig;
import io.gossipdiscovery.internal.config.Setting;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Reads the keys of a node from its settings, or from a file that may change. */
public final class KeySource {
    private static final Logger log = BackgroundLog.getLogger(KeySource.class);

    private final long intervalNanos;
    private final SecurityConfig config;
    private final String cluster;
    private final BindConfig bind;
    private final TextFile file;
    private List<String> latest = List.of();
    private String problem = "";

    public KeySource(NodeConfig config) {
        this.config = config.security();
        this.cluster = config.cluster();
        this.bind = config.bind();
        this.intervalNanos = config.nanos(Setting.KEY_FILE_INTERVAL);
        file = new TextFile(this.config.keyFile(), place());
    }

    /**
     * Reads the keys of a node.
     *
     * @throws IllegalArgumentException if a key is invalid or read-only, or if the setting or file
     *     is empty
     */
    public KeyRing read() {
        KeyRing keys = parse();
        if (keys.keys().stream().anyMatch(EncryptionKey::isReadOnly)) {
            throw new IllegalArgumentException("A key in "
                    + place()
                    + " is a read-only key, with which no application can join. Replace it with the key of the cluster."
                    + " If this application only calls others, set gossip.discovery.mode=client instead");
        }
        return keys;
    }

    /**
     * Reads the keys of a client that queries the cluster without joining it. A mix of full and
     * read-only keys is rejected. With both kinds, the client would also trust answers encrypted
     * with the read-only key, which any holder of that key can forge.
     *
     * @throws IllegalArgumentException if a key is invalid, or if the setting or file is empty
     */
    public KeyRing readForClient() {
        KeyRing keys = parse();
        if (keys.keys().stream().map(EncryptionKey::isReadOnly).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "There are read-only keys and other entries in " + place() + ". Keep only one kind");
        }
        return keys;
    }

    /**
     * Returns the read-only key derived from each configured key, in the form used in the
     * configuration.
     *
     * @throws IllegalArgumentException if {@link #readForClient} rejects the configured keys
     */
    public List<String> readOnlyTexts() {
        readForClient();
        return latest.stream()
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .filter(text -> EncryptionKey.parse(text, cluster) != EncryptionKey.PLAIN)
                .map(EncryptionKey::readOnlyText)
                .distinct()
                .toList();
    }

    private KeyRing parse() {
        latest = texts();
        KeyRing keys;
        try {
            keys = KeyRing.parse(latest, cluster);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Each key in " + place() + " " + e.getMessage(), e);
        }
        if (config.hasKey() && latest.stream().allMatch(String::isBlank)) {
            throw new IllegalArgumentException("There is no key in " + place() + ". Write one into it");
        }
        return keys;
    }

    /**
     * Warns if the node accepts unencrypted packets from other machines, and reloads the cipher's
     * keys when the key file changes. An invalid file is logged and ignored.
     */
    public void watch(ScheduledExecutorService executor, PacketCipher cipher) {
        if (isUnprotected(cipher.keys())) {
            warnAboutPlain();
        }
        if (!config.keyFile().isBlank()) {
            executor.scheduleWithFixedDelay(() -> update(cipher), intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
        }
    }

    void update(PacketCipher cipher) {
        try {
            if (!texts().equals(latest)) {
                KeyRing keys = read();
                boolean wasClosed = !cipher.keys().acceptsPlain();
                cipher.setKeys(keys);
                log.info("Read new keys: {}. Encrypts with the first, accepts all", keys.keys());
                if (isUnprotected(keys) || wasClosed && keys.acceptsPlain()) {
                    warnAboutPlain();
                }
            }
            problem = "";
        } catch (OutOfMemoryError e) {
            // Swallow the error, which would otherwise cancel the periodic task. Forget the keys
            // that were read last, so that the next run sees a change and loads them again.
            latest = List.of();
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            if (!problem.equals(message)) {
                problem = message;
                log.warn("This node keeps its old keys. {}", problem);
            }
        }
    }

    /**
     * Returns whether the given key ring would leave this node unprotected. That is the case if the
     * ring accepts unencrypted packets and other machines can reach the node.
     */
    public boolean isUnprotected(KeyRing keys) {
        return keys.acceptsPlain() && !bind.isLoopback();
    }

    private void warnAboutPlain() {
        log.warn(
                "This node accepts packets that are not encrypted. Everybody who reaches its port at {} can redirect calls. {}",
                bind.address(),
                config.hasKey()
                        ? "As soon as all nodes encrypt, remove 'plain' from " + place()
                        : "Set security.key on all nodes");
    }

    private List<String> texts() {
        return config.keyFile().isBlank()
                ? config.keys()
                : file.readPrivate().lines().toList();
    }

    private String place() {
        return config.keyFile().isBlank() ? "security.key" : "the file in security.key-file";
    }
}
