package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.model.Address;

import java.util.Optional;

/** Tells which addresses this machine has. */
public final class ThisMachine {

    private ThisMachine() {}

    /** Returns whether a network interface of this machine has the IP address. */
    public static boolean has(Address address) {
        return OwnAddresses.has(address);
    }

    /**
     * Returns the address that a node advertises while it knows no other node. Empty if this
     * machine has only loopback and link-local addresses.
     */
    public static Optional<Address> likeliestAddress() {
        return OwnAddresses.likeliestAddress();
    }
}
