package io.gossipdiscovery.config;

import java.time.Duration;

/**
 * How members are probed (SWIM 3.1, Lifeguard IV-A).
 *
 * @param interval time between two probes by a node. Default 1 s
 * @param timeout time to wait for the reply to a ping; allow several round trips. Default 200 ms
 * @param attempts maximum direct pings per probe. At least 2, because indirect pings start with the
 *     first retry. {@code attempts × timeout} must not exceed the interval. Default 3
 * @param helpers number of members asked to ping the target indirectly on each retry. Default 3
 * @param healthCeiling maximum factor by which a node extends its timeouts while it seems to be
 *     slow or badly connected itself. 1 means that it never extends them. Default 8
 * @param lifelines idle TCP connections from each node to others. They close when a process ends,
 *     so that others notice at once. 0 turns them off. Default 3
 */
public record ProbeConfig(
        Duration interval,
        Duration timeout,
        int attempts,
        int helpers,
        int healthCeiling,
        int lifelines) {

    public ProbeConfig {
        Checks.between("probe.interval", interval, Duration.ofMillis(100), Duration.ofMinutes(1));
        Checks.between("probe.timeout", timeout, Duration.ofMillis(10), Duration.ofSeconds(30));
        Checks.between("probe.attempts", attempts, 2, 10);
        Checks.between("probe.helpers", helpers, 0, 16);
        Checks.between("probe.health-ceiling", healthCeiling, 1, 32);
        Checks.between("probe.lifelines", lifelines, 0, 16);
        if (timeout.multipliedBy(attempts).compareTo(interval) > 0) {
            throw new IllegalArgumentException(
                    "probe.attempts times probe.timeout must fit into probe.interval, but "
                            + attempts
                            + " × "
                            + timeout
                            + " is more than "
                            + interval);
        }
    }

    public ProbeConfig withLifelines(int lifelines) {
        return new ProbeConfig(interval, timeout, attempts, helpers, healthCeiling, lifelines);
    }

    public long intervalNanos() {
        return interval.toNanos();
    }

    public long timeoutNanos() {
        return timeout.toNanos();
    }

    /** Returns how long a probe without any reply takes on a healthy node, in nanoseconds. */
    public long probeNanos() {
        return timeout.toNanos() * attempts;
    }
}
