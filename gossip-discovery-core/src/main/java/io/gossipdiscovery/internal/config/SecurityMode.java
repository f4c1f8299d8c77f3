package io.gossipdiscovery.internal.config;

/** Whether a node needs an encryption key to listen on an address other than loopback. */
public enum SecurityMode {
    /** Without a key, the node starts only on loopback addresses, and uses the key in the user's home. */
    AUTO,
    /** No encryption, on any address. Anyone who can reach the port can alter the catalog. */
    NONE
}
