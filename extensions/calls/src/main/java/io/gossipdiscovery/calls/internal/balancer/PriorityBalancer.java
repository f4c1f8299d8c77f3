package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import io.gossipdiscovery.routing.Candidate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * Adds priorities and statistics to the core's {@link ServiceCalls} of one service.
 *
 * <p>The {@link PriorityChooser} chooses one of the {@link InstanceTable}'s priority levels, and the core's balancer
 * chooses within it. The cost does not depend on the number of instances while the first priority is healthy.
 *
 * <p>This class does no I/O, and has no clock or thread: each {@code nowNanos} is the current time
 * on one monotonic clock, such as {@link System#nanoTime}. Thread-safe.
 *
 * @param <T> the type in which the HTTP or RPC client describes an instance
 */
public final class PriorityBalancer<T> {
    /** Until a call has succeeded, the statistics count an abandoned call as a timeout if it has waited this long. */
    private static final long FIRST_HANGING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ServiceCalls<T> engine;
    private final InstanceTable<T> instances;
    private final PriorityChooser<T> priorities;
    private final CallWindow window = new CallWindow();
    private boolean hasSucceeded;

    /** The number of consecutive failed calls for each group of comparable instances. */
    private final Map<Object, Long> faultsInARow = new HashMap<>();

    /**
     * Creates a balancer that knows no instance yet.
     *
     * @param targetOf returns the address of an instance. It must be quick, and must not block
     * @param random returns numbers from 0 to below 1, such as {@code Math::random}
     */
    public PriorityBalancer(String service, Function<T, Target> targetOf, DoubleSupplier random, Rules rules) {
        engine = new ServiceCalls<>(service, targetOf, this::groupOf, rules, random);
        instances = new InstanceTable<>(engine, targetOf, random);
        priorities = new PriorityChooser<>(engine, random);
    }

    private synchronized Object groupOf(T instance) {
        return instances.memberOf(instance).record().group;
    }

    /** Returns the core's object for the service, which knows how each instance answers. */
    public ServiceCalls<T> engine() {
        return engine;
    }

    /** Replaces the instances of the service. Those that stay keep their statistics. */
    public synchronized void update(List<Candidate<T>> latest, long nowNanos) {
        instances.update(latest, nowNanos);
    }

    /** Returns instances for the application to filter with its own routing rules, for example by weights. */
    public synchronized List<T> offer(CandidateSubset subset, long nowNanos) {
        return subset == CandidateSubset.ALL ? instances.all() : instances.preferred(nowNanos);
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
        return pick(instances.all(), tried, nowNanos);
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
        return allowed.isEmpty()
                ? Optional.empty()
                : Optional.of(priorities.choose(instances.levelsOf(allowed), tried, nowNanos));
    }

    /** Records the start of a call. The application may have chosen the instance itself. */
    public Call<T> start(T instance, long nowNanos) {
        return engine.start(instance, count(instance, nowNanos), nowNanos);
    }

    /** Counts a call that is about to start, and returns the listener that counts its end. */
    public synchronized Call.Listener count(T instance, long startNanos) {
        RankedInstance record = instances.start(instance, startNanos);
        CallWindow.Period startSecond = window.startTiming(startNanos);
        return (end, nowNanos) -> {
            count(end, startSecond, nowNanos - startNanos, nowNanos);
            rate(record, end, nowNanos);
        };
    }

    private synchronized void rate(RankedInstance record, Call.End end, long nowNanos) {
        if (end.outcome().isFault()) {
            faultsInARow.merge(record.group, 1L, Long::sum);
        } else if (end.outcome() != Outcome.ABANDONED) {
            faultsInARow.remove(record.group);
        }
        record.health.add(end, faultsInARow.getOrDefault(record.group, 0L), nowNanos);
        priorities.trials.callEnded(record, end.outcome());
    }

    private synchronized void count(Call.End end, CallWindow.Period startSecond, long durationNanos, long nowNanos) {
        // A timeout well below the typical latency does not count against the instance, but is still a failed call in
        // the statistics of the service.
        Outcome outcome = end.reported() == Outcome.TIMEOUT ? Outcome.TIMEOUT : end.outcome();
        // An abandoned call is left out of the statistics, unless it was already late, in which case it counts as a
        // timeout.
        boolean isCancelled =
                outcome == Outcome.ABANDONED && !end.wasLate() && (hasSucceeded || durationNanos < FIRST_HANGING_NANOS);
        hasSucceeded |= outcome == Outcome.SUCCESS;
        window.stopTiming(startSecond, isCancelled ? 0 : durationNanos);
        if (outcome == Outcome.SUCCESS || outcome.isDeclined()) {
            window.add(outcome, nowNanos);
        } else if (end.failure() != null && end.failure() != ConnectionFailure.BROKEN) {
            window.addError(Symptom.NO_CONNECTION, nowNanos);
        } else if (!isCancelled) {
            window.addError(outcome.isUnanswered() ? Symptom.TIMEOUT : Symptom.ERROR, nowNanos);
        }
    }

    /**
     * Counts a call that failed because there was no instance. An empty pick does not count by
     * itself, because an application may pick without making a call.
     */
    public void countNoInstance(long nowNanos) {
        window.addError(Symptom.NO_INSTANCE, nowNanos);
    }

    /** Returns what this balancer knows about each instance, and where its calls go. */
    public synchronized Snapshot snapshot(long nowNanos) {
        return new Snapshot(
                priorities.called(instances.levelsOf(instances.all()), nowNanos),
                engine.ejections(),
                engine.statistics(nowNanos));
    }

    /**
     * Returns the call statistics of the whole service. They have a separate lock, so that the node's event loop can
     * read them without waiting for a pick.
     */
    public CallWindow window() {
        return window;
    }
}
