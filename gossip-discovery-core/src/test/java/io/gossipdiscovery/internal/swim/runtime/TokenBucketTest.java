package io.gossipdiscovery.internal.swim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000L;

    private final Timers timers = new Timers();

    @Test
    void aFullBucketMayBeSpentAtOnceAndRefillsSteadily() {
        TokenBucket bucket = new TokenBucket(timers, 1000, 1000, 1000);
        bucket.spend(999);
        assertThat(bucket.waitNanos(1)).isZero();
        bucket.spend(501);
        assertThat(bucket.waitNanos(1)).isBetween(SECOND / 2, SECOND / 2 + SECOND / 500);
        timers.advanceTo(bucket.waitNanos(1), Long.MAX_VALUE);
        assertThat(bucket.waitNanos(1)).isZero();
    }

    @Test
    void debtBeyondTheLimitIsForgiven() {
        TokenBucket bucket = new TokenBucket(timers, 1000, 1000, 1000);
        bucket.spend(1_000_000);
        assertThat(bucket.waitNanos(1)).isLessThanOrEqualTo(SECOND + SECOND / 500);
    }
}
