package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.catalog.Caller.WantedCheck;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ServiceName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node connects to a port in order to check it, both for the catalog's
 * unconfirmed instances and for those that a load balancer has ejected.
 *
 * <p>A check must not harm what it checks. MariaDB, for example, blocks a host after 100
 * connections without a login. So a port is checked every second only while a {@link Caller} on this
 * node calls its service. Otherwise it is checked at once, and then after pauses that keep
 * doubling. A mere suspect is not checked at all unless its service was called or looked up lately,
 * because an overload causes many suspicions.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
public final class PortCheckScheduler {
    /** The connect timeout. It allows for one lost SYN, which Linux retransmits after a second. */
    public static final Duration TIMEOUT = Duration.ofMillis(1500);

    /**
     * The maximum number of concurrent checks. Further ones wait. Half of them are reserved for
     * instances that were just ejected, because calls depend on the result.
     */
    private static final int MAX_RUNNING = 64;

    /** The time between two checks of a service that is called, and after a first failure. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The first pause after an accepted connection, if the service is not called. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The longest pause after a failure, so that an instance is checked again before it expires.
     */
    private static final long MAX_FAILED_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** A result is stale if the next check follows later than this. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How long a schedule is remembered after its next check would have been due. */
    private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);

    /** In a cluster with more nodes than this, the interval grows with their number. */
    private static final int CHECKS_PER_SECOND = 50;

    private final RecentLookups lookups;

    /** All schedules, including those that are only remembered. */
    private final Map<Key, Schedule> schedules = new HashMap<>();

    /** The schedules of the ports that the catalog wants to have checked. */
    private final Map<Target, Schedule> requested = new HashMap<>();

    /** The schedules that the load balancers have asked for. */
    private final List<Schedule> ofBalancers = new ArrayList<>();

    /**
     * The schedules whose next check waits for its time or for a free place, the urgent ones first.
     * Only {@link #plan} changes the fields by which it is sorted.
     */
    private final NavigableSet<Schedule> queue = new TreeSet<>(Comparator.comparing((Schedule it) -> !it.isUrgent)
            .thenComparing((one, other) -> Long.signum(one.dueNanos - other.dueNanos))
            .thenComparingLong(it -> it.number));

    /** The plain names of the services that the load balancers are calling, in lower case. */
    private Set<String> called = Set.of();

    private long intervalNanos = INTERVAL_NANOS;
    private long nowNanos;
    private long nextNumber;

    /** The checks that have started and not ended. */
    private final Map<Check, Schedule> running = new IdentityHashMap<>();

    /** One attempt to connect. Report its end exactly once. */
    public sealed interface Check {
        Target target();
    }

    /**
     * The check of an instance that nobody confirms.
     *
     * @param node the node that ran the instance itself, or empty if the instance was external
     */
    public record InstanceCheck(Instance instance, Optional<NodeId> node, long startNanos) implements Check {
        @Override
        public Target target() {
            return Target.of(instance);
        }
    }

    /** The check that a load balancer has asked for. */
    public record BalancerCheck(WantedCheck request, long startNanos) implements Check {
        @Override
        public Target target() {
            return request.target();
        }
    }

    /**
     * A port to check.
     *
     * @param owner the load balancer that asks, or the node that ran the instance, so that a new
     *     process at the address has a new schedule
     */
    private record Key(Target target, Object owner) {}

    private static final class Schedule {
        final long number;
        final Key key;

        // A schedule is wanted either for instances of the catalog or for a request of a balancer.
        // If it has neither, it is only remembered.
        List<Registration> instances = List.of();

        @Nullable
        WantedCheck request;

        boolean isRunning;
        boolean isCalled;
        boolean isQueued;
        boolean isUrgent;
        long dueNanos;
        long startNanos;

        /** The time from the start of the last check to the next, if the service is not called. */
        long pauseNanos;

        // These two double independently. A failed check costs the instance nothing, so it is
        // repeated soon, but it does not start the pauses between accepted connections again.
        long acceptedPauseNanos = FIRST_PAUSE_NANOS;
        long failedPauseNanos = INTERVAL_NANOS;

        Schedule(long number, Key key, long nowNanos) {
            this.number = number;
            this.key = key;
            this.startNanos = nowNanos;
        }
    }

    PortCheckScheduler(RecentLookups lookups) {
        this.lookups = lookups;
    }

    /** Sets the time for the calls that follow. */
    void setTime(long nowNanos) {
        this.nowNanos = nowNanos;
    }

    /** Asks for checks of the port that these instances share, until they are cancelled. */
    void request(List<Registration> instances) {
        Registration first = instances.get(0);
        Schedule it = requested.get(first.target);
        Optional<NodeId> node = first.external == null ? Optional.of(first.node) : Optional.empty();
        if (it == null || !it.key.owner.equals(node)) {
            cancel(first.target);
            it = scheduleOf(new Key(first.target, node));
            requested.put(first.target, it);
        }
        it.instances = instances;
        plan(it);
    }

    void cancel(Target target) {
        Schedule it = requested.remove(target);
        if (it != null) {
            it.instances = List.of();
            plan(it);
        }
    }

    private Schedule scheduleOf(Key key) {
        return schedules.computeIfAbsent(key, any -> new Schedule(nextNumber++, key, nowNanos));
    }

    /** Gives a schedule its place in the queue, or takes it out if it needs no check now. */
    private void plan(Schedule it) {
        WantedCheck request = it.request;
        boolean isCalled = it.key.owner instanceof Caller source && request != null && source.isActive(nowNanos);
        boolean isNeeded = request != null;
        // An index avoids allocating an iterator in each sweep.
        for (int i = 0; i < it.instances.size(); i++) {
            Registration instance = it.instances.get(i);
            isCalled |= called.contains(instance.service());
            isNeeded |= isCalled || !isMereSuspect(instance) || lookups.contains(instance.service());
        }
        boolean isQueued = isNeeded && !it.isRunning;
        boolean isUrgent = request != null && request.isUrgent();
        long interval = request != null ? INTERVAL_NANOS : intervalNanos;
        long pause = isCalled ? Math.min(interval, it.pauseNanos) : it.pauseNanos;
        long dueNanos = it.startNanos + (isUrgent ? 0 : pause);
        it.isCalled = isNeeded ? isCalled : it.isCalled;
        if (isQueued != it.isQueued || isUrgent != it.isUrgent || dueNanos != it.dueNanos) {
            queue.remove(it);
            it.isQueued = isQueued;
            it.isUrgent = isUrgent;
            it.dueNanos = dueNanos;
            if (isQueued) {
                queue.add(it);
            }
        }
    }

    private static boolean isMereSuspect(Registration it) {
        return !it.isUnconfirmed && it.instance.site().isEmpty();
    }

    /**
     * Plans all checks again, because other services may be called or looked up by now.
     *
     * @param peers the number of other nodes, which may be checking the same ports
     */
    void sweep(int peers, List<Caller> callers) {
        intervalNanos = Math.min(FRESH_NANOS, INTERVAL_NANOS * Math.max(CHECKS_PER_SECOND, peers) / CHECKS_PER_SECOND);
        called = callers.stream()
                .filter(it -> it.isActive(nowNanos))
                .map(it -> ServiceName.parse(it.service()).service().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        schedules.values().removeIf(this::mayForget);
        schedules.values().forEach(this::plan);
    }

    /**
     * A schedule outlives the reason for its checks. Otherwise, an instance that becomes
     * unconfirmed again and again would be checked at once each time.
     */
    private boolean mayForget(Schedule it) {
        boolean hasAccepted = it.acceptedPauseNanos > FIRST_PAUSE_NANOS;
        return it.instances.isEmpty()
                && it.request == null
                && !it.isRunning
                && (!hasAccepted
                        || nowNanos - it.startNanos > it.pauseNanos + MEMORY_NANOS
                        || schedules.size() > UnconfirmedInstances.MAX_ROWS);
    }

    /** Returns the checks that should start now: the urgent ones, and then the longest overdue. */
    List<Check> start(List<Caller> callers) {
        readWantedChecks(callers);
        List<Check> started = new ArrayList<>();
        while (hasDueCheck() && running.size() < (queue.first().isUrgent ? MAX_RUNNING : MAX_RUNNING / 2)) {
            Schedule it = queue.first();
            Check check = checkOf(it);
            running.put(check, it);
            started.add(check);
            it.isRunning = true;
            it.startNanos = nowNanos;
            plan(it);
        }
        return started;
    }

    private Check checkOf(Schedule it) {
        if (it.request != null) {
            return new BalancerCheck(it.request, nowNanos);
        }
        Registration first = it.instances.get(0);
        Optional<NodeId> node = first.external == null ? Optional.of(first.node) : Optional.empty();
        return new InstanceCheck(first.instance, node, nowNanos);
    }

    private void readWantedChecks(List<Caller> callers) {
        List<Schedule> before = List.copyOf(ofBalancers);
        before.forEach(it -> it.request = null);
        ofBalancers.clear();
        for (Caller source : callers) {
            for (WantedCheck request : source.wantedChecks()) {
                Schedule it = scheduleOf(new Key(request.target(), source));
                it.request = request;
                ofBalancers.add(it);
            }
        }
        before.forEach(this::plan);
        ofBalancers.forEach(this::plan);
    }

    /** Returns whether further results will follow soon. */
    boolean isBusy() {
        return !running.isEmpty() || hasDueCheck();
    }

    private boolean hasDueCheck() {
        return !queue.isEmpty() && nowNanos - queue.first().dueNanos >= 0;
    }

    /**
     * Records the end of a check, and returns whether its result is fresh, which means that the
     * next check follows soon.
     */
    public boolean end(Check check, boolean wasAccepted) {
        Schedule it = running.remove(check);
        if (it == null) {
            return false; // it was abandoned
        }
        it.isRunning = false;
        if (it.isCalled) {
            it.acceptedPauseNanos = FIRST_PAUSE_NANOS;
        }
        if (it.isCalled || wasAccepted) {
            it.failedPauseNanos = INTERVAL_NANOS;
        }
        if (wasAccepted) {
            it.pauseNanos = it.acceptedPauseNanos;
            it.acceptedPauseNanos *= 2;
        } else {
            it.pauseNanos = it.failedPauseNanos;
            it.failedPauseNanos = Math.min(2 * it.failedPauseNanos, MAX_FAILED_PAUSE_NANOS);
        }
        plan(it);
        return it.pauseNanos <= FRESH_NANOS;
    }

    /** Gives up the running checks, whose results are lost if the event loop is replaced. */
    public void abandonRunning() {
        List.copyOf(running.keySet()).forEach(it -> end(it, false));
    }

    /** Returns whether nobody wants a port to be checked. */
    boolean isIdle() {
        return requested.isEmpty() && ofBalancers.isEmpty();
    }

    /**
     * Returns the time until the next check is due. It is at most a second, because a service may
     * be called or looked up at any time.
     */
    long waitNanos() {
        return queue.isEmpty() ? INTERVAL_NANOS : Math.min(INTERVAL_NANOS, queue.first().dueNanos - nowNanos);
    }
}
