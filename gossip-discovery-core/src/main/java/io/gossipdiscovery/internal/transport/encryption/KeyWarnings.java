package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.model.Address;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Logs a warning when this node and a peer cannot decrypt each other's packets. Rate-limited,
 * because any sender can trigger it. Thread-safe.
 */
public final class KeyWarnings {
    /** Minimum time between two warnings about the same host. */
    private static final long REPEAT_NANOS = Duration.ofMinutes(10).toNanos();

    /** Maximum number of hosts warned about per {@link #REPEAT_NANOS}. Others are not logged. */
    private static final int MAX_HOSTS = 16;

    private final Logger log;

    /** The last warning per host. Ignores the port, which differs for each TCP connection. */
    private final Map<String, Warning> warnings = new ConcurrentHashMap<>();

    /**
     * Creates a reporter that logs warnings about packets that do not match this node's encryption
     * keys.
     *
     * @param log must not block, because it is called on the event loop
     */
    public KeyWarnings(Logger log) {
        this.log = log;
    }

    /**
     * Logs a key mismatch with a peer, unless one was logged for that host recently.
     *
     * @param ownKey id of the key that this node uses, 0 for none
     * @param otherKey id of the key that the other node uses, 0 for none
     */
    public void keysDiffer(Address other, int ownKey, int otherKey, long nowNanos) {
        warnings.values().removeIf(last -> nowNanos - last.nanos >= REPEAT_NANOS);
        if (warnings.containsKey(other.host()) || warnings.size() >= MAX_HOSTS) {
            return;
        }
        String text = text(ownKey, otherKey);
        warnings.put(other.host(), new Warning(other, text, nowNanos));
        log.warn("Cannot exchange packets with {}: {}", other, text);
    }

    /**
     * Returns the key mismatch that was recently logged about this address, or null if none was.
     */
    public @Nullable String about(Address other, long nowNanos) {
        Warning warning = warnings.get(other.host());
        return warning != null && warning.other.equals(other) && nowNanos - warning.nanos < REPEAT_NANOS
                ? warning.text
                : null;
    }

    private static String text(int ownKey, int otherKey) {
        if (ownKey == otherKey) {
            return "its key has the same id, so it probably has another cluster name. If both nodes belong together,"
                    + " set the same cluster";
        }
        if (otherKey == 0) {
            return "it does not encrypt its packets. Set security.key there";
        }
        if (ownKey == 0) {
            return "it encrypts its packets, but this node has no key. Set security.key here";
        }
        return "it encrypts with another key (its id is "
                + EncryptionKey.text(otherKey)
                + ", not "
                + EncryptionKey.text(ownKey)
                + "). Set the same security.key on all nodes";
    }

    private record Warning(Address other, String text, long nanos) {}
}
