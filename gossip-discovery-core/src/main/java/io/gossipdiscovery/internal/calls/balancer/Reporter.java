package io.gossipdiscovery.internal.calls.balancer;

import io.gossipdiscovery.internal.calls.balancer.BalancerEvent.Kind;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.routing.Failover;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Describes a {@link Balancer} in snapshots and events. Nothing here affects a pick. */
final class Reporter {
    /** The maximum number of events that wait to be taken. Further ones are dropped. */
    private static final int MAX_EVENTS = 256;

    /** After this time without a call, the statistics are too old to be shown. */
    private static final long STALE_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /**
     * The events that have not been logged yet. The queue is polled after each call, which takes no lock while it is
     * empty.
     */
    final Queue<BalancerEvent> events = new LinkedBlockingQueue<>(MAX_EVENTS);

    private final InstanceTable<?> instances;

    /** The site to which the current failover has last sent a call, or empty if there is none. */
    volatile String failoverSite = "";

    /** The instance of the latest call, if it was already failing when that call started. */
    private @Nullable TrackedInstance calledWhileFailing;

    Reporter(InstanceTable<?> instances) {
        this.instances = instances;
    }

    void add(Kind kind, TrackedInstance record, String text) {
        events.offer(new BalancerEvent(kind, record.target, text));
    }

    void callStarted(TrackedInstance record, long nowNanos) {
        calledWhileFailing = record.health.at(nowNanos) == 0 ? record : null;
        String site = record.candidate.site();
        boolean hasLeftSite = !failoverSite.isEmpty();
        if (!site.isEmpty()) {
            failoverSite = site;
        }
        if (!site.isEmpty() && !hasLeftSite) {
            Optional<String> text = failover(shares(nowNanos)).map(Failover::text);
            add(Kind.FAILOVER_STARTED, record, text.orElse("a call goes to " + site));
        } else if (hasLeftSite && !instances.isFailingOver(nowNanos)) {
            failoverSite = "";
            add(Kind.FAILOVER_ENDED, record, "");
        }
    }

    void callEnded(TrackedInstance record, boolean wasOutlier) {
        if (wasOutlier && !record.detector.isOutlier()) {

            add(Kind.OUTLIER_CLEARED, record, record.whyNoOutlier());
        } else if (!wasOutlier && record.detector.isOutlier()) {
            record.outlier(instances.records()).ifPresent(it -> add(Kind.OUTLIER_FOUND, record, it.why()));
        }
    }

    Snapshot snapshot(CallWindow window, long nowNanos) {
        Map<TrackedInstance, Double> shares = shares(nowNanos);
        Collection<TrackedInstance> all = instances.records();
        double calls =
                all.stream().mapToDouble(it -> it.startedCalls.at(nowNanos)).sum();
        Map<Target, Ejection> ejections = new HashMap<>();
        Map<Target, CallStatistics> statistics = new HashMap<>();
        for (TrackedInstance it : all) {
            if (it.ejection != null && it.isEjectionConfirmed) {
                ejections.put(it.target, it.ejection);
            }
            if (window.idleMillis(nowNanos) < STALE_MILLIS) {
                statistics.put(it.target, it.statistics(all, calls, nowNanos));
            }
        }
        Set<Target> called =
                Set.copyOf(shares.keySet().stream().map(it -> it.target).toList());
        return new Snapshot(called, Map.copyOf(ejections), Map.copyOf(statistics), failover(shares));
    }

    private Map<TrackedInstance, Double> shares(long nowNanos) {
        return TrafficSplit.byInstance(instances.levels(nowNanos), nowNanos);
    }

    private Optional<Failover> failover(Map<TrackedInstance, Double> shares) {
        Map<String, Double> sites = new LinkedHashMap<>();
        shares.forEach((it, share) -> sites.merge(it.candidate.site(), share, Double::sum));
        sites.remove("");
        // Report no failover if calls are in fact still going to a failing local instance, as the application's routing
        // rules may require.
        if (sites.isEmpty() || failoverSite.isEmpty() && calledWhileFailing != null && !calledWhileFailing.isGone) {
            return Optional.empty();
        }
        long here = shares.keySet().stream()
                .filter(it -> it.candidate.site().isEmpty())
                .count();
        return Optional.of(new Failover((int) here, sites));
    }
}
