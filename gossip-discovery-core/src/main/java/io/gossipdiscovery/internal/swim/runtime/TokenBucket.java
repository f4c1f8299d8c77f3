package io.gossipdiscovery.internal.swim.runtime;

/**
 * Limits a rate. Tokens refill at a constant rate, up to a capacity. {@link #spend} never waits and
 * may overdraw the bucket. Callers that can wait call {@link #waitNanos} first.
 */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Timers timers;
    private final double tokensPerSecond;
    private final double capacity;
    private final double maxDebt;
    private double tokens;
    private long updatedNanos;

    /**
     * Creates a full bucket.
     *
     * @param capacity number of tokens that can be spent at once
     * @param maxDebt how far spending can overdraw the bucket
     */
    public TokenBucket(Timers timers, double tokensPerSecond, double capacity, double maxDebt) {
        this.timers = timers;
        this.tokensPerSecond = tokensPerSecond;
        this.capacity = capacity;
        this.maxDebt = maxDebt;
        this.tokens = capacity;
    }

    public void spend(double spent) {
        refill();
        tokens = Math.max(-maxDebt, tokens - spent);
    }

    /** Returns the time until the bucket holds the needed tokens, or 0 if it holds them now. */
    public long waitNanos(double needed) {
        refill();
        double missing = needed - tokens;
        return missing <= 0 ? 0 : (long) Math.ceil(missing / tokensPerSecond * NANOS_PER_SECOND);
    }

    private void refill() {
        double refilled = (timers.now() - updatedNanos) / NANOS_PER_SECOND * tokensPerSecond;
        tokens = Math.min(capacity, tokens + refilled);
        updatedNanos = timers.now();
    }
}
