package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.BalancerEvent.Kind;
import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.internal.report.calls.InstanceFault;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import io.gossipdiscovery.routing.Candidate;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The client-side load balancer of one service. It picks the instance for each {@link Call}, and
 * learns from the outcome.
 *
 * <pre>{@code
 * balancer.update(candidates, now);
 * T instance = balancer.pick(tried, now).orElseThrow();
 * Call<T> call = balancer.start(instance, now);
 * // Send the request to the instance.
 * call.end(outcome, now);
 * }</pre>
 *
 * <p>A pick has three steps. The {@link InstanceTable} leaves out the ejected instances, the {@link
 * PriorityChooser} chooses a priority level, and the {@link InstanceChooser} chooses within it. The
 * cost does not depend on the number of instances while the first priority is healthy.
 *
 * <p>This class does no I/O, and has no clock or thread: each {@code nowNanos} is the current time
 * on one monotonic clock, such as {@link System#nanoTime}. Thread-safe.
 *
 * @param <T> the type in which the HTTP or RPC client describes an instance
 */
public final class Balancer<T> {
    /** The default for the maximum time that an instance stays ejected. */
    public static final Duration DEFAULT_EJECTION_TIME = Duration.ofMinutes(5);

    private final boolean isAdaptive;
    private final InstanceTable<T> instances;
    private final PriorityChooser priorities;
    private final Reporter reporter;
    private final CallWindow window = new CallWindow();

    /**
     * Creates a balancer that knows no instance yet.
     *
     * @param targetOf returns the address of an instance. It must be quick, and must not block
     * @param random returns numbers from 0 to below 1, such as {@code Math::random}
     * @param ejectionTime the maximum time for which an instance is ejected (taken out of load
     *     balancing) after a failed connection. Zero disables ejection
     * @param isAdaptive whether a call may be redirected from a slow or failing instance to a
     *     better one of the same priority; false for strict round robin
     * @throws IllegalArgumentException if the time is negative
     */
    public Balancer(Function<T, Target> targetOf, DoubleSupplier random, Duration ejectionTime, boolean isAdaptive) {
        if (ejectionTime.isNegative()) {
            throw new IllegalArgumentException("ejection-time is negative: " + ejectionTime);
        }
        this.isAdaptive = isAdaptive;
        instances = new InstanceTable<>(targetOf, random, ejectionTime);
        priorities = new PriorityChooser(new InstanceChooser(random, isAdaptive), random);
        reporter = new Reporter(instances);
    }

    /** Replaces the instances of the service. Those that stay keep their statistics. */
    public synchronized void update(List<Candidate<T>> latest, long nowNanos) {
        instances.update(latest, nowNanos);
    }

    /**
     * Returns instances for the application to filter with its own routing rules, for example by
     * weights. The list is the same object until its contents change.
     */
    public synchronized List<T> offer(CandidateSubset subset, long nowNanos) {
        return instances.offer(subset, nowNanos);
    }

    /**
     * Picks one of all instances. A pick counts as a call only once it is {@linkplain #start
     * started}, because clients may discard it.
     *
     * @param tried the instances to which earlier attempts of the same request went. They are
     *     avoided if possible, but a retry never starts a failover
     * @return empty if there is no instance
     */
    public synchronized Optional<T> pick(Collection<Target> tried, long nowNanos) {
        return pick(offer(CandidateSubset.ALL, nowNanos), tried, nowNanos);
    }

    /**
     * Returns a cached list with the same elements as the given one, or the given list if none is cached. Picking from
     * a cached list is faster, because its priority levels are already computed. This method does not wait for a
     * concurrent pick.
     */
    public List<T> intern(List<T> allowed) {
        return instances.intern(allowed);
    }

    /**
     * Picks an instance from a list that the application's routing rules have filtered. An instance that is listed
     * twice gets twice as many calls, and one that was not passed to {@link #update} counts as healthy.
     */
    public synchronized Optional<T> pick(List<T> allowed, Collection<Target> tried, long nowNanos) {
        if (allowed.isEmpty()) {
            return Optional.empty();
        }
        instances.ejections.expire(nowNanos);
        Member<T> chosen = priorities.choose(instances.levelsOf(allowed, nowNanos), tried, nowNanos);
        return Optional.of(chosen.candidate().instance());
    }

    /**
     * Picks an instance, and picks again if the caller knows that this one does not answer. Strict round robin never does.
     *
     * @param passOver returns the instances to avoid, or none if the given pick stands. It runs without the lock
     */
    public Optional<T> pick(
            List<T> allowed, Collection<Target> tried, Function<T, Set<Target>> passOver, long nowNanos) {
        Optional<T> first = pick(allowed, tried, nowNanos);
        Set<Target> avoided = first.filter(any -> isAdaptive).map(passOver).orElse(Set.of());
        return avoided.isEmpty()
                ? first
                : pick(allowed, Stream.concat(tried.stream(), avoided.stream()).toList(), nowNanos);
    }

    /** Records the start of a call. The application may have chosen the instance itself. */
    public synchronized Call<T> start(T instance, long nowNanos) {
        TrackedInstance record = instances.memberOf(instance, nowNanos).record();
        Call<T> call = new Call<>(this, instance, record, window.startTiming(nowNanos), nowNanos);
        instances.start(call);
        return call;
    }

    synchronized void ended(Call<T> call, Outcome reported, @Nullable ConnectionFailure failure, long nowNanos) {
        if (call.hasEnded) {
            return;
        }
        call.hasEnded = true;
        TrackedInstance record = call.record;
        // A call that is cancelled long before a response is due has not timed out. For example,
        // Mono.zip cancels its other calls as soon as one fails.
        boolean isEarly = failure == null && record.group.isEarly(nowNanos - call.startNanos);
        Outcome outcome = reported;
        if (reported == Outcome.CANCELLED || reported == Outcome.TIMEOUT) {
            outcome = isEarly ? Outcome.ABANDONED : Outcome.TIMEOUT;
        }
        // A timeout well below the typical latency does not count against the instance, but is still a failed call in
        // the statistics of the service.
        count(call, reported == Outcome.TIMEOUT ? reported : outcome, failure, nowNanos);
        if (!record.isGone) {
            boolean wasOutlier = record.detector.isOutlier();
            record.end(call, outcome, nowNanos);
            if (failure != null) {
                instances.ejections.callFailed(call, failure, nowNanos);
            } else if (!outcome.isUnanswered()) {
                instances.ejections.callAnswered(call, nowNanos);
            }
            priorities.trials.callEnded(record, outcome);
            reporter.callEnded(record, wasOutlier);
        }
    }

    private void count(Call<T> call, Outcome outcome, @Nullable ConnectionFailure failure, long nowNanos) {
        long duration = nowNanos - call.startNanos;
        // An abandoned call is left out of the statistics, unless it was already hanging, in which case it counts as a
        // timeout.
        boolean isCancelled = outcome == Outcome.ABANDONED && !call.record.group.isHanging(duration);
        window.stopTiming(call.startSecond, isCancelled ? 0 : duration);
        if (outcome == Outcome.SUCCESS || outcome.isUnserved()) {
            window.add(outcome, nowNanos);
        } else if (failure != null && failure != ConnectionFailure.BROKEN) {
            window.addError(Symptom.NO_CONNECTION, nowNanos);
        } else if (!isCancelled) {
            window.addError(outcome.isUnanswered() ? Symptom.TIMEOUT : Symptom.ERROR, nowNanos);
        }
    }

    /**
     * Records a call that failed because there was no instance. An empty pick does not count by
     * itself, because an application may pick without making a call.
     */
    public void foundNoInstance(long nowNanos) {
        window.addError(Symptom.NO_INSTANCE, nowNanos);
    }

    /**
     * Returns the connections that should be checked. The node decides when, and reports each
     * result to {@link #checked}. The list is the same object until it changes. This method does
     * not wait for a concurrent pick.
     */
    public List<CheckRequest> wantedChecks() {
        return instances.ejections.wantedChecks();
    }

    /** Asks for a check of an instance, for clients that cannot report a failed connection. */
    public synchronized void requestCheck(T instance, long nowNanos) {
        window.markInUse(nowNanos);
        TrackedInstance record = instances.memberOf(instance, nowNanos).record();
        instances.ejections.want(record, ConnectionFailure.BROKEN);
    }

    /**
     * Records the result of a connection check.
     *
     * @param failure empty if the connection has succeeded
     */
    public synchronized void checked(
            CheckRequest check, Optional<ConnectionFailure> failure, long startNanos, long nowNanos) {
        if (instances.ejections.checked(check, failure.orElse(null), startNanos, nowNanos)) {
            reporter.add(Kind.EJECTED, check.record(), failure.orElseThrow().name());
            instances.ejections.requestSiblingChecks(check, instances.records());
        }
    }

    /** Returns what this balancer knows about each instance, and where its calls go. */
    public synchronized Snapshot snapshot(long nowNanos) {
        return reporter.snapshot(window, nowNanos);
    }

    /**
     * Returns the call statistics of the whole service. They have a separate lock, so that the node's event loop can
     * read them without waiting for a pick.
     */
    public CallWindow window() {
        return window;
    }

    /**
     * Returns whether a call to an instance has succeeded since the given time. This method does
     * not wait for a concurrent pick.
     */
    public boolean hasSucceededSince(Target target, long nanos) {
        TrackedInstance record = instances.listed.get(target);
        Long succeededNanos = record == null ? null : record.succeededNanos;
        return succeededNanos != null && succeededNanos - nanos >= 0;
    }

    /**
     * Returns the instances that are avoided, and why. This method does not wait for a concurrent
     * pick.
     */
    public Map<Target, InstanceFault> faults() {
        Map<Target, InstanceFault> faults = new HashMap<>();
        instances.listed.forEach((target, it) -> it.fault().ifPresent(fault -> faults.put(target, fault)));
        return faults;
    }

    /** Removes the events that are worth logging, and passes them on, oldest first. */
    public void takeEvents(Consumer<BalancerEvent> consumer) {
        for (var it = reporter.events.poll(); it != null; it = reporter.events.poll()) {
            consumer.accept(it);
        }
    }
}
