package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The result of connecting to the port of an instance whose state gossip cannot confirm, for
 * example because its node is suspect or dead.
 *
 * @see Catalog#portChecks
 * @since 0.1.0
 */
@UnstableApi
public enum PortStatus {
    /**
     * A program has answered the latest check, no check has failed, and no new instance has
     * replaced this one. The instance is probably running, although a proxy in front of a stopped
     * instance would look the same.
     */
    ANSWERING,

    /** The latest check has failed, so the instance gets no calls. */
    UNREACHABLE
}
