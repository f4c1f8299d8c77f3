package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * What a node has learned by connecting to the port of an instance for which no other node vouches.
 *
 * @see Catalog#portChecks
 * @since 0.1.0
 */
@UnstableApi
public enum PortStatus {
    /**
     * A program has reacted to the latest check, no check has failed, and no new instance has
     * replaced it. The instance probably runs, but a proxy in front of an ended instance looks the
     * same.
     */
    ANSWERING,

    /** The latest check has failed, so the instance gets no calls. */
    UNREACHABLE
}
