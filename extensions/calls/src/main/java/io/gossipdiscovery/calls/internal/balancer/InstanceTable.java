package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link TrackedInstance} for each instance of a service, and groups the instances that are
 * not ejected into priority levels. Not thread-safe.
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

    final EjectionTracker ejections;

    /** A copy of the candidates' records, for readers without the lock. */
    volatile Map<Target, TrackedInstance> listed = Map.of();

    private final Function<T, Target> targetOf;
    private final DoubleSupplier random;

    /**
     * The tracked instances by address. Addresses that the routing rules have returned but that are not candidates are
     * included until the next update. An entry is replaced if its instance restarts or moves to another
     * {@link SiblingBaseline}.
     */
    private final Map<Target, TrackedInstance> records = new LinkedHashMap<>();

    private final Map<List<?>, SiblingBaseline> groups = new HashMap<>();

    // This list and the following map contain exactly the candidates of the latest update. Candidates with the same
    // address share one TrackedInstance.
    private final List<Member<T>> members = new ArrayList<>();
    private final Map<T, Member<T>> membersByInstance = new IdentityHashMap<>();

    /** A cache, which must be cleared whenever the candidates or the ejections change. */
    private final Map<CandidateSubset, Offered<T>> offers = new EnumMap<>(CandidateSubset.class);

    /**
     * Caches the priority levels of the lists that the application's routing rules have most recently returned.
     * Weighted load balancing repeats instances, so such a list can have thousands of entries.
     */
    private final List<Offered<T>> filtered = new CopyOnWriteArrayList<>();

    private @Nullable Long standbyCallNanos;

    /** A list of instances together with its precomputed priority levels. */
    private record Offered<T>(List<T> instances, List<PriorityLevel<T>> levels) {}

    InstanceTable(Function<T, Target> targetOf, DoubleSupplier random, Duration ejectionTime) {
        this.targetOf = targetOf;
        this.random = random;
        ejections = new EjectionTracker(TimeUnit.NANOSECONDS.convert(ejectionTime), this::clearCaches);
    }

    private void clearCaches() {
        offers.clear();
        filtered.clear();
    }

    Collection<TrackedInstance> records() {
        return records.values();
    }

    void update(List<Candidate<T>> latest, long nowNanos) {
        Map<Target, TrackedInstance> before = new HashMap<>(records);
        records.clear();
        members.clear();
        membersByInstance.clear();
        clearCaches();
        for (Candidate<T> candidate : latest) {
            Target target = targetOf.apply(candidate.instance());
            TrackedInstance record = records.computeIfAbsent(target, it -> carryOver(before, it, candidate, nowNanos));
            Member<T> member = new Member<>(candidate, record);
            members.add(member);
            membersByInstance.put(candidate.instance(), member);
        }
        listed = new HashMap<>(records);
        for (TrackedInstance gone : before.values()) {
            gone.isGone = true;
            gone.detector.addToGroup(-1);
            ejections.end(gone, nowNanos);
        }
        groups.values()
                .retainAll(Set.copyOf(records().stream().map(it -> it.group).toList()));
    }

    /**
     * Removes the candidate's record from {@code before} and returns it, so that its call statistics survive the
     * update. Returns a new record instead if the address is new, or if its process or API version has changed.
     * During a failover, a new or promoted instance begins a slow start.
     */
    private TrackedInstance carryOver(
            Map<Target, TrackedInstance> before, Target target, Candidate<T> latest, long nowNanos) {
        TrackedInstance record = before.get(target);
        if (record == null || !record.candidate.process().equals(latest.process()) || record.group != groupOf(latest)) {
            record = new TrackedInstance(target, latest, groupOf(latest), random);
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

    private SiblingBaseline groupOf(Candidate<?> candidate) {
        // The fallback address may route calls to any instance, so it is not compared with the instances.
        boolean isFallback = candidate.rank() == PriorityOrder.FALLBACK_RANK;
        return groups.computeIfAbsent(List.of(candidate.apiVersion(), isFallback), key -> new SiblingBaseline());
    }

    /**
     * Finds an instance by identity, or else by its address, because the application's routing
     * rules may have wrapped it. An unknown instance is added as healthy.
     */
    Member<T> memberOf(T instance, long nowNanos) {
        Member<T> member = membersByInstance.get(instance);
        if (member != null) {
            return member;
        }
        Target target = targetOf.apply(instance);
        TrackedInstance record = records.get(target);
        if (record == null) {
            if (records.size() >= members.size() + MAX_UNLISTED) {
                update(members.stream().map(Member::candidate).toList(), nowNanos);
            }
            Candidate<T> unlisted = Candidate.of(instance, Priority.HEALTHY);
            record = new TrackedInstance(target, unlisted, groupOf(unlisted), random);
            records.put(target, record);
        }
        return new Member<>(record.candidate.withInstance(instance), record);
    }

    void start(Call<T> call) {
        call.record.limiter.start(call);
        call.record.startedCalls.increment(call.startNanos);
        Candidate<?> called = call.record.candidate;
        if (called.priority() == Priority.STANDBY) {
            standbyCallNanos = call.startNanos;
        }
    }

    boolean isFailingOver(long nowNanos) {
        return standbyCallNanos != null && nowNanos - standbyCallNanos < FAILOVER_PAUSE_NANOS;
    }

    List<T> offer(CandidateSubset offer, long nowNanos) {
        ejections.expire(nowNanos);
        return offers.computeIfAbsent(offer, this::newOffer).instances;
    }

    private Offered<T> newOffer(CandidateSubset offer) {
        List<Member<T>> offered = offer == CandidateSubset.ALL
                ? members
                : PriorityOrder.preferred(withoutEjected(members), Member::candidate);
        List<T> instances =
                offered.stream().map(it -> it.candidate().instance()).toList();
        return new Offered<>(instances, PriorityLevel.of(withoutEjected(offered)));
    }

    List<PriorityLevel<T>> levels(long nowNanos) {
        return levelsOf(offer(CandidateSubset.ALL, nowNanos), nowNanos);
    }

    /** Groups these instances by priority. Ejected ones are left out, unless there is no other. */
    List<PriorityLevel<T>> levelsOf(List<T> left, long nowNanos) {
        for (Offered<T> offered : offers.values()) {
            if (offered.instances == left) {
                return offered.levels;
            }
        }
        for (Offered<T> known : filtered) {
            if (known.instances == left) {
                return known.levels;
            }
        }
        List<Member<T>> all = left.stream().map(it -> memberOf(it, nowNanos)).toList();
        if (filtered.size() == MAX_FILTERED) {
            filtered.remove(0);
        }
        List<PriorityLevel<T>> levels = PriorityLevel.of(withoutEjected(all));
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

    private List<Member<T>> withoutEjected(List<Member<T>> all) {
        List<Member<T>> rest =
                all.stream().filter(it -> it.record().ejection == null).toList();
        return rest.isEmpty() ? all : rest;
    }
}
