package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.GossipDiscovery;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits until a node that has just started knows what its seeds know. Thread-safe. */
public final class FirstView {
    /** If no seed has answered this long after the node's start, nobody waits any longer. */
    private static final long MAX_ALONE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** This long after the node's start, nobody waits any longer. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final GossipDiscovery node;
    private final long startNanos = System.nanoTime();
    private volatile boolean isOver;

    public FirstView(GossipDiscovery node) {
        this.node = node;
    }

    /** Returns whether {@link #await} returns at once. */
    public boolean isOver() {
        if (!isOver && !isExpected()) {
            isOver = true;
        }
        return isOver;
    }

    /** Also returns if the node stops or the thread is interrupted. */
    public void await() {
        while (!isOver() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean isExpected() {
        long limitNanos = node.members().size() > 1 ? MAX_NANOS : MAX_ALONE_NANOS;
        return node.isRunning()
                && node.diagnostics().isJoining()
                && System.nanoTime() - startNanos < limitNanos;
    }
}
