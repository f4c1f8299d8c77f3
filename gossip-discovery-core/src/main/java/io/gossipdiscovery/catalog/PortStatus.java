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
     * The instance is probably running: its port answered the latest check, no earlier check has
     * failed, and no newly registered instance seems to have replaced it. This is not proof,
     * because a proxy in front of a stopped instance would answer too.
     */
    ANSWERING,

    /** The latest check has failed, so the instance gets no calls. */
    UNREACHABLE
}
