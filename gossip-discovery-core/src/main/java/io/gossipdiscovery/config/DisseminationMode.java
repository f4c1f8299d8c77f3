package io.gossipdiscovery.config;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * How rumors (status and metadata updates) spread between nodes.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum DisseminationMode {
    /** Nodes send rumors to random members. Fast, and sends no gossip while nothing changes. */
    PUSH,
    /**
     * Nodes request rumors from random members, but only after a probe shows that their views of
     * the cluster differ. Updates take a few probe intervals. For large clusters that rarely
     * change.
     */
    PULL,
    /** Each round sends rumors to some members and requests rumors from one of them. */
    PUSH_PULL
}
