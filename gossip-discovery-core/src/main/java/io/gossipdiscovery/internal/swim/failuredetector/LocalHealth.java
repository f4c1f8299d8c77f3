package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;

import io.gossipdiscovery.internal.swim.runtime.SwimContext;

/**
 * How healthy this node considers itself, as a score from 0 (healthy) upwards (Lifeguard IV-A). If
 * a node misses many replies, the likely cause is that it is slow itself. The higher the score, the
 * longer it waits before it suspects others.
 */
final class LocalHealth {
    private final SwimContext context;
    private int score;

    LocalHealth(SwimContext context) {
        this.context = context;
    }

    int score() {
        return score;
    }

    void worsen() {
        set(Math.min(score + 1, context.config().get(HEALTH_CEILING) - 1));
    }

    void improve() {
        set(Math.max(score - 1, 0));
    }

    /** Returns the multiplier for configured timeouts: 1 if this node is healthy. */
    int stretchFactor() {
        return score + 1;
    }

    long stretch(long nanos) {
        return nanos * stretchFactor();
    }

    private void set(int next) {
        if (next != score) {
            score = next;
            context.listeners().notify(l -> l.localHealthChanged(score));
        }
    }
}
