package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.CheckRequest;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ServiceName;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Decides when this node connects to a port in order to check it, both for the catalog's
 * unconfirmed instances and for those that a load balancer has ejected.
 *
 * <p>A check must not harm what it checks. MariaDB, for example, blocks a host after 100
 * connections without a login. So a port is checked every second only while a load balancer of this
 * node calls its service. Otherwise it is checked at once, and then after pauses that keep
 * doubling.
 *
 * <p>This class has no clock, does no I/O and is not thread-safe.
 */
public final class PortChecks {
    /** The connect timeout. It allows for one lost SYN, which Linux retransmits after a second. */
    public static final Duration TIMEOUT = Duration.ofMillis(1500);

    /**
     * The maximum number of concurrent checks. Further ones wait. Half of them are reserved for
     * instances that were just ejected, because calls depend on the result.
     */
    public static final int MAX_RUNNING = 32;

    /** The time between two checks of a service that is called, and after a first failure. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The first pause after an accepted connection, if the service is not called. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A result is stale if the next check follows later than this. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * Checks that become due close together start together, which limits the work for many ports.
     */
    private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long a schedule is remembered after its next check would have been due. */
    private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);

    /** In a cluster with more nodes than this, the interval grows with their number. */
    private static final int CHECKS_PER_SECOND = 50;

    private final List<NamedBalancer> balancers = new CopyOnWriteArrayList<>();
    private final Map<Key, Schedule> schedules = new HashMap<>();
    private int running;
    private boolean isIdle = true;
    private long waitNanos;

    /**
     * A load balancer of this node.
     *
     * @param service the name that it calls, such as {@code orders} or {@code orders--west}
     * @param check connects in the way that the calls do, passes the result to {@link
     *     Balancer#checked}, and returns whether the connection was accepted. It blocks
     * @param hasFallenBack whether its latest call went to a fallback address, although gossip has
     *     known instances of the service. It must not block
     */
    public record NamedBalancer(
            String service,
            Balancer<?> balancer,
            Predicate<CheckRequest> check,
            BooleanSupplier hasFallenBack) {
        /** Describes a load balancer that ejects nothing, and so asks for no checks. */
        public NamedBalancer(String service, Balancer<?> balancer) {
            this(service, balancer, any -> true, () -> false);
        }
    }

    /** One attempt to connect. Report its end exactly once. */
    public sealed interface Check {
        long startNanos();
    }

    /**
     * The check of an instance that nobody confirms.
     *
     * @param node the node that ran the instance itself, or empty if the instance was held
     */
    public record InstanceCheck(Instance instance, Optional<NodeId> node, long startNanos)
            implements Check {}

    /** The check that a load balancer has asked for. */
    public record BalancerCheck(NamedBalancer source, CheckRequest request, long startNanos)
            implements Check {}

    /**
     * A port to check.
     *
     * @param owner the load balancer that asks, or the node that ran the instance, so that a new
     *     process at the address has a new schedule
     */
    private record Key(Target target, Object owner) {
        static Key of(Check check) {
            if (check instanceof BalancerCheck it) {
                return new Key(it.request.target(), it.source);
            }
            InstanceCheck it = (InstanceCheck) check;
            return new Key(Target.of(it.instance), it.node);
        }
    }

    private static final class Schedule {
        boolean isRunning;
        boolean isCalled;
        long startNanos;

        /** The time from the start of the last check to the next, if the service is not called. */
        long pauseNanos;

        // These two double independently. A failed check costs the instance nothing, so it is
        // repeated soon, but it does not start the pauses between accepted connections again.
        long acceptedPauseNanos = FIRST_PAUSE_NANOS;
        long failedPauseNanos = INTERVAL_NANOS;
    }

    private record Due(Check check, Schedule schedule, long lateNanos, boolean isUrgent) {}

    /** Returns the load balancers of this node. Any thread may read and change the list. */
    public List<NamedBalancer> balancers() {
        return balancers;
    }

    /**
     * Returns the checks that should start now: the urgent ones, and then the longest overdue.
     *
     * @param ports the catalog's ports that need checks, each with its instances
     * @param peers the number of other nodes, which may be checking the same ports
     */
    List<Check> start(Map<Target, List<Announcement>> ports, int peers, long nowNanos) {
        long interval =
                Math.min(
                        FRESH_NANOS,
                        INTERVAL_NANOS * Math.max(CHECKS_PER_SECOND, peers) / CHECKS_PER_SECOND);
        Map<Key, Due> wanted = new LinkedHashMap<>();
        Set<String> called = new HashSet<>();
        for (NamedBalancer source : balancers) {
            boolean isCalled = source.balancer.recentCalls().isInUse(nowNanos);
            if (isCalled && !ports.isEmpty()) {
                called.add(ServiceName.parse(source.service).service().toLowerCase(Locale.ROOT));
            }
            for (CheckRequest it : source.balancer.wantedChecks()) {
                want(wanted, new BalancerCheck(source, it, nowNanos), isCalled, INTERVAL_NANOS);
            }
        }
        for (List<Announcement> all : ports.values()) {
            boolean isCalled =
                    all.stream().anyMatch(it -> called.contains(it.instance.key().service()));
            Announcement first = all.get(0);
            Optional<NodeId> node = first.held == null ? Optional.of(first.node) : Optional.empty();
            want(wanted, new InstanceCheck(first.instance, node, nowNanos), isCalled, interval);
        }
        schedules
                .entrySet()
                .removeIf(
                        it ->
                                !wanted.containsKey(it.getKey())
                                        && mayForget(it.getValue(), nowNanos));
        isIdle = wanted.isEmpty();
        if (isIdle) {
            waitNanos = INTERVAL_NANOS;
            return List.of();
        }
        List<Check> started = startDue(wanted.values(), nowNanos);
        waitNanos =
                wanted.values().stream()
                        .filter(it -> !it.schedule.isRunning)
                        .mapToLong(it -> Math.max(MIN_WAIT_NANOS, -it.lateNanos))
                        .reduce(INTERVAL_NANOS, Math::min);
        return started;
    }

    /**
     * A schedule outlives the reason for its checks. Otherwise, an instance that comes into doubt
     * again and again would be checked at once each time.
     */
    private boolean mayForget(Schedule it, long nowNanos) {
        boolean hasAccepted = it.acceptedPauseNanos > FIRST_PAUSE_NANOS;
        return !it.isRunning
                && (!hasAccepted
                        || nowNanos - it.startNanos > it.pauseNanos + MEMORY_NANOS
                        || schedules.size() > UnconfirmedInstances.MAX_ROWS);
    }

    private void want(Map<Key, Due> wanted, Check check, boolean isCalled, long intervalNanos) {
        Key key = Key.of(check);
        Schedule schedule = schedules.get(key);
        if (schedule == null) {
            schedule = new Schedule();
            schedule.startNanos = check.startNanos();
            schedules.put(key, schedule);
        }
        schedule.isCalled = isCalled;
        long pause = isCalled ? Math.min(intervalNanos, schedule.pauseNanos) : schedule.pauseNanos;
        boolean isUrgent = check instanceof BalancerCheck it && it.request.isUrgent();
        long lateNanos = check.startNanos() - schedule.startNanos - (isUrgent ? 0 : pause);
        wanted.put(key, new Due(check, schedule, lateNanos, isUrgent));
    }

    private List<Check> startDue(Collection<Due> wanted, long nowNanos) {
        List<Due> due =
                wanted.stream()
                        .filter(it -> it.lateNanos >= 0 && !it.schedule.isRunning)
                        .sorted(
                                Comparator.comparing(Due::isUrgent)
                                        .thenComparingLong(Due::lateNanos)
                                        .reversed())
                        .toList();
        List<Check> started = new ArrayList<>();
        for (Due it : due) {
            if (running < (it.isUrgent ? MAX_RUNNING : MAX_RUNNING / 2)) {
                running++;
                it.schedule.isRunning = true;
                it.schedule.startNanos = nowNanos;
                started.add(it.check);
            }
        }
        return started;
    }

    /**
     * Records the end of a check, and returns whether its result is fresh, which means that the
     * next check follows soon.
     */
    public boolean end(Check check, boolean wasAccepted) {
        Schedule it = Objects.requireNonNull(schedules.get(Key.of(check)));
        running--;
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
            it.failedPauseNanos *= 2;
        }
        return it.pauseNanos <= FRESH_NANOS;
    }

    /** Returns whether the last {@link #start} found no port to check. */
    boolean isIdle() {
        return isIdle;
    }

    /**
     * Returns how long after the last {@link #start} the next one is needed. It is at most a
     * second, because a load balancer may begin to call a service at any time.
     */
    long waitNanos() {
        return waitNanos;
    }
}
