package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.spring.node.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Runs event subscribers sequentially on a dedicated thread. This keeps slow subscribers off the
 * node's shared callback thread.
 */
public final class EventThread {
    /** Maximum number of pending events. At the limit, the node's callback thread blocks. */
    private static final int MAX_WAITING = 100;

    private static final Logger log = LoggerFactory.getLogger(EventThread.class);

    private final Semaphore room = new Semaphore(MAX_WAITING);
    private final Executor thread;

    public EventThread(String name) {
        thread = DaemonThreads.named(name);
    }

    /** Wraps a subscriber so that it runs asynchronously on the dedicated thread. */
    public <T> Consumer<T> run(Consumer<T> subscriber) {
        return event -> {
            room.acquireUninterruptibly();
            thread.execute(
                    () -> {
                        try {
                            subscriber.accept(event);
                        } catch (Throwable e) { // code of the application may throw anything
                            log.error("A subscriber failed to handle an event", e);
                        } finally {
                            room.release();
                        }
                    });
        };
    }
}
