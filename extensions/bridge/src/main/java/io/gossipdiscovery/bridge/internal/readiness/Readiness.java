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
 * @param servesEureka whether Eureka clients register at this bridge
 * @param knowsClients whether the bridge has received the existing registrations from a Eureka
 *     server or another bridge
 * @param isEmpty whether the catalog has no service
 */
record Readiness(
        boolean isJoining,
        boolean lacksPeers,
        boolean lacksMetadata,
        boolean servesEureka,
        boolean knowsClients,
        boolean isEmpty) {

    /**
     * The maximum wait for Eureka clients after startup. It is enough for each client to send a
     * heartbeat, be told to register again, and do so.
     */
    static final Duration MAX_WAIT = Duration.ofSeconds(40);

    boolean isReady(Duration age) {
        if (lacksMetadata) {
            return false;
        }
        boolean isComplete = !isJoining && (servesEureka ? knowsClients : !lacksPeers);
        return isComplete || age.compareTo(MAX_WAIT) >= 0 && !(lacksPeers && isEmpty);
    }

    /**
     * Returns a message that explains why the bridge is not ready. If the wait has a time limit,
     * the message includes the remaining time.
     */
    String explain(Duration age) {
        if (lacksMetadata) {
            return "This bridge has not received the services of all members yet. If that lasts, see its log.";
        }
        if (lacksPeers && isEmpty) {
            return "This bridge has not found another node yet, and knows no service. If that lasts, see its log.";
        }
        String reason =
                isJoining || lacksPeers
                        ? "looks for other nodes"
                        : "waits for Eureka's clients to register";
        long seconds = Math.max(1, MAX_WAIT.minus(age).plusMillis(999).toSeconds());
        return "This bridge has just started and %s. It lists the services in %d s at the latest."
                .formatted(reason, seconds);
    }
}
