package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The result of connecting to the port of an instance whose state gossip cannot confirm, for example because its node is suspect or dead.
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
