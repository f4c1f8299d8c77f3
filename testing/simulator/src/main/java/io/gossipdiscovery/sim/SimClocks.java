package io.gossipdiscovery.sim;

/** The two clocks of one simulated process. Both follow the virtual time, with an offset. */
final class SimClocks {
    private final SimWorld world;
    private long monotonicOffsetNanos;
    private long wallOffsetNanos;
    private long stoppedNanos;

    /** Creates clocks. The monotonic one starts at any time, as in a JVM. */
    SimClocks(SimWorld world, long monotonicOffsetNanos) {
        this.world = world;
        this.monotonicOffsetNanos = monotonicOffsetNanos;
    }

    /** Returns the time of the monotonic clock. */
    long nanos() {
        return world.nowNanos() + monotonicOffsetNanos;
    }

    long wallMillis() {
        return (world.nowNanos() + wallOffsetNanos) / 1_000_000;
    }

    /** Returns the virtual time at which the monotonic clock shows this value. */
    long toVirtualNanos(long monotonicNanos) {
        return monotonicNanos - monotonicOffsetNanos;
    }

    void moveWallClock(long nanos) {
        wallOffsetNanos += nanos;
    }

    /** Stops the monotonic clock, as a machine does when it sleeps. The wall clock goes on. */
    void stop() {
        stoppedNanos = world.nowNanos();
    }

    /** Lets the monotonic clock continue from where it stopped. */
    void proceed() {
        monotonicOffsetNanos -= world.nowNanos() - stoppedNanos;
    }
}
