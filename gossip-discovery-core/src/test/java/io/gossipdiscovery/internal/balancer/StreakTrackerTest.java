package io.gossipdiscovery.internal.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

class StreakTrackerTest {
    private final StreakTracker tracker = new StreakTracker();

    /** The failures open a circuit breaker, so only the calls that were already running follow. */
    @Test
    void olderSuccessesDoNotEndAStreakAfterCallsHaveStopped() {
        failThreeCallsAt(10);
        for (int i = 0; i < 5; i++) {
            tracker.succeeded(false, second(5 + i), second(11 + i));
        }

        assertThat(tracker.at(false, second(20)).isFailing()).isTrue();
    }

    /** A service that takes long to succeed and fails a few calls at once is not failing. */
    @Test
    void olderSuccessesEndAStreakWhileCallsContinue() {
        failThreeCallsAt(10);
        for (int i = 0; i < 5; i++) {
            tracker.started(second(11 + i));
            tracker.succeeded(false, second(5 + i), second(11 + i));
        }

        assertThat(tracker.at(false, second(20)).isFailing()).isFalse();
    }

    private void failThreeCallsAt(int second) {
        for (int i = 0; i < 3; i++) {
            tracker.failed(Symptom.ERROR, second(second), second(second));
        }
    }

    private static long second(int second) {
        return TimeUnit.SECONDS.toNanos(second);
    }
}
