package io.gossipdiscovery.internal.config;

import io.gossipdiscovery.config.DisseminationMode;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * How rumors (status and metadata updates) spread by gossip.
 *
 * <p>The {@code with} methods describe each value. If one is not allowed, they throw an {@link
 * IllegalArgumentException} that names the setting.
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
        SettingChecks.checkBetween("dissemination.fan-out", fanOut, 1, 16);
        SettingChecks.checkBetween(
                "dissemination.eager-delay", eagerDelay, Duration.ZERO, Duration.ofSeconds(1));
        SettingChecks.checkBetween(
                "dissemination.interval", interval, Duration.ofMillis(10), Duration.ofSeconds(10));
        SettingChecks.checkBetween("dissemination.extra-copies", extraCopies, 1, 20);
        SettingChecks.checkBetween("dissemination.packet-bytes", packetBytes, 512, 1400);
        Objects.requireNonNull(mode, "dissemination.mode");
        SettingChecks.checkBetween(
                "dissemination.bytes-per-second", bytesPerSecond, 16 * 1024, Integer.MAX_VALUE);
    }

    /** Sets the number of random members that receive rumors in each round. 1 to 16. Default 3. */
    public DisseminationConfig withFanOut(int fanOut) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Sets how long a new update waits before it is first gossiped, so that several updates can
     * share a packet. 0 to 1 s. Default 15 ms.
     */
    public DisseminationConfig withEagerDelay(Duration eagerDelay) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Sets the time between two gossip rounds. Rounds stop when no rumors are queued. 10 ms to 10
     * s. Default 100 ms.
     */
    public DisseminationConfig withInterval(Duration interval) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Sets how often a node repeats each rumor. In a cluster of n nodes, it sends ⌈ln n⌉ + {@code
     * extraCopies} copies of a suspicion or a refutation, and ⌈ln n⌉ + 2 × {@code extraCopies}
     * copies of any other rumor. 1 to 20. Default 3.
     */
    public DisseminationConfig withExtraCopies(int extraCopies) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Sets the maximum size of a UDP packet in bytes. 512 to 1,400. Default 1,400, which fits
     * Ethernet and tunnels.
     */
    public DisseminationConfig withPacketBytes(int packetBytes) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Sets whether nodes push rumors, pull them, or both. Default push-pull. */
    public DisseminationConfig withMode(DisseminationMode mode) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Sets the maximum rate at which a node sends. Above it, gossip waits, but probes do not. At
     * least 16,384. Default 256,000.
     */
    public DisseminationConfig withBytesPerSecond(int bytesPerSecond) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the settings as text, keyed by names such as {@code dissemination.fan-out}. */
    SortedMap<String, String> toMap() {
        return SettingChecks.toMap(
                "dissemination",
                Map.of(
                        "fan-out",
                        fanOut,
                        "eager-delay",
                        eagerDelay,
                        "interval",
                        interval,
                        "extra-copies",
                        extraCopies,
                        "packet-bytes",
                        packetBytes,
                        "mode",
                        mode,
                        "bytes-per-second",
                        bytesPerSecond));
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
