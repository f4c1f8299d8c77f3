package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.model.Address;
import java.util.List;

/**
 * How a node encrypts its packets.
 *
 * @param keys ids of the keys that the node accepts, or {@code plain} for no encryption. The node
 *     encrypts with the first one
 * @param membersWithoutLastKey the live members whose keys may differ from this node's. A member is
 *     listed if its latest packet indicated a different list of keys, or if no encrypted packet has
 *     arrived from it yet. Each step of a key rotation is finished once no member is listed. Always
 *     empty if the node has no key
 * @param isUnprotected whether the node accepts packets that are not encrypted, although it binds
 *     or advertises an address other than loopback
 */
public record EncryptionStatus(List<String> keys, List<Address> membersWithoutLastKey, boolean isUnprotected) {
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
