package io.gossipdiscovery.internal.balancer;

/** How the connection to an instance failed. Error responses and read timeouts do not count. */
public enum ConnectionFailure {
    /** The connection was refused, or there is no route to the host. */
    REFUSED,
    /**
     * The connect timeout has passed. Either the instance is unresponsive, or the caller is slow.
     */
    TIMED_OUT,
    /** The name of the host has no address. */
    UNKNOWN_HOST,
    /** The certificate is wrong, or TLS has failed for another reason. */
    TLS,
    /** The connection was closed before the response arrived. */
    BROKEN
}
