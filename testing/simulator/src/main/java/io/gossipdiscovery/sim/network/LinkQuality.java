package io.gossipdiscovery.sim.network;

import java.time.Duration;

/**
 * How well packets travel over a link in one direction. Immutable. Start with {@link #calm} and
 * change what differs.
 *
 * <p>If delays differ, packets overtake each other. Loss only delays TCP packets. They are never
 * duplicated or damaged.
 *
 * @param minDelayNanos minimum delay, above 0
 * @param maxDelayNanos maximum delay. All delays in between are equally likely
 * @param loss share of UDP packets that are lost, 0 to 1
 * @param duplication share of UDP packets that arrive twice
 * @param straggling share of UDP packets with an additional delay of up to 5 s
 * @param corruption share of UDP packets that arrive damaged
 */
public record LinkQuality(
        long minDelayNanos, long maxDelayNanos, double loss, double duplication, double straggling, double corruption) {

    public LinkQuality {
        if (minDelayNanos < 1 || maxDelayNanos < minDelayNanos) {
            throw new IllegalArgumentException(
                    "delays must be positive and in order, but are " + minDelayNanos + ", " + maxDelayNanos);
        }
        checkShare("loss", loss);
        checkShare("duplication", duplication);
        checkShare("straggling", straggling);
        checkShare("corruption", corruption);
    }

    /** A data center without faults: 0.1 to 0.5 ms. */
    public static LinkQuality calm() {
        return new LinkQuality(100_000, 500_000, 0, 0, 0, 0);
    }

    public LinkQuality withDelay(Duration min, Duration max) {
        return new LinkQuality(min.toNanos(), max.toNanos(), loss, duplication, straggling, corruption);
    }

    public LinkQuality withLoss(double loss) {
        return new LinkQuality(minDelayNanos, maxDelayNanos, loss, duplication, straggling, corruption);
    }

    public LinkQuality withDuplication(double duplication) {
        return new LinkQuality(minDelayNanos, maxDelayNanos, loss, duplication, straggling, corruption);
    }

    public LinkQuality withStragglers(double straggling) {
        return new LinkQuality(minDelayNanos, maxDelayNanos, loss, duplication, straggling, corruption);
    }

    public LinkQuality withCorruption(double corruption) {
        return new LinkQuality(minDelayNanos, maxDelayNanos, loss, duplication, straggling, corruption);
    }

    private static void checkShare(String name, double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(name + " must be 0 to 1, but is " + share);
        }
    }
}
