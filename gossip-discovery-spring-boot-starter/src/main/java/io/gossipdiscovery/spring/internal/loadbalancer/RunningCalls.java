package io.gossipdiscovery.spring.internal.loadbalancer;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps each load balancer request to its running call. Requests are referenced weakly, because some
 * clients never report the end of a call. Thread-safe.
 *
 * @param <T> what is kept about a call
 */
final class RunningCalls<T> {
    private final Map<Key, T> calls = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    void put(Object request, T call) {
        for (Reference<?> key = collected.poll(); key != null; key = collected.poll()) {
            calls.remove(key);
        }
        calls.put(new Key(request, collected), call);
    }

    @Nullable
    T remove(@Nullable Object request) {
        return request == null ? null : calls.remove(new Key(request, null));
    }

    /**
     * A weak map key that compares requests by identity. Using {@code equals} would confuse two
     * concurrent requests that have the same content.
     */
    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object request, @Nullable ReferenceQueue<Object> queue) {
            super(request, queue);
            hash = System.identityHashCode(request);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object request = get();
            return other == this || request != null && other instanceof Key it && it.refersTo(request);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
