package io.gossipdiscovery.sim.runtime;

import io.gossipdiscovery.model.Address;

/** Addresses of simulated nodes: node {@code i} has 10.0.0.0 plus i + 1. */
public final class SimAddresses {
    /** Returned for an address that belongs to no node. */
    public static final int UNKNOWN = -1;

    /** Maximum number of nodes in a simulation. */
    public static final int MAX_NODES = 4096;

    private static final int NET = 10 << 24;
    private static final int PORT = 7946;

    /** The port that a NAT gives to the packets of a node behind it. */
    private static final int NAT_PORT = 47946;

    private SimAddresses() {}

    public static Address of(int node) {
        return Address.v4(NET + node + 1, PORT);
    }

    /** Returns the node that has this address, or {@link #UNKNOWN}. */
    public static int node(Address address, int nodes) {
        if (!address.isV4() || address.port() != PORT) {
            return UNKNOWN;
        }
        int node = (int) address.low() - NET - 1;
        return node >= 0 && node < nodes ? node : UNKNOWN;
    }

    /** Returns the source address of the packets of a node that is behind a NAT. */
    public static Address behindNat(int node) {
        return of(node).withPort(NAT_PORT);
    }

    /** Returns the node whose NAT has this address, or {@link #UNKNOWN}. */
    public static int nodeBehindNat(Address address, int nodes) {
        return address.port() == NAT_PORT ? node(address.withPort(PORT), nodes) : UNKNOWN;
    }
}
