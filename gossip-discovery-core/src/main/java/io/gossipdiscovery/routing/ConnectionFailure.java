package io.gossipdiscovery.routing;

/** How the connection to an instance failed. Error responses and read timeouts do not count. */
public enum ConnectionFailure {
    /** Connection refused, or no route to the host. */
    REFUSED,
    /** Connect timeout. Either the instance is unresponsive, or the caller is slow. */
    TIMED_OUT,
    /** The name of the host has no address. */
    UNKNOWN_HOST,
    /** The certificate is wrong, or TLS has failed for another reason. */
    TLS,
    /** The connection closed before the response, or the network is down. */
    BROKEN;

    /** Returns whether a fault of the caller can make all instances fail in this way. */
    boolean mayBeLocal() {
        return this == TIMED_OUT || this == UNKNOWN_HOST || this == TLS;
    }
}
