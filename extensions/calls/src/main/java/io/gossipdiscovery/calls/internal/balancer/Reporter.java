package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.BalancerEvent.Kind;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.CallStatistics;
import io.gossipdiscovery.internal.report.calls.Ejection;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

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

    Reporter(InstanceTable<?> instances) {
        this.instances = instances;
    }

    void add(Kind kind, TrackedInstance record, String text) {
        events.offer(new BalancerEvent(kind, record.target, text));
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
        return new Snapshot(called, Map.copyOf(ejections), Map.copyOf(statistics));
    }

    private Map<TrackedInstance, Double> shares(long nowNanos) {
        return TrafficSplit.byInstance(instances.levels(nowNanos), nowNanos);
    }
}
