package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Callbacks of the application that receive new snapshots, such as catalogs.
 *
 * <p>Each watcher runs on its own executor, one call at a time, and gets the latest snapshot. A
 * slow watcher skips snapshots, so at most one call per watcher waits. If a watcher throws, the
 * exception is logged and the watcher gets the next snapshot.
 *
 * <p>Thread-safe. {@link #changed} passes tasks to the executors of the application, which may
 * block: do not call it on the event loop.
 */
public final class Watchers {
    private static final Logger log = LoggerFactory.getLogger(Watchers.class);

    private final List<Watch<?>> watches = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /**
     * Adds a watcher and passes it the current snapshot. Does nothing after {@link #close}.
     *
     * @param latest returns the current snapshot; must be thread-safe
     */
    public <T> Subscription add(
            Supplier<T> latest, Consumer<? super T> watcher, Executor executor) {
        Watch<T> watch = new Watch<>(latest, watcher, executor);
        watches.add(watch);
        if (closed) {
            watch.close();
        }
        watch.changed();
        return watch;
    }

    public boolean isWatched() {
        return !watches.isEmpty();
    }

    /** Passes the current snapshot to all watchers that have not seen it. */
    public void changed() {
        watches.forEach(Watch::changed);
    }

    /** Removes all watchers. */
    public void close() {
        closed = true;
        watches.forEach(Watch::close);
    }

    private final class Watch<T> implements Subscription, Runnable {
        private final Supplier<T> latest;
        private final Consumer<? super T> watcher;
        private final Executor executor;

        /** Whether a call to the watcher is already queued on the executor. */
        private final AtomicBoolean isWaiting = new AtomicBoolean();

        private volatile boolean isClosed;
        private volatile @Nullable T seen;

        Watch(Supplier<T> latest, Consumer<? super T> watcher, Executor executor) {
            this.latest = latest;
            this.watcher = watcher;
            this.executor = executor;
        }

        void changed() {
            if (!isClosed && latest.get() != seen && isWaiting.compareAndSet(false, true)) {
                try {
                    executor.execute(this);
                } catch (RuntimeException | Error e) { // the next change tries again
                    isWaiting.set(false);
                    log.warn("The executor of a watcher failed", e);
                }
            }
        }

        /** Calls the watcher with the latest snapshot. Synchronized so calls do not overlap. */
        @Override
        public synchronized void run() {
            isWaiting.set(false);
            T snapshot = latest.get();
            if (!isClosed && snapshot != seen) {
                seen = snapshot;
                try {
                    watcher.accept(snapshot);
                } catch (Throwable e) { // code of the application may throw anything
                    log.warn("A watcher failed", e);
                }
            }
        }

        @Override
        public void close() {
            isClosed = true;
            watches.remove(this);
        }
    }
}
