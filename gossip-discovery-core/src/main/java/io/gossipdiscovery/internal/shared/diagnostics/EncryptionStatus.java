package io.gossipdiscovery.internal.shared.diagnostics;

import io.gossipdiscovery.model.Address;

import java.util.List;

/**
 * How a node encrypts its packets.
 *
 * @param keys ids of the keys that the node accepts, or {@code plain} for no encryption. The node
 *     encrypts with the first one
 * @param membersWithoutLastKey live members that have not shown the same list of keys as this node:
 *     their latest packet shows another list, or none of their encrypted packets has arrived yet.
 *     During a key rotation, a step is finished when this list is empty. Always empty if the node
 *     has no key
 * @param isUnprotected whether the node accepts packets that are not encrypted, although it binds
 *     or advertises an address other than loopback
 */
public record EncryptionStatus(
        List<String> keys, List<Address> membersWithoutLastKey, boolean isUnprotected) {
    /** Creates a status with copies of both lists. */
    public EncryptionStatus {
        keys = List.copyOf(keys);
        membersWithoutLastKey = List.copyOf(membersWithoutLastKey);
    }

    /** Whether this node accepts packets that are not encrypted. */
    public boolean acceptsPlain() {
        return keys.contains("plain");
    }
}
