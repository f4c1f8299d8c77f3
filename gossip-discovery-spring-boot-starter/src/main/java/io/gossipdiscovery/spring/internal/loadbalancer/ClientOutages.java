package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.report.history.OutageTracker;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Measures for how long the calls of a client have found no instance of a service that had one. A client has no history
 * of the cluster, and tells no member about its calls. Thread-safe.
 */
public final class ClientOutages {
    /** A service counts as called for this time after a call. */
    private static final long CALLED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Has one entry for each child context of Spring's load balancer, which is far larger than the entry. */
    private final Map<String, Calls> services = new ConcurrentHashMap<>();

    /** Returns the listener for the calls to a service. */
    public Calls of(String service) {
        return services.computeIfAbsent(service, name -> new Calls());
    }

    /** Returns the time since the first call that found no instance, for each service that is still being called. */
    public Map<String, Duration> list(Catalog catalog, long nowNanos) {
        Map<String, Duration> all = new TreeMap<>();
        services.forEach((service, calls) -> {
            Misses misses = calls.misses;
            if (OutageTracker.isAvailable(catalog, service)) {
                calls.found();
            } else if (misses != null && nowNanos - misses.lastNanos < CALLED_NANOS) {
                all.put(service, Duration.ofNanos(nowNanos - misses.firstNanos));
            }
        });
        return all;
    }

    private record Misses(long firstNanos, long lastNanos) {}

    /** The calls to one service. */
    public static final class Calls
            implements LoadBalancerLifecycle<Object, Object, ServiceInstance>, AopInfrastructureBean {
        private volatile boolean hasExisted;
        private volatile @Nullable Misses misses;

        @Override
        public void onStart(Request<Object> request) {}

        @Override
        public void onStartRequest(Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
            if (chosen != null && chosen.hasServer()) {
                found();
            }
        }

        @Override
        public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
            if (completion.status() == CompletionContext.Status.DISCARD) {
                missed(System.nanoTime());
            }
        }

        void found() {
            // Reading is cheaper than writing, and nearly each call gets here.
            if (!hasExisted || misses != null) {
                hasExisted = true;
                misses = null;
            }
        }

        void missed(long nowNanos) {
            Misses before = misses;
            if (hasExisted) {
                misses = new Misses(before == null ? nowNanos : before.firstNanos, nowNanos);
            }
        }
    }
}
