package io.gossipdiscovery.internal.transport.encryption;

import static io.gossipdiscovery.internal.config.SettingName.CLIENT_MODE;
import static io.gossipdiscovery.internal.config.SettingName.KEY;
import static io.gossipdiscovery.internal.config.SettingName.KEY_FILE;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.TextFile;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityConfig;
import io.gossipdiscovery.internal.config.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Reads the keys of a node from its settings, from a file that may change, or from the user's home. */
public final class KeySource {
    private static final Logger log = BackgroundLog.getLogger(KeySource.class);

    private final NodeConfig config;
    private final @Nullable TextFile file;

    /** How messages refer to the origin of the keys. */
    private final String place;

    private List<String> latest = List.of();
    private String problem = "";

    public KeySource(NodeConfig config) {
        this.config = config;
        Optional<String> userKey = config.security().usesUserKey()
                ? UserKey.in(System.getProperty("user.home"), config).map(Path::toString)
                : Optional.empty();
        String location = userKey.orElse(config.security().keyFile());
        place = userKey.orElse(location.isBlank() ? config.name(KEY) : "the file in " + config.name(KEY_FILE));
        file = location.isBlank() ? null : new TextFile(location, place);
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
                    + place
                    + " is a read-only key, with which no node can join. Replace it with the key of the cluster."
                    + config.advice(" If this application only calls others, set %s instead", CLIENT_MODE));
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
                    "There are read-only keys and other entries in " + place + ". Keep only one kind");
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
                .filter(text -> EncryptionKey.parse(text, config.cluster()) != EncryptionKey.PLAIN)
                .map(EncryptionKey::readOnlyText)
                .distinct()
                .toList();
    }

    private KeyRing parse() {
        try {
            return parseTexts();
        } catch (IllegalArgumentException e) {
            throw config.security().usesUserKey()
                    ? new IllegalArgumentException(
                            "The file %s has no valid key, or belongs to another user. Delete it, and restart this user's applications, which create a new one."
                                    .formatted(place),
                            e)
                    : e;
        }
    }

    private KeyRing parseTexts() {
        latest = texts();
        KeyRing keys;
        try {
            keys = KeyRing.parse(latest, config.cluster());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Each key in " + place + " " + e.getMessage(), e);
        }
        if ((config.security().hasKey() || file != null) && latest.stream().allMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "There is no key in " + place + ". Write one into it. " + SecurityConfig.HOW_TO_CREATE_KEY);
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
        if (!config.security().keyFile().isBlank()) {
            long intervalNanos = config.nanos(Setting.KEY_FILE_INTERVAL);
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
        return keys.acceptsPlain() && !config.bind().isLoopback();
    }

    private void warnAboutPlain() {
        log.warn(
                "This node accepts packets that are not encrypted. Everybody who reaches its port at {} can redirect calls. {}",
                config.bind().address(),
                config.security().hasKey()
                        ? "As soon as all nodes encrypt, remove 'plain' from " + place
                        : "Set " + config.name(KEY) + " on all nodes");
    }

    private List<String> texts() {
        if (file != null) {
            return file.readPrivate().lines().toList();
        }
        return config.security().usesUserKey()
                ? List.of(UserKey.OF_JVM)
                : config.security().keys();
    }
}
