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
import java.util.stream.Stream;

/** The calls to the instances of one service. Thread-safe. Locks only if the catalog changes. */
final class ServiceCalls {
    /** How long the reference is used before it is computed again. */
    private static final long REFERENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An instance whose last answer is older than this is not part of the reference. */
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** An instance that is not in the catalog is forgotten after this time without a call. */
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** 2^64 divided by the golden ratio. Its multiples spread evenly, and have no period. */
    private static final long GOLDEN_STEP = 0x9E3779B97F4A7C15L;

    private final DoubleSupplier random;
    private final Map<Target, InstanceCalls> instances = new ConcurrentHashMap<>();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong draws = new AtomicLong();
    private final Map<String, SiteReference> references = new ConcurrentHashMap<>();
    private final AtomicReference<RecentCalls> recent = new AtomicReference<>(RecentCalls.NONE);
    private volatile @Nullable List<CatalogEntry> entries;
    private volatile List<CatalogEntry> remote = List.of();
    private volatile Set<Target> listed = Set.of();
    private volatile long updatedNanos;
    private volatile long sweptNanos;

    ServiceCalls(DoubleSupplier random, long nowNanos) {
        this.random = random;
        this.sweptNanos = nowNanos;
    }

    void update(List<CatalogEntry> latest, List<CatalogEntry> latestRemote, long nowNanos) {
        // Compare by identity: the catalog reuses a list until an instance changes.
        if (entries != latest || remote != latestRemote) {
            replaceEntries(latest, latestRemote, nowNanos);
        }
        updatedNanos = nowNanos;
    }

    private synchronized void replaceEntries(
            List<CatalogEntry> latest, List<CatalogEntry> latestRemote, long nowNanos) {
        Set<Target> targets = new HashSet<>();
        for (CatalogEntry entry : Stream.concat(latest.stream(), latestRemote.stream()).toList()) {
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
            calls.site = entry.site().orElse("");
            calls.usedNanos = nowNanos;
        }
        if (remote.isEmpty() && !latestRemote.isEmpty()) {
            draws.set((long) (random.getAsDouble() * Long.MAX_VALUE) << 1);
        }
        listed = targets;
        remote = latestRemote;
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
        references.values().removeIf(it -> nowNanos - it.computedNanos.get() > REMEMBERED_NANOS);
        instances
                .entrySet()
                .removeIf(
                        it ->
                                nowNanos - it.getValue().usedNanos > REMEMBERED_NANOS
                                        && !listed.contains(it.getKey()));
    }

    boolean hasRemote() {
        return !remote.isEmpty();
    }

    /** Returns a number from 0 to 1. Even a few numbers in a row are spread evenly. */
    double nextDraw() {
        return (draws.addAndGet(GOLDEN_STEP) >>> 11) * 0x1.0p-53;
    }

    long nextTurn() {
        return turns.incrementAndGet();
    }

    /** Returns what is usual now for the instances of this service in one site. */
    Reference reference(String site, long nowNanos) {
        SiteReference it = references.get(site);
        if (it == null) {
            it = references.computeIfAbsent(site, any -> new SiteReference(nowNanos));
        }
        long last = it.computedNanos.get();
        boolean isDue = nowNanos - last >= REFERENCE_NANOS || !it.reference.hasTime();
        if (isDue && it.computedNanos.compareAndSet(last, nowNanos)) {
            it.reference =
                    Reference.of(
                            instances.values().stream()
                                    .filter(calls -> calls.site.equals(site))
                                    .map(InstanceCalls::averages)
                                    .filter(averages -> !averages.isEmpty())
                                    .filter(
                                            averages ->
                                                    nowNanos - averages.lastNanos() < RECENT_NANOS)
                                    .toList());
        }
        return it.reference;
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

    private static final class SiteReference {
        final AtomicLong computedNanos;
        volatile Reference reference = Reference.NONE;

        SiteReference(long nowNanos) {
            computedNanos = new AtomicLong(nowNanos);
        }
    }
}
