package io.gossipdiscovery.config;

import java.time.Duration;
import java.util.Objects;

/**
 * Settings for spreading rumors (status and metadata updates) by gossip.
 *
 * @param fanOut number of random members that receive rumors in each round. Default 3
 * @param eagerDelay delay before the first round, to batch rumors into one packet. Default 15 ms
 * @param interval time between later rounds. Rounds stop when no rumors are queued. Default 100 ms
 * @param extraCopies in a cluster of n nodes, each node sends a suspicion or refutation ⌈ln n⌉ +
 *     extraCopies times, and other rumors ⌈ln n⌉ + 2 × extraCopies times. Default 3
 * @param packetBytes maximum size of a UDP packet. Default 1,400, which fits Ethernet and tunnels
 * @param mode whether nodes push rumors, pull them, or both. Default push-pull
 * @param bytesPerSecond maximum rate at which a node sends. Above it, gossip waits, but probes do
 *     not. Default 256,000
 */
public record DisseminationConfig(
        int fanOut,
        Duration eagerDelay,
        Duration interval,
        int extraCopies,
        int packetBytes,
        DisseminationMode mode,
        int bytesPerSecond) {

    public DisseminationConfig {
        Checks.between("dissemination.fan-out", fanOut, 1, 16);
        Checks.between(
                "dissemination.eager-delay", eagerDelay, Duration.ZERO, Duration.ofSeconds(1));
        Checks.between(
                "dissemination.interval", interval, Duration.ofMillis(10), Duration.ofSeconds(10));
        Checks.between("dissemination.extra-copies", extraCopies, 1, 20);
        Checks.between("dissemination.packet-bytes", packetBytes, 512, 1400);
        Objects.requireNonNull(mode, "dissemination.mode");
        Checks.between(
                "dissemination.bytes-per-second", bytesPerSecond, 16 * 1024, Integer.MAX_VALUE);
    }

    public DisseminationConfig withMode(DisseminationMode mode) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    public DisseminationConfig withBytesPerSecond(int bytesPerSecond) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    public long eagerDelayNanos() {
        return eagerDelay.toNanos();
    }

    public long intervalNanos() {
        return interval.toNanos();
    }
}
