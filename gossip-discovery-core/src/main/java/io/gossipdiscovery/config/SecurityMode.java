package io.gossipdiscovery.config;

/** Whether a node without a key may use addresses that other machines can reach. */
public enum SecurityMode {
    /** Without a key, the node starts only on loopback addresses. */
    AUTO,
    /** No encryption, on any address. Anyone who can reach the port can alter the catalog. */
    NONE
}
