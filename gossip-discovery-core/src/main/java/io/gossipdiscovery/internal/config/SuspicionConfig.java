package io.gossipdiscovery.internal.config;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;

/**
 * Timeouts after which a suspected member is declared dead (Lifeguard §IV-B).
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
 */
public record SuspicionConfig(
        Duration minimum,
        int maximumFactor,
        int confirmations,
        Duration frozenTimeout,
        Duration isolationTimeout,
        int flapLimit) {

    public SuspicionConfig {
        SettingChecks.checkBetween(
                "suspicion.minimum", minimum, Duration.ofMillis(100), Duration.ofMinutes(5));
        SettingChecks.checkBetween("suspicion.maximum-factor", maximumFactor, 1, 20);
        SettingChecks.checkBetween("suspicion.confirmations", confirmations, 0, 16);
        SettingChecks.checkBetween(
                "suspicion.frozen-timeout",
                frozenTimeout,
                Duration.ofMillis(100),
                Duration.ofHours(1));
        SettingChecks.checkBetween(
                "suspicion.isolation-timeout",
                isolationTimeout,
                Duration.ofSeconds(1),
                Duration.ofDays(1));
        SettingChecks.checkBetween("suspicion.flap-limit", flapLimit, 0, 100);
    }

    /**
     * Sets how long a suspect has to reply before it is declared dead, once enough other nodes have
     * confirmed the suspicion. It should cover a gossip round trip to the suspect and an ordinary
     * JVM pause. 100 ms to 5 min. Default 2 s.
     */
    public SuspicionConfig withMinimum(Duration minimum) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Sets how long a suspect has to reply if no other node confirms the suspicion, as a multiple
     * of the {@linkplain #withMinimum minimum timeout}. 1 to 20. Default 3.
     */
    public SuspicionConfig withMaximumFactor(int maximumFactor) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Sets how many nodes, besides the first, must report the suspicion before its timeout drops to
     * the {@linkplain #withMinimum minimum}. Small clusters need fewer. 0 to 16. Default 3.
     */
    public SuspicionConfig withConfirmations(int confirmations) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Sets the timeout for a suspect that accepts connections but does not reply. Such a process
     * may only be paused. From the minimum to 1 h. Default 30 s.
     */
    public SuspicionConfig withFrozenTimeout(Duration frozenTimeout) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Sets how long a node that gets no replies assumes that its own network has failed. Meanwhile,
     * it declares no member dead. 1 s to 1 day. Default 5 min.
     */
    public SuspicionConfig withIsolationTimeout(Duration isolationTimeout) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Sets how many times a member must fail and come back before it counts as flapping. A failure
     * is a restart without a graceful leave, a pause, or being declared dead. The count is reset
     * once the member has been running for a minute. Members on this node's own machine never count
     * as flapping.
     *
     * <p>The range is 0 to 100, where 0 turns the detection off. The default is 3.
     */
    public SuspicionConfig withFlapLimit(int flapLimit) {
        return new SuspicionConfig(
                minimum, maximumFactor, confirmations, frozenTimeout, isolationTimeout, flapLimit);
    }

    /**
     * Validates the settings that depend on each other. This is a separate step, so that they can
     * be set in any order.
     */
    void checkTogether() {
        SettingChecks.checkBetween(
                "suspicion.frozen-timeout", frozenTimeout, minimum, Duration.ofHours(1));
    }

    /** Returns the settings as text, keyed by names such as {@code suspicion.minimum}. */
    SortedMap<String, String> toMap() {
        return SettingChecks.toMap(
                "suspicion",
                Map.of(
                        "minimum",
                        minimum,
                        "maximum-factor",
                        maximumFactor,
                        "confirmations",
                        confirmations,
                        "frozen-timeout",
                        frozenTimeout,
                        "isolation-timeout",
                        isolationTimeout,
                        "flap-limit",
                        flapLimit));
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
