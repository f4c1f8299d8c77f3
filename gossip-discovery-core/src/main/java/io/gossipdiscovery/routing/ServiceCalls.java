package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.routing.Averages.Reference;
import io.gossipdiscovery.routing.CallHistory.Target;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;

/** The calls to the instances of one service. Thread-safe. Locks only if the catalog changes. */
final class ServiceCalls {
    /** How long the reference is used before it is computed again. */
    private static final long REFERENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An instance whose last answer is older than this is not part of the reference. */
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** An instance that is not in the catalog is forgotten after this time without a call. */
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final DoubleSupplier random;
    private final Map<Target, InstanceCalls> instances = new ConcurrentHashMap<>();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong referenceNanos;
    private final AtomicReference<RecentCalls> recent = new AtomicReference<>(RecentCalls.NONE);
    private volatile Reference reference = Reference.NONE;
    private volatile @Nullable List<CatalogEntry> entries;
    private volatile Set<Target> listed = Set.of();
    private volatile long updatedNanos;
    private volatile long sweptNanos;

    ServiceCalls(DoubleSupplier random, long nowNanos) {
        this.random = random;
        this.referenceNanos = new AtomicLong(nowNanos);
        this.sweptNanos = nowNanos;
    }

    void update(List<CatalogEntry> latest, long nowNanos) {
        // Compare by identity: the catalog reuses a list until an instance changes.
        if (entries != latest) {
            replaceEntries(latest, nowNanos);
        }
        updatedNanos = nowNanos;
    }

    private synchronized void replaceEntries(List<CatalogEntry> latest, long nowNanos) {
        Set<Target> targets = new HashSet<>();
        for (CatalogEntry entry : latest) {
            Target target = Target.of(entry.instance());
            if (!entry.isUp() || !targets.add(target)) {
                continue;
            }
            InstanceCalls calls = instances.get(target);
            if (calls == null
                    || calls.process != null && !calls.process.equals(ProcessId.of(entry))) {
                calls = create(nowNanos);
                if (entries != null) {
                    // It came after the previous update. If that was long ago, it may be warm.
                    calls.newSinceNanos = updatedNanos;
                }
                instances.put(target, calls);
            }
            calls.process = ProcessId.of(entry);
            calls.usedNanos = nowNanos;
        }
        listed = targets;
        entries = latest;
    }

    @Nullable InstanceCalls find(Target target) {
        return instances.get(target);
    }

    InstanceCalls callsTo(Target target, long nowNanos) {
        forgetUnused(nowNanos);
        InstanceCalls calls = instances.get(target);
        return calls != null ? calls : instances.computeIfAbsent(target, key -> create(nowNanos));
    }

    /** The random turn keeps callers from sending their first call to the same instance. */
    private InstanceCalls create(long nowNanos) {
        double turnsOfWarmUp = (instances.size() + 1) / Balancer.FIRST_SHARE;
        return new InstanceCalls(
                this, turns.get() - random.getAsDouble() * turnsOfWarmUp, nowNanos);
    }

    private void forgetUnused(long nowNanos) {
        if (nowNanos - sweptNanos < RECENT_NANOS) {
            return;
        }
        sweptNanos = nowNanos;
        instances
                .entrySet()
                .removeIf(
                        it ->
                                nowNanos - it.getValue().usedNanos > REMEMBERED_NANOS
                                        && !listed.contains(it.getKey()));
    }

    long nextTurn() {
        return turns.incrementAndGet();
    }

    /** Returns what is usual for this service now. */
    Reference reference(long nowNanos) {
        long last = referenceNanos.get();
        boolean isDue = nowNanos - last >= REFERENCE_NANOS || !reference.hasTime();
        if (isDue && referenceNanos.compareAndSet(last, nowNanos)) {
            reference =
                    Reference.of(
                            instances.values().stream()
                                    .map(InstanceCalls::averages)
                                    .filter(it -> !it.isEmpty())
                                    .filter(it -> nowNanos - it.lastNanos() < RECENT_NANOS)
                                    .toList());
        }
        return reference;
    }

    void countCall(long nowNanos) {
        recent.updateAndGet(it -> it.plusOne(nowNanos));
    }

    /** Returns whether the service has had a call in the last minutes. */
    boolean isCalled(long nowNanos) {
        return Objects.requireNonNull(recent.get()).hasOneWithin(REMEMBERED_NANOS, nowNanos);
    }

    /** Returns the number of recent calls to all instances. */
    double recentCalls(long nowNanos) {
        return Objects.requireNonNull(recent.get()).at(nowNanos);
    }
}
