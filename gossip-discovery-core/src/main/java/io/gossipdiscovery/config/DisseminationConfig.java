package io.gossipdiscovery.config;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * How rumors (status and metadata updates) spread by gossip.
 *
 * <p>Immutable. Change it through {@link
 * GossipConfig#dissemination(java.util.function.UnaryOperator)}. Each {@code with} method returns a
 * copy. If a value is not allowed, it throws an {@link IllegalArgumentException} that names the
 * setting.
 */
public final class DisseminationConfig {
    private final int fanOut;
    private final Duration eagerDelay;
    private final Duration interval;
    private final int extraCopies;
    private final int packetBytes;
    private final DisseminationMode mode;
    private final int bytesPerSecond;

    DisseminationConfig(
            int fanOut,
            Duration eagerDelay,
            Duration interval,
            int extraCopies,
            int packetBytes,
            DisseminationMode mode,
            int bytesPerSecond) {
        Settings.checkBetween("dissemination.fan-out", fanOut, 1, 16);
        Settings.checkBetween(
                "dissemination.eager-delay", eagerDelay, Duration.ZERO, Duration.ofSeconds(1));
        Settings.checkBetween(
                "dissemination.interval", interval, Duration.ofMillis(10), Duration.ofSeconds(10));
        Settings.checkBetween("dissemination.extra-copies", extraCopies, 1, 20);
        Settings.checkBetween("dissemination.packet-bytes", packetBytes, 512, 1400);
        Objects.requireNonNull(mode, "dissemination.mode");
        Settings.checkBetween(
                "dissemination.bytes-per-second", bytesPerSecond, 16 * 1024, Integer.MAX_VALUE);
        this.fanOut = fanOut;
        this.eagerDelay = eagerDelay;
        this.interval = interval;
        this.extraCopies = extraCopies;
        this.packetBytes = packetBytes;
        this.mode = mode;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Returns the number of random members that receive rumors in each round. */
    public int fanOut() {
        return fanOut;
    }

    /** Sets the number of random members that receive rumors in each round. 1 to 16. Default 3. */
    public DisseminationConfig withFanOut(int fanOut) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the delay before the first round, which batches rumors into one packet. */
    public Duration eagerDelay() {
        return eagerDelay;
    }

    /**
     * Sets the delay before the first round, which batches rumors into one packet. 0 to 1 s.
     * Default 15 ms.
     */
    public DisseminationConfig withEagerDelay(Duration eagerDelay) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the time between later rounds. */
    public Duration interval() {
        return interval;
    }

    /**
     * Sets the time between later rounds. Rounds stop when no rumors are queued. 10 ms to 10 s.
     * Default 100 ms.
     */
    public DisseminationConfig withInterval(Duration interval) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /**
     * Returns how many copies of a rumor each node sends in addition to ⌈ln n⌉, in a cluster of n
     * nodes.
     */
    public int extraCopies() {
        return extraCopies;
    }

    /**
     * Sets how many copies of a rumor each node sends in addition to ⌈ln n⌉, in a cluster of n
     * nodes. It counts once for a suspicion or refutation, and twice for other rumors. 1 to 20.
     * Default 3.
     */
    public DisseminationConfig withExtraCopies(int extraCopies) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the maximum size of a UDP packet in bytes. */
    public int packetBytes() {
        return packetBytes;
    }

    /**
     * Sets the maximum size of a UDP packet in bytes. 512 to 1,400. Default 1,400, which fits
     * Ethernet and tunnels.
     */
    public DisseminationConfig withPacketBytes(int packetBytes) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns whether nodes push rumors, pull them, or both. */
    public DisseminationMode mode() {
        return mode;
    }

    /** Sets whether nodes push rumors, pull them, or both. Default push-pull. */
    public DisseminationConfig withMode(DisseminationMode mode) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the maximum rate at which a node sends. */
    public int bytesPerSecond() {
        return bytesPerSecond;
    }

    /**
     * Sets the maximum rate at which a node sends. Above it, gossip waits, but probes do not. At
     * least 16,384. Default 256,000.
     */
    public DisseminationConfig withBytesPerSecond(int bytesPerSecond) {
        return new DisseminationConfig(
                fanOut, eagerDelay, interval, extraCopies, packetBytes, mode, bytesPerSecond);
    }

    /** Returns the values by the names of their settings. */
    SortedMap<String, String> toMap() {
        return Settings.toMap(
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
    public boolean equals(@Nullable Object other) {
        return other instanceof DisseminationConfig that && toMap().equals(that.toMap());
    }

    @Override
    public int hashCode() {
        return toMap().hashCode();
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
