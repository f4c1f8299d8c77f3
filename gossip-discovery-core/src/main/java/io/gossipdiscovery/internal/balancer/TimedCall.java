package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.Nullable;

/** A call that the {@link Balancer} judges once: when it ends, or when it becomes late. Guarded by that balancer. */
public final class TimedCall {
    final TrackedInstance instance;
    final long startNanos;

    /** Whether the call takes the turn of another instance. */
    final boolean isExtra;

    final Runnable onLate;

    /** Whether the call has neither ended nor become late. */
    boolean isRunning = true;

    boolean isLate;

    /** The verdict, which is kept here until all calls that started earlier have been judged. */
    @Nullable
    Verdict verdict;

    enum Verdict {
        GOOD,
        /** An error on time. It counts as good for its instance, but the siblings are not compared with it. */
        QUICK_ERROR,
        BAD
    }

    TimedCall(TrackedInstance instance, long startNanos, boolean isExtra, Runnable onLate) {
        this.instance = instance;
        this.startNanos = startNanos;
        this.isExtra = isExtra;
        this.onLate = onLate;
    }

    /** Returns whether the call has waited too long, whatever has happened to it afterwards. */
    public boolean isLate() {
        return isLate;
    }
}
