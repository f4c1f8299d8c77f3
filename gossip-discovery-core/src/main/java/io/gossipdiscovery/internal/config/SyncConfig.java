package io.gossipdiscovery.internal.config;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;

/**
 * How a node joins the cluster and synchronizes its view, which is everything it knows about the
 * members.
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
 */
public record SyncConfig(
        Duration quiet,
        Duration interval,
        Duration joinInterval,
        Duration rejoinInterval,
        Duration forgetAfter) {

    public SyncConfig {
        SettingChecks.checkBetween(
                "sync.quiet", quiet, Duration.ofMillis(10), Duration.ofMinutes(1));
        SettingChecks.checkBetween(
                "sync.interval", interval, Duration.ofMillis(50), Duration.ofMinutes(10));
        SettingChecks.checkBetween(
                "sync.join-interval", joinInterval, Duration.ofMillis(100), Duration.ofMinutes(10));
        SettingChecks.checkBetween(
                "sync.rejoin-interval",
                rejoinInterval,
                Duration.ofMillis(100),
                Duration.ofMinutes(10));
        SettingChecks.checkBetween(
                "sync.forget-after", forgetAfter, Duration.ofSeconds(10), Duration.ofDays(7));
    }

    /**
     * Sets the quiet period before a sync. If a peer's member list differs, the node syncs with
     * that peer once no new rumor has arrived for this long. The period should exceed the time a
     * rumor needs to spread. 10 ms to 1 min. Default 300 ms.
     */
    public SyncConfig withQuiet(Duration quiet) {
        return new SyncConfig(quiet, interval, joinInterval, rejoinInterval, forgetAfter);
    }

    /** Sets the minimum time between two syncs that a node starts. 50 ms to 10 min. Default 1 s. */
    public SyncConfig withInterval(Duration interval) {
        return new SyncConfig(quiet, interval, joinInterval, rejoinInterval, forgetAfter);
    }

    /**
     * Sets how often a node without peers pings its seeds in order to join the cluster. 100 ms to
     * 10 min. Default 1 s.
     */
    public SyncConfig withJoinInterval(Duration joinInterval) {
        return new SyncConfig(quiet, interval, joinInterval, rejoinInterval, forgetAfter);
    }

    /**
     * Sets how often a node that has already joined pings a missing seed or a dead member, in order
     * to reconnect after a network partition. The interval is extended in large clusters. 100 ms to
     * 10 min. Default 2 s.
     */
    public SyncConfig withRejoinInterval(Duration rejoinInterval) {
        return new SyncConfig(quiet, interval, joinInterval, rejoinInterval, forgetAfter);
    }

    /**
     * Sets how long a dead member stays in the member list. 10 s to 7 days. Default 1 h.
     *
     * <p>After removing the member, this node keeps pinging its address in case the network was
     * partitioned. For a second period of the same length, it joins any node that answers there.
     * From then on, it accepts only the original process, because the address may now belong to
     * another cluster.
     */
    public SyncConfig withForgetAfter(Duration forgetAfter) {
        return new SyncConfig(quiet, interval, joinInterval, rejoinInterval, forgetAfter);
    }

    /** Returns the settings as text, keyed by names such as {@code sync.interval}. */
    SortedMap<String, String> toMap() {
        return SettingChecks.toMap(
                "sync",
                Map.of(
                        "quiet",
                        quiet,
                        "interval",
                        interval,
                        "join-interval",
                        joinInterval,
                        "rejoin-interval",
                        rejoinInterval,
                        "forget-after",
                        forgetAfter));
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
