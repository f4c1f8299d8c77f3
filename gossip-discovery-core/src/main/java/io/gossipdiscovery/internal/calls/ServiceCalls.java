package io.gossipdiscovery.internal.calls;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Ejection;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.RoundRobin;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.BalancerEvent.Kind;
import io.gossipdiscovery.internal.calls.CallStatistics.Outlier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an application to one service. It picks the instance for each {@link Call}, and learns from the outcome.
 *
 * <pre>{@code
 * T instance = calls.pick(offered, now);
 * Call<T> call = calls.start(instance, Call.Listener.NONE, now);
 * // Send the request to the instance.
 * call.end(outcome, now);
 * }</pre>
 *
 * <p>Each {@code nowNanos} is the current time on one monotonic clock, such as {@link System#nanoTime}. Thread-safe. No
 * code of the application runs under its lock, so the event loop may ask it.
 *
 * @param <T> the type in which the HTTP or RPC client describes an instance
 */
public final class ServiceCalls<T> {
    /** A service counts as called for this time after a call. */
    private static final long ACTIVE_NANOS = SECONDS.toNanos(30);

    /** An instance that does not serve its calls counts as failing for this time after the last one. */
    private static final long FAILING_NANOS = SECONDS.toNanos(10);

    /** Its lock also guards this object. */
    final Balancer balancer;

    final Outage outage = new Outage();

    /** The instances with a call or a ping that may still wait, so that a {@link PingSweep} need not read all. */
    final Set<CalledInstance> awaited = new LinkedHashSet<>();

    /** Runs after the start of each call, without the lock. */
    volatile Runnable onStart = () -> {};

    private final String service;
    private final Function<T, Target> targetOf;
    private final Function<T, Object> groupOf;
    private final Rules rules;
    private final RoundRobin turns;
    private final Map<Target, CalledInstance> records = new LinkedHashMap<>();
    private @Nullable Long calledNanos;
    private volatile Findings findings = Findings.NONE;

    /**
     * Whether an instance can be reported as an outlier. With the starter's rules, that begins with the first pick.
     * Until then, the application's own balancer may be choosing, and may send each instance different requests.
     */
    private volatile boolean comparesInstances;

    /** What the calls module has found out about the calls. These methods run on the event loop, and must not block. */
    public interface Findings {
        Findings NONE = new Findings() {};

        /** Returns whether the latest call went to the fallback, although gossip knows or once knew the service. */
        default boolean hasFallenBack() {
            return false;
        }

        /** Returns the problems that the outcomes of the calls show. */
        default List<Problem> problems(long nowNanos) {
            return List.of();
        }
    }

    /**
     * Creates an object that knows no instance yet.
     *
     * @param targetOf returns the address of an instance
     * @param groupOf returns equal values for instances whose calls are comparable, such as their API version
     * @param random returns numbers from 0 to below 1 on any thread, such as {@code Math::random}
     */
    public ServiceCalls(
            String service,
            Function<T, Target> targetOf,
            Function<T, Object> groupOf,
            Rules rules,
            DoubleSupplier random) {
        this.service = service;
        this.targetOf = targetOf;
        this.groupOf = groupOf;
        this.rules = rules;
        balancer = new Balancer(rules, random);
        turns = new RoundRobin(random);
        comparesInstances = rules.judgesStatuses();
    }

    /**
     * Returns the objects for the service with this name. There can be several, such as one for HTTP and one for gRPC.
     */
    public static Stream<ServiceCalls<?>> named(String service, List<ServiceCalls<?>> all) {
        return all.stream().filter(it -> it.service.equalsIgnoreCase(service));
    }

    /** Returns the name of the service, in any case. */
    public String service() {
        return service;
    }

    public Findings findings() {
        return findings;
    }

    public void setFindings(Findings findings) {
        this.findings = findings;
    }

    /**
     * Picks an instance. A pick counts as a call only once it is {@linkplain #start started}, because clients may discard it.
     *
     * @param offered at least one instance. One that is listed twice gets twice as many calls
     */
    public T pick(List<T> offered, long nowNanos) {
        return pick(offered, turns, List.of(), nowNanos);
    }

    /**
     * Picks an instance from one of several lists.
     *
     * @param order the order of the turns in this list
     * @param tried the instances to which earlier attempts of the same request went. They are avoided if possible
     */
    public T pick(List<T> offered, RoundRobin order, Collection<Target> tried, long nowNanos) {
        if (!comparesInstances) {
            comparesInstances = true;
        }
        return balancer.pick(
                offered,
                order,
                it -> recordOf(it, nowNanos).tracked,
                it -> !tried.isEmpty() && tried.contains(targetOf.apply(it)),
                nowNanos);
    }

    private CalledInstance recordOf(T instance, long nowNanos) {
        Target target = targetOf.apply(instance);
        synchronized (balancer) {
            CalledInstance known = records.get(target);
            if (known != null) {
                known.lastTurnNanos = nowNanos;
                return known;
            }
        }
        Object group = groupOf.apply(instance);
        synchronized (balancer) {
            return records.computeIfAbsent(
                    target, any -> new CalledInstance(target, group, balancer.track(group), nowNanos));
        }
    }

    /** Records the start of a call whose end may never be reported. The application may have chosen the instance itself. */
    public Call<T> start(T instance, Call.Listener listener, long nowNanos) {
        CalledInstance record = recordOf(instance, nowNanos);
        Call<T> call;
        synchronized (balancer) {
            call = new Call<>(this, balancer, instance, record, listener, nowNanos);
            record.started(nowNanos);
            awaited.add(record);
            calledNanos = nowNanos;
        }
        onStart.run();
        return call;
    }

    /** Records that a thread waits for a call, which therefore runs until its end is reported. */
    public void blocks(Call<T> call) {
        synchronized (balancer) {
            call.isBlocking = true;
        }
    }

    /** Records a call that has failed because the service had no instance. */
    public void foundNoInstance(long nowNanos) {
        synchronized (balancer) {
            calledNanos = nowNanos;
            outage.foundNoInstance(nowNanos);
        }
    }

    /** Records a call that says nothing about how its instance answers, such as a WebSocket. */
    public void markCalled(long nowNanos) {
        synchronized (balancer) {
            calledNanos = nowNanos;
        }
    }

    void ended(Call<T> call, Outcome reported, @Nullable ConnectionFailure failure, long nowNanos) {
        CalledInstance record = call.record;
        Call.End end;
        synchronized (balancer) {
            if (call.hasEnded) {
                return;
            }
            call.hasEnded = true;
            boolean wasEjected = record.tracked.ejection() != null;
            boolean wasConfirmed = wasEjected && record.confirmedEjection().isPresent();
            boolean wasOutlier = record.outlierNanos != null;
            Outcome outcome = balancer.end(call.timed, reported, failure, nowNanos);
            record.ended(call, outcome, failure, rules.judgesStatuses(), comparesInstances, nowNanos);
            outage.ended(call, reported, outcome, failure, nowNanos);
            boolean hasReturned = wasConfirmed && record.tracked.ejection() == null;
            BalancerEvent event = failure != null
                            && !wasConfirmed
                            && record.confirmedEjection().isPresent()
                    ? new BalancerEvent(Kind.EJECTED, record.target, failure.name())
                    : wasOutlier == (record.outlierNanos != null) ? null : outlierEvent(record);
            end = new Call.End(reported, outcome, failure, call.timed.isLate(), wasEjected, hasReturned, event);
        }
        call.listener.ended(end, nowNanos);
    }

    private BalancerEvent outlierEvent(CalledInstance it) {
        return outlier(it)
                .map(found -> new BalancerEvent(Kind.OUTLIER_FOUND, it.target, found.why()))
                .orElseGet(() -> new BalancerEvent(Kind.OUTLIER_CLEARED, it.target, it.recent.whyNoOutlier()));
    }

    private Optional<Outlier> outlier(CalledInstance it) {
        return it.outlierSince().map(since -> {
            List<RecentCalls> siblings = records.values().stream()
                    .filter(other -> other != it && other.group.equals(it.group))
                    .map(other -> other.recent)
                    .toList();
            boolean isSlow = it.recent.commonestFault() != InstanceFault.FAILING_OUTLIER;
            return new Outlier(isSlow, since, it.recent.compareWith(siblings, isSlow, it.tracked.lateNanos()));
        });
    }

    /** Forgets an instance that has gone, so that another process at its address is not blamed for its faults. */
    public void forget(Target target) {
        synchronized (balancer) {
            CalledInstance record = records.remove(target);
            if (record != null) {
                balancer.forget(record.tracked);
                awaited.remove(record);
            }
        }
    }

    /** Forgets the instances that have left the catalog or are idle, and returns those to report as unresponsive. */
    List<Unresponsive> review(Catalog catalog, long nowNanos) {
        Map<Target, CatalogEntry> entries = entriesOf(catalog);
        List<Unresponsive> found = new ArrayList<>();
        synchronized (balancer) {
            balancer.judgeLateCalls(nowNanos);
            for (CalledInstance it : List.copyOf(records.values())) {
                CatalogEntry entry = entries.get(it.target);
                if ((entry == null && it.listed != null) || it.isIdle(nowNanos)) {
                    forget(it.target);
                } else {
                    it.review(entry, nowNanos).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    Map<Target, CatalogEntry> entriesOf(Catalog catalog) {
        Map<Target, CatalogEntry> entries = new HashMap<>();
        catalog.all(service).forEach(it -> entries.putIfAbsent(Target.of(it.instance()), it));
        return entries;
    }

    Optional<DownService> outage(Catalog catalog, long nowNanos) {
        synchronized (balancer) {
            balancer.judgeLateCalls(nowNanos);
            return outage.of(service, catalog.all(service), nowNanos);
        }
    }

    boolean hasAnsweredSince(long nanos) {
        synchronized (balancer) {
            return outage.hasAnsweredSince(nanos);
        }
    }

    private boolean isTrueOf(Target target, Predicate<CalledInstance> condition) {
        synchronized (balancer) {
            CalledInstance record = records.get(target);
            return record != null && condition.test(record);
        }
    }

    /** Returns whether a connection to an instance has failed, and it has answered no later call. */
    public boolean isEjected(T instance) {
        return isTrueOf(targetOf.apply(instance), it -> it.tracked.ejection() != null);
    }

    /** Returns whether an ejected instance should get the next call as a trial, which then counts as made. */
    public boolean takeTrial(T instance, long nowNanos) {
        return isTrueOf(targetOf.apply(instance), it -> balancer.takeTrial(it.tracked, nowNanos));
    }

    /** Leaves out the instances that are ejected and not due for a trial call. Returns the same list if there is none. */
    public List<T> withoutEjected(List<T> instances, long nowNanos) {
        Set<Target> ejected = describe(it -> Optional.ofNullable(it.tracked.ejection())
                        .filter(any -> !balancer.isTrialDue(it.tracked, nowNanos)))
                .keySet();
        return ejected.isEmpty()
                ? instances
                : instances.stream()
                        .filter(it -> !ejected.contains(targetOf.apply(it)))
                        .toList();
    }

    /** Returns whether an instance has room for a call that fails over to it from another group of instances. */
    public boolean takeFailoverCall(T instance, long nowNanos) {
        return balancer.takeFailoverCall(recordOf(instance, nowNanos).tracked, nowNanos);
    }

    /** Returns whether the service has been called in the last 30 seconds. */
    public boolean isActive(long nowNanos) {
        synchronized (balancer) {
            return calledNanos != null && nowNanos - calledNanos < ACTIVE_NANOS;
        }
    }

    /** Returns whether a call to this address has succeeded since the given time, which shows that the instance runs. */
    public boolean hasSucceededSince(Target target, long nanos) {
        return isTrueOf(target, it -> it.served.hasSucceededSince(nanos));
    }

    /** Returns whether an instance has just served a call, and keeps no later one waiting. */
    public boolean isServing(Target target, long nowNanos) {
        return isTrueOf(target, it -> it.served.isServing(nowNanos));
    }

    /** Returns whether this caller has found that an instance, or a proxy in its place, does not serve its calls. */
    public boolean isUnserved(Target target, long nowNanos) {
        return isTrueOf(target, it -> it.served.isUnserved(nowNanos));
    }

    /** Returns whether an instance does not serve its calls, and has been called in the last ten seconds. */
    public boolean isFailing(Target target, long nowNanos) {
        return isTrueOf(target, it -> it.served.isUnserved(nowNanos) && nowNanos - it.lastCallNanos < FAILING_NANOS);
    }

    /** Returns the instances that are ejected or outliers, and why. */
    public Map<Target, InstanceFault> faults() {
        return describe(CalledInstance::fault);
    }

    /** Returns the instances to which several connections in a row have failed. */
    public Map<Target, Ejection> ejections() {
        return describe(CalledInstance::confirmedEjection);
    }

    /** Returns the statistics of each instance that was called in the last five minutes. */
    public Map<Target, CallStatistics> statistics(long nowNanos) {
        synchronized (balancer) {
            balancer.judgeLateCalls(nowNanos);
            double calls = records.values().stream()
                    .mapToDouble(it -> it.startedCalls.at(nowNanos))
                    .sum();
            return describe(it -> !it.wasCalled || it.isIdle(nowNanos)
                    ? Optional.empty()
                    : Optional.of(new CallStatistics(
                            calls > 0 ? Math.min(1, it.startedCalls.at(nowNanos) / calls) : 0,
                            it.tracked.running(),
                            Duration.ofNanos((long) it.tracked.averageNanos()),
                            it.recent.calls(),
                            it.recent.failures(),
                            outlier(it))));
        }
    }

    private <V> Map<Target, V> describe(Function<CalledInstance, Optional<V>> valueOf) {
        Map<Target, V> all = new HashMap<>();
        synchronized (balancer) {
            records.forEach((target, it) -> valueOf.apply(it).ifPresent(value -> all.put(target, value)));
        }
        return all;
    }
}
