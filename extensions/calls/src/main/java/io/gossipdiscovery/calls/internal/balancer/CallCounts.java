package io.gossipdiscovery.calls.internal.balancer;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The call counters and latency histogram of a period of time. Each attempt counts as a call. Immutable.
 *
 * <p>An outcome counts in the period in which the call ends. A latency counts in the period in which the call starts,
 * so that calls that never end are visible too. The bounds of the histogram double from 2 ms to 32 s. Counts can be
 * fractional if they were extrapolated from a sample of the nodes.
 */
public final class CallCounts {

    /** What is counted beside the histogram. The order is part of the wire format. */
    public enum Counter {
        /** The calls that have ended. */
        CALLS,
        /** The calls that got a server error, no instance, no connection or no answer in time. */
        ERRORS,
        CLIENT_ERRORS,
        REDIRECTS,
        /** The client errors with status 404. They are counted only among served requests. */
        NOT_FOUND,
        /** The calls that are still in progress. The histogram includes them with their elapsed time. */
        WAITING
    }

    /** The number of bins in the histogram. The last one has no upper bound. */
    public static final int BINS = 16;

    /** The bin whose upper bound is 250 ms. */
    public static final int QUARTER_SECOND_BIN = 7;

    static final int FIRST_BIN = Counter.values().length;
    static final int SIZE = FIRST_BIN + BINS;

    private static final long FIRST_BOUND_NANOS = 250_000_000 >> QUARTER_SECOND_BIN;

    public static final CallCounts NONE = new CallCounts(new double[SIZE]);

    /** The counters, followed by the bins. */
    private final double[] values;

    CallCounts(double[] values) {
        this.values = values;
    }

    static CallCounts of(int[] counts) {
        double[] values = new double[SIZE];
        for (int i = 0; i < SIZE; i++) {
            values[i] = counts[i];
        }
        return new CallCounts(values);
    }

    public static int binOf(long nanos) {
        long multiple = Math.max(0, nanos - 1) / FIRST_BOUND_NANOS;
        return Math.min(BINS - 1, Long.SIZE - Long.numberOfLeadingZeros(multiple));
    }

    /** Returns the greatest latency that a bin contains. */
    public static long boundMillis(int bin) {
        return Math.round((FIRST_BOUND_NANOS << bin) / 1e6);
    }

    public double get(Counter counter) {
        return values[counter.ordinal()];
    }

    public long calls() {
        return Math.round(get(Counter.CALLS));
    }

    public long errors() {
        return Math.round(get(Counter.ERRORS));
    }

    public long clientErrors() {
        return Math.round(get(Counter.CLIENT_ERRORS));
    }

    public long redirects() {
        return Math.round(get(Counter.REDIRECTS));
    }

    public long waiting() {
        return Math.round(get(Counter.WAITING));
    }

    /**
     * Returns the number of calls in the latency histogram, which excludes streams and calls that were cancelled early.
     */
    public double timed() {
        return slowerThan(-1);
    }

    /** Returns the number of calls whose latency exceeds the bound of a bin. */
    public double slowerThan(int bin) {
        double sum = 0;
        for (int i = FIRST_BIN + bin + 1; i < SIZE; i++) {
            sum += values[i];
        }
        return sum;
    }

    /** Returns the index of the histogram bin that contains the given quantile, such as 0.95. */
    public int binOfQuantile(double fraction) {
        double allowed = (1 - fraction) * timed();
        int bin = 0;
        while (slowerThan(bin) > allowed) {
            bin++;
        }
        return bin;
    }

    /**
     * Estimates a quantile of the latency by interpolation, or returns zero if no call was timed.
     */
    public long quantileMillis(double fraction) {
        if (timed() == 0) {
            return 0;
        }
        int bin = binOfQuantile(fraction);
        double slowerPart = ((1 - fraction) * timed() - slowerThan(bin)) / values[FIRST_BIN + bin];
        return Math.round(boundMillis(bin) / Math.pow(2, bin == BINS - 1 ? 1 : slowerPart));
    }

    void addTo(double[] sum, double weight) {
        for (int i = 0; i < SIZE; i++) {
            sum[i] += weight * values[i];
        }
    }

    /**
     * Encodes or decodes a bit mask of the values that are not zero, and then those values. Those
     * that a later release has added are skipped.
     *
     * @param varint writes its argument or reads a number, and returns what it has written or read
     */
    public CallCounts readOrWrite(IntUnaryOperator varint) {
        int mask = 0;
        for (int i = 0; i < SIZE; i++) {
            mask |= values[i] > 0 ? 1 << i : 0;
        }
        double[] copy = new double[SIZE];
        for (int left = varint.applyAsInt(mask); left != 0; left &= left - 1) {
            int i = Integer.numberOfTrailingZeros(left);
            if (i < SIZE) {
                copy[i] = varint.applyAsInt((int) values[i]);
            } else {
                varint.applyAsInt(0);
            }
        }
        return new CallCounts(copy);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CallCounts it && Arrays.equals(values, it.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
