package io.gossipdiscovery.internal.report.answers;

import java.util.List;

/**
 * How a node encrypts its packets.
 *
 * @param keys ids of the keys that the node accepts, or {@code plain} for no encryption. The node
 *     encrypts with the first one
 * @param isUnprotected whether the node accepts packets that are not encrypted, although it binds
 *     or advertises an address other than loopback
 */
public record EncryptionStatus(List<String> keys, boolean isUnprotected) {
    /** Creates a status with a copy of the list. */
    public EncryptionStatus {
        keys = List.copyOf(keys);
    }

    /** Whether this node accepts packets that are not encrypted. */
    public boolean acceptsPlain() {
        return keys.contains("plain");
    }
}
