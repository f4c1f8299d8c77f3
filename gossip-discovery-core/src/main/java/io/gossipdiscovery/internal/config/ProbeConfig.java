package io.gossipdiscovery.internal.config;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;

/**
 * How members are probed (SWIM §3.1, Lifeguard §IV-A).
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
 */
public record ProbeConfig(
        Duration interval,
        Duration timeout,
        int attempts,
        int helpers,
        int healthCeiling,
        int lifelines) {

    public ProbeConfig {
        SettingChecks.checkBetween(
                "probe.interval", interval, Duration.ofMillis(100), Duration.ofMinutes(1));
        SettingChecks.checkBetween(
                "probe.timeout", timeout, Duration.ofMillis(10), Duration.ofSeconds(30));
        SettingChecks.checkBetween("probe.attempts", attempts, 2, 10);
        SettingChecks.checkBetween("probe.helpers", helpers, 0, 16);
        SettingChecks.checkBetween("probe.health-ceiling", healthCeiling, 1, 32);
        SettingChecks.checkBetween("probe.lifelines", lifelines, 0, 16);
    }

    /** Sets the time between two probes by a node. 100 ms to 1 min. Default 1 s. */
    public ProbeConfig withInterval(Duration interval) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Sets the minimum time to wait for the reply to a ping. If replies take long, a node waits two
     * round trips, up to eight times this value. 10 ms to 30 s. {@code attempts × timeout} must not
     * exceed the interval. Default 200 ms.
     */
    public ProbeConfig withTimeout(Duration timeout) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Sets the maximum number of direct pings in a probe. 2 to 10. Indirect pings start with the
     * second one. Default 3.
     */
    public ProbeConfig withAttempts(int attempts) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Sets the number of members that ping the target indirectly on each retry. 0 to 16. Default 3.
     */
    public ProbeConfig withHelpers(int helpers) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Sets the maximum factor by which a node extends its timeouts while it seems to be slow or
     * badly connected itself. 1 to 32. With 1, it never extends them. Default 8.
     */
    public ProbeConfig withHealthCeiling(int healthCeiling) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Sets the number of idle TCP connections from each node to others. They close when a process
     * ends, so that others notice at once. 0 to 16. 0 turns them off. Default 3.
     */
    public ProbeConfig withLifelines(int lifelines) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    /**
     * Validates the settings that depend on each other. This is a separate step, so that they can
     * be set in any order.
     */
    void checkTogether() {
        if (timeout.multipliedBy(attempts).compareTo(interval) > 0) {
            throw new IllegalArgumentException(
                    "probe.interval must be at least "
                            + attempts
                            + " times probe.timeout, but "
                            + attempts
                            + " × "
                            + timeout
                            + " is more than "
                            + interval);
        }
    }

    /** Returns the settings as text, keyed by names such as {@code probe.interval}. */
    SortedMap<String, String> toMap() {
        return SettingChecks.toMap(
                "probe",
                Map.of(
                        "interval",
                        interval,
                        "timeout",
                        timeout,
                        "attempts",
                        attempts,
                        "helpers",
                        helpers,
                        "health-ceiling",
                        healthCeiling,
                        "lifelines",
                        lifelines));
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
