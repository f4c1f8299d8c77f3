package io.gossipdiscovery.model;

import java.util.List;

/**
 * How a node encrypts its packets.
 *
 * @param keys ids of the keys that the node accepts, or {@code plain} for no encryption. The node
 *     encrypts with the first one
 * @param membersWithoutLastKey live members that may not have the updated list of keys yet. During
 *     a key rotation, wait until this list is empty before changing the keys again. Always empty if
 *     there is only one key
 */
public record EncryptionStatus(List<String> keys, List<Address> membersWithoutLastKey) {
    public EncryptionStatus {
        keys = List.copyOf(keys);
        membersWithoutLastKey = List.copyOf(membersWithoutLastKey);
    }

    /** Whether this node accepts packets that are not encrypted. */
    public boolean acceptsPlain() {
        return keys.contains("plain");
    }
}
