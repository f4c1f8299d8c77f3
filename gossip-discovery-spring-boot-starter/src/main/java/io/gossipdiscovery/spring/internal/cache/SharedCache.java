package io.gossipdiscovery.spring.internal.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Passes each call to a local cache at once, and makes other instances evict what it changes. Also
 * drops a value whose key has changed while the value was being computed. Thread-safe.
 *
 * <p>A cache manager returns a new object of this class for each call of an annotated method. It
 * extends the decorator only because Spring Boot's metrics look through that type. It defers
 * nothing.
 */
final class SharedCache extends TransactionAwareCacheDecorator {
    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** A read of a key, and the number of the last change before it. */
    private record Read(Object key, long since) {}

    private final CacheGroup group;

    /**
     * The cache as the application would have it: {@link #getTargetCache}, or a decorator of it.
     */
    private final Cache cache;

    // For an annotated method: the last change before it was called, and the thread that calls it.
    private final long changesAtStart;
    private final long thread = Thread.currentThread().getId();

    private final AtomicInteger calls = new AtomicInteger();

    /** The first call of this object, if that was a read. */
    private volatile @Nullable Read firstRead;

    /**
     * Wraps a cache.
     *
     * @param isTransactionAware whether the application has asked to defer changes until the commit
     */
    SharedCache(CacheGroup group, Cache target, boolean isTransactionAware) {
        super(target);
        this.group = group;
        cache = isTransactionAware ? new TransactionAwareCacheDecorator(target) : target;
        changesAtStart = group.changes.last();
    }

    boolean isTransactionAware() {
        return cache != getTargetCache();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        if (isKnownMiss(key)) {
            return null;
        }
        long since = beginRead(key);
        ValueWrapper value = cache.get(key);
        dropIfLoadedTooEarly(key, since);
        return value;
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        if (isKnownMiss(key)) {
            return null;
        }
        long since = beginRead(key);
        T value = cache.get(key, type);
        dropIfLoadedTooEarly(key, since);
        return value;
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        if (isKnownMiss(key)) {
            return null;
        }
        long since = beginRead(key);
        CompletableFuture<?> value = cache.retrieve(key);
        return value == null ? null : checked(value, () -> dropIfLoadedTooEarly(key, since));
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        long since = beginRead(key);
        AtomicBoolean hasLoaded = new AtomicBoolean();
        T value =
                cache.get(
                        key,
                        () -> {
                            hasLoaded.set(true);
                            return loader.call();
                        });
        if (hasLoaded.get()) {
            dropIfChanged(key, since);
        }
        return value;
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        if (group.isPending(key) && getNativeCache() instanceof ConcurrentMap) {
            // Such a cache calls the loader on another thread anyway, and holds a lock meanwhile.
            return group.applyPendingLater(key).thenCompose(done -> load(key, loader));
        }
        return load(key, loader);
    }

    private <T> CompletableFuture<T> load(Object key, Supplier<CompletableFuture<T>> loader) {
        long since = beginRead(key);
        AtomicBoolean hasLoaded = new AtomicBoolean();
        CompletableFuture<T> value =
                cache.retrieve(
                        key,
                        () -> {
                            hasLoaded.set(true);
                            return loader.get();
                        });
        return checked(
                value,
                () -> {
                    if (hasLoaded.get()) {
                        dropIfChanged(key, since);
                    }
                });
    }

    /**
     * Returns a future that ends like the given one, but with a value only after the check has run.
     * Otherwise, the check would race with what the application does next.
     */
    private static <T> CompletableFuture<T> checked(CompletableFuture<T> value, Runnable check) {
        CompletableFuture<T> result = new CompletableFuture<>();
        value.whenComplete(
                (loaded, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                        return;
                    }
                    try {
                        check.run();
                    } finally {
                        result.complete(loaded);
                    }
                });
        result.whenComplete(
                (loaded, failure) -> {
                    if (result.isCancelled()) {
                        value.cancel(false);
                    }
                });
        return result;
    }

    /**
     * Stores a value. If {@code @Cacheable} has just loaded it, that concerns no other instance.
     * Any other value may be new, so the others evict theirs.
     */
    @Override
    public void put(Object key, @Nullable Object value) {
        if (group.isDelegating()) {
            cache.put(key, value);
            return;
        }
        int earlierCalls = countCall();
        boolean isAnnotated = earlierCalls <= 1 && isCalledForAnnotation();
        Read read = firstRead;
        if (isAnnotated && read != null && read.key.equals(key)) {
            putLoaded(key, value, read.since);
            return;
        }
        group.applyPending(key); // an earlier eviction must not remove this value
        boolean isOvertaken;
        long number;
        synchronized (group.changes) {
            isOvertaken = group.changes.hasChanged(key, changesAtStart, thread);
            number = group.changes.add(key);
        }
        group.put(cache, key, value);
        if (isAnnotated && (isOvertaken || group.changes.hasChanged(key, number))) {
            group.evict(getTargetCache(), key); // another thread or instance may have written later
            shareEviction(key);
        } else {
            sharePut(key, value, number);
        }
    }

    private void putLoaded(Object key, @Nullable Object value, long since) {
        group.applyPending(key); // an earlier eviction must not remove this value
        group.put(cache, key, value);
        if (!isTransactionAware() || !TransactionSynchronizationManager.isSynchronizationActive()) {
            dropIfChanged(key, since);
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        dropIfChanged(key, since);
                    } // runs after the deferred put
                });
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        if (group.isDelegating()) {
            return cache.putIfAbsent(key, value);
        }
        countCall();
        group.applyPending(key);
        ValueWrapper existing =
                group.delegate(() -> Optional.ofNullable(cache.putIfAbsent(key, value)))
                        .orElse(null);
        if (existing == null) {
            sharePut(key, value, group.changes.add(key));
        }
        return existing;
    }

    @Override
    public void evict(Object key) {
        evict(
                key,
                () -> {
                    cache.evict(key);
                    return true;
                });
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return evict(key, () -> cache.evictIfPresent(key));
    }

    @Override
    public void clear() {
        evict(
                null,
                () -> {
                    cache.clear();
                    return true;
                });
    }

    @Override
    public boolean invalidate() {
        return evict(null, cache::invalidate);
    }

    private boolean evict(@Nullable Object key, BooleanSupplier eviction) {
        if (group.isDelegating()) {
            return eviction.getAsBoolean();
        }
        countCall();
        group.changes.add(key); // first, so that a running load sees that its value is stale
        boolean wasPresent = group.delegate(eviction::getAsBoolean);
        shareEviction(key);
        return wasPresent;
    }

    private void shareEviction(@Nullable Object key) {
        if (isInTransaction()) {
            TransactionChanges.current(group, getTargetCache()).evicted(key);
        } else {
            group.evictOnOthers(key);
        }
    }

    private void sharePut(Object key, @Nullable Object value, long number) {
        if (isInTransaction()) {
            TransactionChanges.current(group, getTargetCache()).put(key, value, number);
        } else {
            group.evictOnOthers(key);
        }
    }

    /**
     * Returns whether a plain read is a miss because another instance has evicted the key. Applying
     * that eviction could wait for a running load, which a read of the bare cache never does.
     */
    private boolean isKnownMiss(Object key) {
        long since = group.changes.last();
        boolean isMiss = group.isPending(key) && !loadsByItself();
        if (isMiss) {
            countRead(key, since);
        }
        return isMiss;
    }

    /** Prepares a read. Returns the number of the last change before it. */
    private long beginRead(Object key) {
        long since = group.changes.last();
        group.applyPending(key);
        countRead(key, since);
        return since;
    }

    private void countRead(Object key, long since) {
        if (countCall() == 0) {
            firstRead = new Read(key, since);
        }
    }

    private boolean loadsByItself() {
        return getNativeCache().getClass().getName().contains("LoadingCache");
    }

    /** Handles a plain read, which loads the value if Caffeine has a {@code CacheLoader}. */
    private void dropIfLoadedTooEarly(Object key, long since) {
        if (group.changes.last() != since && loadsByItself()) {
            dropIfChanged(key, since);
        }
    }

    private static boolean isInTransaction() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive();
    }

    /** Returns the number of earlier calls of this object, or 2 if there were more. */
    private int countCall() {
        return calls.get() >= 2 ? 2 : calls.getAndIncrement();
    }

    private void dropIfChanged(Object key, long since) {
        if (group.changes.hasChanged(key, since)) {
            group.evict(getTargetCache(), key);
        }
    }

    /**
     * Returns whether Spring's support for cache annotations is the caller, directly or through
     * decorators.
     */
    private static boolean isCalledForAnnotation() {
        return STACK.walk(
                        frames ->
                                frames.map(StackWalker.StackFrame::getDeclaringClass)
                                        .filter(type -> !Cache.class.isAssignableFrom(type))
                                        .findFirst())
                .filter(AbstractCacheInvoker.class::isAssignableFrom)
                .isPresent();
    }
}
