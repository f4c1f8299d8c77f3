package io.gossipdiscovery.internal.transport.encryption;

import io.gossipdiscovery.model.Address;
import java.util.Arrays;

/**
 * Sliding window of the packet numbers received from one sender. Detects replays, but allows
 * packets to arrive out of order.
 */
final class ReplayWindow {
    /** Window size in packets. Packets older than the window are rejected as replays. */
    static final int SIZE = 256;

    final Address sender;
    private final long[] arrived = new long[SIZE / Long.SIZE];
    private long latest = -1;

    ReplayWindow(Address sender) {
        this.sender = sender;
    }

    /** Returns whether the packet with this number arrived before, or is too old to tell. */
    boolean contains(long number) {
        return number <= latest - SIZE || number <= latest && (arrived[index(number)] & bit(number)) != 0;
    }

    void add(long number) {
        if (number - latest >= SIZE) {
            Arrays.fill(arrived, 0);
        } else {
            for (long skipped = latest + 1; skipped < number; skipped++) {
                arrived[index(skipped)] &= ~bit(skipped);
            }
        }
        arrived[index(number)] |= bit(number);
        latest = Math.max(latest, number);
    }

    private static int index(long number) {
        return (int) (number % SIZE) / Long.SIZE;
    }

    private static long bit(long number) {
        return 1L << number % Long.SIZE;
    }
}
