package io.gossipdiscovery.network;

import io.gossipdiscovery.model.Address;

/** Node 1 has the address 127.0.1.1, node 2 has 127.0.1.2, and so on. All use the same port. */
final class Addresses {
    /** The last octet, without the network address and the broadcast address. */
    static final int MAX_NODES = 254;

    static final int PORT = 7946;

    private static final String NETWORK = "127.0.1.";

    private Addresses() {}

    static String host(int node) {
        if (node < 1 || node > MAX_NODES) {
            throw new IllegalArgumentException("Node " + node + " is not in 1 to " + MAX_NODES);
        }
        return NETWORK + node;
    }

    /** Returns the number of the node at an address, or 0 if the address is not ours. */
    static int node(Address address) {
        String host = address.host();
        boolean isOurs = host.startsWith(NETWORK) && address.port() == PORT;
        return isOurs ? Integer.parseInt(host.substring(NETWORK.length())) : 0;
    }
}
