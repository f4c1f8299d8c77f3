package io.gossipdiscovery.sim.runtime;

/**
 * Decides how many of a test's seeds run. An ordinary build runs the first 10 %, and the checks
 * before a release run all of them, with {@code -Dsim.percent=100}.
 */
public final class SeedCount {
    private static final int PERCENT = Integer.getInteger("sim.percent", 10);

    private SeedCount() {}

    /** Returns this build's part of a number of seeds, rounded up. */
    public static int of(int all) {
        return (int) Math.ceil(all * PERCENT / 100.0);
    }
}
