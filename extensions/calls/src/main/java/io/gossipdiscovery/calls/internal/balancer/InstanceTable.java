package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link RankedInstance} for each instance of a service, and groups them into priority levels. Not thread-safe.
 */
final class InstanceTable<T> {
    /** A failover has ended once no call has gone to a standby for this long. */
    private static final long FAILOVER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The maximum number of records for instances that the application calls although they are no
     * candidates. At the limit, all such records are discarded.
     */
    private static final int MAX_UNLISTED = 4096;

    /** The number of filtered lists whose levels are kept. Beyond it, the oldest is dropped. */
    private static final int MAX_FILTERED = 8;

    private final ServiceCalls<T> engine;

    private final Function<T, Target> targetOf;
    private final DoubleSupplier random;

    /**
     * The tracked instances by address. Addresses that the routing rules have returned but that are not candidates are
     * included until the next update. An entry is replaced if its instance restarts or moves to another API version.
     */
    private final Map<Target, RankedInstance> records = new LinkedHashMap<>();

    // This list and the following map contain exactly the candidates of the latest update. Candidates with the same
    // address share one RankedInstance.
    private final List<Member<T>> members = new ArrayList<>();
    private final Map<T, Member<T>> membersByInstance = new IdentityHashMap<>();

    private Offered<T> all = new Offered<>(List.of(), List.of());

    /**
     * Caches the priority levels of the lists that the application's routing rules have most recently returned.
     * Weighted load balancing repeats instances, so such a list can have thousands of entries.
     */
    private final List<Offered<T>> filtered = new CopyOnWriteArrayList<>();

    private @Nullable Long standbyCallNanos;

    /** A list of instances together with its precomputed priority levels. */
    private record Offered<T>(List<T> instances, List<PriorityLevel<T>> levels) {}

    InstanceTable(ServiceCalls<T> engine, Function<T, Target> targetOf, DoubleSupplier random) {
        this.engine = engine;
        this.targetOf = targetOf;
        this.random = random;
    }

    void update(List<Candidate<T>> latest, long nowNanos) {
        Map<Target, RankedInstance> before = new HashMap<>(records);
        records.clear();
        members.clear();
        membersByInstance.clear();
        filtered.clear();
        for (Candidate<T> candidate : latest) {
            Target target = targetOf.apply(candidate.instance());
            RankedInstance record = records.computeIfAbsent(target, it -> carryOver(before, it, candidate, nowNanos));
            Member<T> member = new Member<>(candidate, record);
            members.add(member);
            membersByInstance.put(candidate.instance(), member);
        }
        before.keySet().forEach(engine::forget);
        all = new Offered<>(latest.stream().map(Candidate::instance).toList(), PriorityLevel.of(List.copyOf(members)));
    }

    /**
     * Removes the candidate's record from {@code before} and returns it, so that its call statistics survive the
     * update. Returns a new record instead if the address is new, or if its process or API version has changed.
     * During a failover, a new or promoted instance begins a slow start.
     */
    private RankedInstance carryOver(
            Map<Target, RankedInstance> before, Target target, Candidate<T> latest, long nowNanos) {
        RankedInstance record = before.get(target);
        if (record == null || !record.continuesAs(latest)) {
            record = new RankedInstance(target, latest, random);
        }
        boolean isNew = !before.remove(target, record);
        boolean isPromoted = latest.priority().compareTo(record.candidate.priority()) < 0;
        if ((isNew || isPromoted) && isFailingOver(nowNanos)) {
            // Begin a slow start. Otherwise, all calls that are currently failing over could move to this instance at
            // once.
            record.health.restart(nowNanos);
        }
        record.candidate = latest;
        return record;
    }

    /**
     * Finds an instance by identity, or else by its address, because the application's routing
     * rules may have wrapped it. An unknown instance is added as healthy.
     */
    Member<T> memberOf(T instance) {
        Member<T> member = membersByInstance.get(instance);
        if (member != null) {
            return member;
        }
        Target target = targetOf.apply(instance);
        RankedInstance record = records.get(target);
        if (record == null) {

            Candidate<T> unlisted = Candidate.of(instance, Priority.HEALTHY);
            record = new RankedInstance(target, unlisted, random);
            records.put(target, record);
        }
        return new Member<>(record.candidate.withInstance(instance), record);
    }

    /** Notes the start of a call, and returns the record of its instance. */
    RankedInstance start(T instance, long nowNanos) {
        if (records.size() > members.size() + MAX_UNLISTED) {
            update(members.stream().map(Member::candidate).toList(), nowNanos);
        }
        RankedInstance record = memberOf(instance).record();
        if (record.candidate.priority() == Priority.STANDBY) {
            standbyCallNanos = nowNanos;
        }
        return record;
    }

    private boolean isFailingOver(long nowNanos) {
        return standbyCallNanos != null && nowNanos - standbyCallNanos < FAILOVER_PAUSE_NANOS;
    }

    /** Returns all candidates. The list is the same object until the next update. */
    List<T> all() {
        return all.instances;
    }

    /**
     * Returns the instances of the first level that are not ejected, or due for a trial call. If there is none, the next
     * level takes its place.
     */
    List<T> preferred(long nowNanos) {
        for (PriorityLevel<T> level : all.levels) {
            List<T> left = engine.withoutEjected(level.instances, nowNanos);
            if (!left.isEmpty()) {
                return left;
            }
        }
        return all.levels.isEmpty() ? List.of() : all.levels.get(0).instances;
    }

    /** Groups these instances by priority.  */
    List<PriorityLevel<T>> levelsOf(List<T> left) {
        if (left == all.instances) {
            return all.levels;
        }
        for (Offered<T> known : filtered) {
            if (known.instances == left) {
                return known.levels;
            }
        }

        if (filtered.size() == MAX_FILTERED) {
            filtered.remove(0);
        }
        List<PriorityLevel<T>> levels =
                PriorityLevel.of(left.stream().map(this::memberOf).toList());
        filtered.add(new Offered<>(List.copyOf(left), levels));
        return levels;
    }

    /**
     * Returns a cached list that contains the same objects as the given one, or the given list if none is cached. Any
     * thread may call this.
     */
    List<T> intern(List<T> left) {
        for (Offered<T> known : filtered) {
            if (hasSameObjects(known.instances, left)) {
                return known.instances;
            }
        }
        return left;
    }

    /**
     * Returns whether two lists contain identical objects in the same order. It iterates backwards, so that Spring's
     * lazy weighted list computes all its entries in one step.
     */
    private static boolean hasSameObjects(List<?> a, List<?> b) {
        boolean isSame = a.size() == b.size();
        for (int i = a.size() - 1; isSame && i >= 0; i--) {
            isSame = a.get(i) == b.get(i);
        }
        return isSame;
    }
}
