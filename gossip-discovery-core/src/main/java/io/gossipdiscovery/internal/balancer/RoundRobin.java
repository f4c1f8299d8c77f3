package io.gossipdiscovery.internal.balancer;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;

/**
 * The order of the turns in a list of instances. Each round gives every entry one turn. Thread-safe.
 *
 * <p>If requests come in a fixed order, such as a quick one and then a long poll, one instance may get all the slow ones,
 * and look faulty. So while calls are late or nearly so, the next round begins at a random entry. That
 * changes no share.
 */
public final class RoundRobin {
    private final DoubleSupplier random;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile int offset;
    private volatile boolean isShiftDue;

    /** Begins at a random entry, so that applications that start together do not all call the same instance first. */
    public RoundRobin(DoubleSupplier random) {
        this.random = random;
        shift();
    }

    int next(int size) {
        int inRound = Math.floorMod(turn.getAndIncrement(), size);
        if (inRound == 0 && isShiftDue) {
            shift();
        }
        return (inRound + offset) % size;
    }

    void shiftAfterThisRound() {
        isShiftDue = true;
    }

    void cancelShift() {
        isShiftDue = false;
    }

    private void shift() {
        isShiftDue = false;
        offset = (int) (random.getAsDouble() * Short.MAX_VALUE);
    }
}
