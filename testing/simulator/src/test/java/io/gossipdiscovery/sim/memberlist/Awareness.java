package io.gossipdiscovery.sim.memberlist;

import io.gossipdiscovery.internal.swim.runtime.SwimListener;

/** Lifeguard's local health. 0 is healthy. Each point makes the probe interval longer. */
final class Awareness {
    private final int ceiling;
    private final SwimListener listener;
    private int score;

    Awareness(int ceiling, SwimListener listener) {
        this.ceiling = ceiling;
        this.listener = listener;
    }

    int score() {
        return score;
    }

    void add(int points) {
        int before = score;
        score = Math.max(0, Math.min(ceiling - 1, score + points));
        if (score != before) {
            listener.localHealthChanged(score);
        }
    }

    long stretch(long nanos) {
        return nanos * (score + 1);
    }
}
