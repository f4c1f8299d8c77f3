package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.internal.common.DaemonThreads;
import java.util.concurrent.TimeUnit;

/**
 * Gives unused heap back to the system. Without options, Java sizes its heap by the machine, and
 * fills hundreds of megabytes with garbage before it collects any. A jar cannot set such options.
 */
final class HeapShrinker {
    /** The heap size up to which no garbage collection is forced. */
    private static final long SMALL_BYTES = 64L << 20;

    private long limit = SMALL_BYTES;

    private HeapShrinker() {}

    /** Starts checking once a second whether the heap should be shrunk, until the process exits. */
    static void keep() {
        DaemonThreads.named("gossip-heap").scheduleWithFixedDelay(new HeapShrinker()::shrink, 0, 1, TimeUnit.SECONDS);
    }

    /**
     * Runs a garbage collection so that the JVM can release unused heap memory. This is repeated
     * only once the heap has doubled since the previous run. Otherwise, a heap that cannot shrink
     * would cause a pause every second.
     */
    private void shrink() {
        if (Runtime.getRuntime().totalMemory() > limit) {
            System.gc();
            limit = Math.max(SMALL_BYTES, 2 * Runtime.getRuntime().totalMemory());
        }
    }
}
