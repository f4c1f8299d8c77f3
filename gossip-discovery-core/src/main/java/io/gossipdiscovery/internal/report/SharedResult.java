package io.gossipdiscovery.internal.report;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets any number of readers share a result that is costly to get. It is fetched only while
 * somebody reads it, and at most once in each {@link #REFRESH}. Thread-safe.
 */
public final class SharedResult<T> {

    public static final Duration REFRESH = Duration.ofSeconds(3);

    /** A reader gets a result of up to this age at once, instead of waiting for the next one. */
    static final Duration MAX_AGE = Duration.ofSeconds(10);

    private record Fetch<T>(CompletableFuture<T> result, long startNanos) {}

    private final Supplier<CompletableFuture<T>> source;
    private @Nullable Fetch<T> latest;
    private @Nullable Fetch<T> previous;

    /** Creates an instance whose source completes each future, and does not block. */
    public SharedResult(Supplier<CompletableFuture<T>> source) {
        this.source = source;
    }

    public synchronized CompletableFuture<T> get(long nowNanos) {
        if (latest == null
                || latest.result.isDone() && nowNanos - latest.startNanos >= REFRESH.toNanos()) {
            previous = latest;
            latest = new Fetch<>(source.get(), nowNanos);
        }
        return !latest.result.isDone()
                        && previous != null
                        && nowNanos - previous.startNanos < MAX_AGE.toNanos()
                ? previous.result
                : latest.result;
    }
}
