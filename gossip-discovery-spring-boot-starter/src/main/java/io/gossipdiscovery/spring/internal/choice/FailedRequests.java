package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.CallHistory.Target;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers where requests have just failed or been declined, so that a retry can go elsewhere.
 * Most retries do not tell the load balancer what they are, and rely on its turns. So a request
 * with the same method and path counts as a retry. Its query may differ, for example by a
 * signature. Thread-safe.
 */
final class FailedRequests {
    /** Number of places. A request replaces an older one that has the same place. */
    private static final int PLACES = 1024;

    /** Maximum number of instances for one request. At the limit, the oldest is forgotten. */
    private static final int MAX_TARGETS = 16;

    /** A later request is no retry. */
    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AtomicReferenceArray<@Nullable Failure> failures =
            new AtomicReferenceArray<>(PLACES);

    /**
     * The failures of equal requests since the last success.
     *
     * @param targets where they have happened, the latest last
     * @param isTaken whether a retry has been steered. Other requests must not all follow it
     */
    private record Failure(int hash, List<Target> targets, long nanos, boolean isTaken) {
        boolean isOf(int hash, long nowNanos) {
            return this.hash == hash && nowNanos - nanos < REMEMBERED_NANOS;
        }
    }

    void ended(Request<?> request, Target target, boolean isSuccess, long nowNanos) {
        for (int hash : hashes(request)) {
            ended(hash, target, isSuccess, nowNanos);
        }
    }

    private void ended(int hash, Target target, boolean isSuccess, long nowNanos) {
        int place = Math.floorMod(hash, PLACES);
        Failure before = failures.get(place);
        boolean isRepeated = before != null && before.isOf(hash, nowNanos);
        if (!isSuccess) {
            List<Target> targets =
                    new ArrayList<>(before != null && isRepeated ? before.targets : List.of());
            targets.remove(target);
            targets.add(target);
            if (targets.size() > MAX_TARGETS) {
                targets.remove(0);
            }
            failures.set(place, new Failure(hash, targets, nowNanos, false));
        } else if (before != null && isRepeated && before.isTaken) {
            failures.compareAndSet(place, before, null);
        }
    }

    /**
     * Returns where equal requests have just failed, the latest last. Does so once for each
     * failure.
     */
    List<Target> take(@Nullable Request<?> request, long nowNanos) {
        for (int hash : hashes(request)) {
            List<Target> targets = take(hash, nowNanos);
            if (!targets.isEmpty()) {
                return targets;
            }
        }
        return List.of();
    }

    private List<Target> take(int hash, long nowNanos) {
        int place = Math.floorMod(hash, PLACES);
        Failure last = failures.get(place);
        if (last == null || last.isTaken || !last.isOf(hash, nowNanos)) {
            return List.of();
        }
        Failure taken = new Failure(hash, last.targets, last.nanos, true);
        return failures.compareAndSet(place, last, taken) ? last.targets : List.of();
    }

    static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }

    /**
     * With the query first, so that other requests to the path cannot take the place of a retry.
     */
    private static int[] hashes(@Nullable Request<?> request) {
        RequestData data = dataOf(request);
        URI url = data == null ? null : data.getUrl();
        if (data == null || url == null) {
            return new int[0];
        }
        int path = Objects.hash(data.getHttpMethod(), url.getHost(), url.getRawPath());
        String query = url.getRawQuery();
        return query == null ? new int[] {path} : new int[] {Objects.hash(path, query), path};
    }
}
