package io.gossipdiscovery.bench.outlier;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A call that each contestant makes at the same time, whether or not earlier calls have ended.
 *
 * @param dueNanos time after the start of the trial
 * @param caller number of the caller
 * @param millis how long a healthy worker needs
 * @param luck from 0 to 1. Decides whether the call fails on an instance that fails some calls
 * @param isBroken whether the call goes to the endpoint that always fails
 */
record Arrival(long dueNanos, int caller, long millis, double luck, boolean isBroken) {
    /** The work is log-normal. With this sigma, its p99 is 2.8 times its average. */
    private static final double SIGMA = 0.5;

    private static final double BROKEN_ENDPOINT_SHARE = 0.1;
    private static final double SLOW_ENDPOINT_SHARE = 0.05;
    private static final double SLOW_ENDPOINT_FACTOR = 50;

    /** Returns calls at random, independent times. The same arguments give the same calls. */
    static List<Arrival> plan(Traffic traffic, Fault fault, Duration length, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double slowShare = fault.hasSlowEndpoint() ? SLOW_ENDPOINT_SHARE : 0;
        double brokenShare = fault == Fault.BROKEN_ENDPOINT ? BROKEN_ENDPOINT_SHARE : 0;
        // The slow endpoint is part of the load.
        double usualMillis = traffic.workMillis(fault.load()) / (1 + slowShare * (SLOW_ENDPOINT_FACTOR - 1));
        double gapNanos = 1e9 / (traffic.callers * traffic.callsPerSecond);
        List<Arrival> arrivals = new ArrayList<>();
        for (double due = 0; due < length.toNanos(); due += gapNanos * random.nextExponential()) {
            double endpoint = random.nextDouble();
            double millis = usualMillis
                    * (endpoint < slowShare ? SLOW_ENDPOINT_FACTOR : 1)
                    * Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2);
            arrivals.add(new Arrival(
                    (long) due,
                    random.nextInt(traffic.callers),
                    Math.round(millis),
                    random.nextDouble(),
                    endpoint < brokenShare));
        }
        return arrivals;
    }

    String path(String pool) {
        return isBroken ? "/broken" : "/work?pool=" + pool + "&millis=" + millis + "&luck=" + luck;
    }
}
