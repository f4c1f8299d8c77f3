package io.gossipdiscovery.internal.transport.encryption;

import static io.gossipdiscovery.internal.config.SettingName.KEY;
import static io.gossipdiscovery.internal.config.SettingName.NO_ENCRYPTION;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Logs a warning when this node and a peer have different keys or cluster names. Rate-limited,
 * because any sender can trigger it. Thread-safe.
 */
public final class KeyWarnings {
    /** Minimum time between two warnings about the same host. */
    private static final long REPEAT_NANOS = Duration.ofMinutes(10).toNanos();

    /** Maximum number of hosts warned about per {@link #REPEAT_NANOS}. Others are not logged. */
    private static final int MAX_HOSTS = 16;

    private final Logger log;
    private final NodeConfig config;

    /** When each host was last warned about. */
    private final Map<String, Long> warnedNanos = new ConcurrentHashMap<>();

    /**
     * Creates a reporter that logs warnings about packets that do not match this node's encryption
     * keys.
     *
     * @param log must not block, because it is called on the event loop
     */
    public KeyWarnings(Logger log, NodeConfig config) {
        this.config = config;
        this.log = log;
    }

    /**
     * Logs a key mismatch with a peer, unless one was logged for that host recently. The warning
     * omits the port, because the source port of a TCP connection is not the peer's gossip port.
     *
     * @param ownKey id of the key that this node uses, 0 for none
     * @param otherKey id of the key that the other node uses, 0 for none
     */
    public void keysDiffer(Address other, int ownKey, int otherKey, long nowNanos) {
        if (ownKey == otherKey && !config.security().hasKey()) {
            return; // only the cluster names differ, which is how projects on one machine are kept apart
        }
        warnedNanos.values().removeIf(last -> nowNanos - last >= REPEAT_NANOS);
        if (warnedNanos.size() < MAX_HOSTS && warnedNanos.putIfAbsent(other.host(), nowNanos) == null) {
            log.warn("Cannot exchange packets with {}: {}", other.host(), text(config, ownKey, otherKey));
        }
    }

    /** Describes why a node with the other key cannot exchange packets with this one, and names the fix. */
    public static String text(NodeConfig config, int ownKey, int otherKey) {
        String key = config.name(KEY);
        if (config.security().usesUserKey() && ownKey != 0) {
            return "it %s, and may belong to another user. To share a cluster, set the same %s in all applications, or use %s in all"
                    .formatted(
                            otherKey == 0
                                    ? "does not encrypt its packets"
                                    : "has another key than ~/" + UserKey.FILE_NAME,
                            key,
                            config.name(NO_ENCRYPTION));
        }
        if (ownKey == otherKey) {
            return "it has another cluster name, or another key with the same id. If both nodes belong together, set the same cluster and "
                    + key;
        }
        if (otherKey == 0) {
            return "it does not encrypt its packets. Give it the key of the cluster";
        }
        if (ownKey == 0) {
            return "it encrypts its packets, but this node has no key. Set " + key + " here, or use "
                    + config.name(NO_ENCRYPTION) + " in all applications or in none";
        }
        return "it encrypts with another key (its id is "
                + EncryptionKey.text(otherKey)
                + ", not "
                + EncryptionKey.text(ownKey)
                + "). Set the same " + key + " on all nodes";
    }
}
