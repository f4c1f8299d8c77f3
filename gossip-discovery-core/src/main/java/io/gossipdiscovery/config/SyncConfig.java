package io.gossipdiscovery.config;

import java.time.Duration;

/**
 * Settings for joining the cluster and synchronizing views. A node's view is everything it knows
 * about the members.
 *
 * @param quiet time without new rumors before a node syncs with a peer whose view differs. Should
 *     exceed the time a rumor needs to spread. Default 300 ms
 * @param interval minimum time between two syncs that a node starts. Default 1 s
 * @param joinInterval how often a node without peers asks its seeds. Default 1 s
 * @param rejoinInterval how often a node with peers tries a seed or a dead member, to heal
 *     partitions. Longer in large clusters. Default 2 s
 * @param forgetAfter how long dead members are remembered. Their addresses are tried for as long
 *     again. A partition that lasts longer heals through seeds only. Default 1 h
 */
public record SyncConfig(
        Duration quiet,
        Duration interval,
        Duration joinInterval,
        Duration rejoinInterval,
        Duration forgetAfter) {

    public SyncConfig {
        Checks.between("sync.quiet", quiet, Duration.ofMillis(10), Duration.ofMinutes(1));
        Checks.between("sync.interval", interval, Duration.ofMillis(50), Duration.ofMinutes(10));
        Checks.between(
                "sync.join-interval", joinInterval, Duration.ofMillis(100), Duration.ofMinutes(10));
        Checks.between(
                "sync.rejoin-interval",
                rejoinInterval,
                Duration.ofMillis(100),
                Duration.ofMinutes(10));
        Checks.between(
                "sync.forget-after", forgetAfter, Duration.ofSeconds(10), Duration.ofDays(7));
    }

    public long quietNanos() {
        return quiet.toNanos();
    }

    public long intervalNanos() {
        return interval.toNanos();
    }

    public long joinIntervalNanos() {
        return joinInterval.toNanos();
    }

    public long rejoinIntervalNanos() {
        return rejoinInterval.toNanos();
    }

    public long forgetAfterNanos() {
        return forgetAfter.toNanos();
    }
}
