package io.gossipdiscovery.bridge.internal.readiness;

import java.time.Duration;

/**
 * The conditions that decide whether a starting bridge knows enough to serve its list of services.
 * Until then it responds with an error, so that clients keep their cached list instead of replacing
 * it with an incomplete one.
 *
 * @param isJoining whether the node is still learning the members
 * @param lacksPeers whether the node has seeds, but has not found its cluster through them
 * @param lacksMetadata whether the node knows a live member, but not its instances
 * @param isEmpty whether the catalog has no service
 */
record Readiness(boolean isJoining, boolean lacksPeers, boolean lacksMetadata, boolean isEmpty) {

    /** The maximum wait for other nodes. After that, a bridge lists the services that it knows. */
    static final Duration MAX_WAIT = Duration.ofSeconds(40);

    boolean isReady(Duration age) {
        if (lacksMetadata) {
            return false;
        }
        boolean isComplete = !isJoining && !lacksPeers;
        return isComplete || age.compareTo(MAX_WAIT) >= 0 && !(lacksPeers && isEmpty);
    }
}
