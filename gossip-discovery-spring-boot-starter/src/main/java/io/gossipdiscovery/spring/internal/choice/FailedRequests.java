package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.CallHistory.Target;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers where requests have just failed or been declined, so that a retry can go elsewhere.
 * Most retries do not tell the load balancer what they are, and rely on its turns. So a request
 * with the same method and URL counts as a retry. Thread-safe.
 */
final class FailedRequests {
    /** Number of places. A request replaces an older one that has the same place. */
    private static final int PLACES = 1024;

    /** A later request is no retry. */
    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AtomicReferenceArray<@Nullable Failure> failures =
            new AtomicReferenceArray<>(PLACES);

    private record Failure(int hash, Target target, long nanos) {}

    void add(Request<?> request, Target target, long nowNanos) {
        RequestData data = dataOf(request);
        if (data != null) {
            int hash = hash(data);
            failures.set(Math.floorMod(hash, PLACES), new Failure(hash, target, nowNanos));
        }
    }

    /** Returns the instance at which an equal request has just failed, and forgets it. */
    @Nullable Target take(@Nullable Request<?> request, long nowNanos) {
        RequestData data = dataOf(request);
        if (data == null) {
            return null;
        }
        int hash = hash(data);
        int place = Math.floorMod(hash, PLACES);
        Failure failure = failures.get(place);
        return failure != null
                        && failure.hash == hash
                        && failures.compareAndSet(place, failure, null)
                        && nowNanos - failure.nanos < REMEMBERED_NANOS
                ? failure.target
                : null;
    }

    static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }

    private static int hash(RequestData data) {
        return Objects.hash(data.getHttpMethod(), data.getUrl());
    }
}
