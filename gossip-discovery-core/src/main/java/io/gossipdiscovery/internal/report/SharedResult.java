package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.common.BackgroundLog;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets any number of readers share a result for which the members must be asked. It is fetched only
 * while somebody reads it, one fetch at a time, and at most once in each {@link #REFRESH}.
 * Thread-safe.
 */
public final class SharedResult<T> {
    public static final Duration REFRESH = Duration.ofSeconds(2);

    /** How long a fetch waits for the members. */
    public static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    /** A fetch that takes longer is stuck with its node, so nobody waits for it any more. */
    public static final Duration TIME_LIMIT = QUERY_TIMEOUT.plusSeconds(1);

    /** A reader gets a result of up to this age at once, instead of waiting for the next one. */
    static final Duration MAX_AGE = Duration.ofSeconds(5);

    private static final Logger log = BackgroundLog.getLogger(SharedResult.class);

    /** One attempt to get the result. */
    public record Fetch<T>(CompletableFuture<T> result, long startNanos) {

        /** Returns whether the fetch is still worth waiting for. */
        public boolean isPending(long nowNanos) {
            return !result.isDone() && nowNanos - startNanos < TIME_LIMIT.toNanos();
        }

        /** Returns the result, or null if the fetch has failed or is not complete. */
        public @Nullable T now() {
            return result.isDone() && !result.isCompletedExceptionally() ? result.join() : null;
        }

        /** Waits while the fetch is pending, and then returns the same as {@link #now}. */
        public @Nullable T await(long nowNanos) {
            try {
                return result.get(TIME_LIMIT.toNanos() - (nowNanos - startNanos), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return null;
            } catch (ExecutionException | CancellationException | TimeoutException e) {
                return null;
            }
        }
    }

    private final Supplier<CompletableFuture<T>> source;
    private final Function<T, Duration> extraLife;
    private @Nullable Fetch<T> latest;
    private @Nullable Fetch<T> previous;

    /**
     * Creates an instance that has no result yet.
     *
     * @param source must not block. It throws an {@link IllegalStateException} if the node cannot
     *     ask now
     */
    public SharedResult(Supplier<CompletableFuture<T>> source) {
        this(source, any -> Duration.ZERO);
    }

    /** Creates an instance whose results last longer by the given time, because they are expensive. */
    public SharedResult(Supplier<CompletableFuture<T>> source, Function<T, Duration> extraLife) {
        this.source = source;
        this.extraLife = extraLife;
    }

    private long ageNanos(Fetch<T> fetch, long nowNanos) {
        T result = fetch.now();
        return nowNanos
                - fetch.startNanos
                - (result == null ? 0 : extraLife.apply(result).toNanos());
    }

    public synchronized Fetch<T> get(long nowNanos) {
        if (latest == null || latest.result.isDone() && ageNanos(latest, nowNanos) >= REFRESH.toNanos()) {
            previous = latest;
            latest = new Fetch<>(fetch(), nowNanos);
        }
        return !latest.result.isDone() && previous != null && ageNanos(previous, nowNanos) < MAX_AGE.toNanos()
                ? previous
                : latest;
    }

    private CompletableFuture<T> fetch() {
        try {
            return source.get().whenComplete((result, error) -> {
                if (error != null) {
                    log.debug("Could not get a result from the members", error);
                }
            });
        } catch (IllegalStateException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
