package io.gossipdiscovery.config;

import java.time.Duration;

/**
 * Timeouts after which a suspected member is declared dead (Lifeguard IV-B).
 *
 * @param minimum timeout after enough other nodes have confirmed the suspicion. Should cover a
 *     gossip round trip to the suspect and an ordinary JVM pause. Default 2 s
 * @param maximumFactor timeout without confirmations, as a multiple of the minimum. Default 3
 * @param confirmations number of nodes, besides the first, that must report the suspicion before
 *     the minimum applies. Lowered automatically in small clusters. Default 3
 * @param frozenTimeout timeout for a suspect that accepts connections but does not reply. It is
 *     longer because such a process may only be paused. Default 30 s
 * @param isolationTimeout how long a node that gets no replies assumes that its own network has
 *     failed, and so declares no member dead. Default 5 min
 * @param flapLimit callers avoid a member after this many flaps, each within a minute of the
 *     previous one. A flap is a restart without a graceful leave, or a return after being declared
 *     dead. 0 turns this off. Default 3
 */
public record SuspicionConfig(
        Duration minimum,
        int maximumFactor,
        int confirmations,
        Duration frozenTimeout,
        Duration isolationTimeout,
        int flapLimit) {

    public SuspicionConfig {
        Checks.between("suspicion.minimum", minimum, Duration.ofMillis(100), Duration.ofMinutes(5));
        Checks.between("suspicion.maximum-factor", maximumFactor, 1, 20);
        Checks.between("suspicion.confirmations", confirmations, 0, 16);
        Checks.between("suspicion.frozen-timeout", frozenTimeout, minimum, Duration.ofHours(1));
        Checks.between(
                "suspicion.isolation-timeout",
                isolationTimeout,
                Duration.ofSeconds(1),
                Duration.ofDays(1));
        Checks.between("suspicion.flap-limit", flapLimit, 0, 100);
    }

    public SuspicionConfig withFlapLimit(int flapLimit) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }
}
