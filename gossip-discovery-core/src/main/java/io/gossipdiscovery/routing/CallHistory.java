package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What one caller has learned from its own calls. Pass it to {@link Router#withCallHistory}.
 *
 * <p>A failed connection <em>ejects</em> the instance for a while. If it fails again after that,
 * the time doubles, up to a minute or the first time, whichever is longer. A successful call ends
 * the ejection. So does a new process at the same address. An instance of another site stays
 * ejected for five minutes, unless a {@linkplain #startChecks check} connects to it.
 *
 * <p>Thread-safe. There is no lock that calls to different instances share. Each {@code nowNanos}
 * is the current time on one monotonic clock, such as {@link System#nanoTime}.
 */
public final class CallHistory {
    /** Maximum number of instances. At the limit, the half that was not called lately goes. */
    static final int MAX_INSTANCES = 4096;

    /** An ejection stops doubling at this length. */
    private static final long MAX_EJECTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Ejection of an instance in another site. Checks end it, so that no call has to try it. */
    private static final long REMOTE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Minimum time between two checks of an ejected instance. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this time without a failure, the failures of an instance no longer count. */
    private static final long REMEMBERED_NANOS = TimeUnit.HOURS.toNanos(1);

    private final long firstNanos;
    private final Map<Target, Calls> instances = new ConcurrentHashMap<>();
    private final AtomicLong version = new AtomicLong();

    /**
     * Creates an empty history.
     *
     * @param ejectionTime length of an instance's first ejection. If zero, nothing is ejected
     * @throws IllegalArgumentException if the time is negative
     */
    public CallHistory(Duration ejectionTime) {
        if (ejectionTime.isNegative()) {
            throw new IllegalArgumentException("ejection-time is negative: " + ejectionTime);
        }
        firstNanos = Math.min(TimeUnit.NANOSECONDS.convert(ejectionTime), Long.MAX_VALUE / 4);
    }

    /**
     * Where a call went. It has no instance id, because not all HTTP clients report one.
     *
     * @param service the name of the service
     * @param host an IP address or a host name
     * @param port the port of the instance
     */
    public record Target(String service, String host, int port) {
        /** Converts the names to lower case, and removes the brackets of an IPv6 address. */
        public Target {
            service = service.toLowerCase(Locale.ROOT);
            host = host.replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
        }

        /** Returns the target of calls to an instance. */
        public static Target of(Instance instance) {
            return new Target(instance.service(), instance.host(), instance.port());
        }
    }

    /**
     * The failed connections to one instance.
     *
     * @param last how the last one failed
     * @param total their number. An hour without failures sets it back to 0
     * @param inRow their number since the last successful call
     * @param firstNanos time of the first one that {@code inRow} counts
     * @param lastNanos time of the last one
     * @param ejections number of ejections since the last successful call
     * @param ejectedFor how much longer the instance is ejected; zero if it is not
     */
    public record Failures(
            ConnectionFailure last,
            int total,
            int inRow,
            long firstNanos,
            long lastNanos,
            int ejections,
            Duration ejectedFor) {}

    /** Returns the length of an instance's first ejection. Zero means that nothing is ejected. */
    public Duration ejectionTime() {
        return Duration.ofNanos(firstNanos);
    }

    /**
     * Records that an instance has answered a call, and ends its ejection.
     *
     * <p>If the fault may have been the caller's, such as its name server, the instances of the
     * service that have failed in the same way return too.
     */
    public void succeeded(Target target, long nowNanos) {
        Calls calls = calls(target, nowNanos);
        calls.answeredNanos = nowNanos;
        calls.hasAnswered = true;
        State state = calls.state;
        if (state.streak == null) {
            return;
        }
        ConnectionFailure failure = state.streak.failure();
        update(calls, State::recovered);
        if (failure.mayBeLocal()) {
            instances.forEach(
                    (other, its) -> {
                        if (other.service.equals(target.service) && its.state.failsBy(failure)) {
                            update(its, State::recovered);
                        }
                    });
        }
    }

    /** Returns whether a call to the instance has succeeded after the given time. */
    public boolean hasAnsweredSince(Target target, long nanos) {
        Calls calls = instances.get(target);
        return calls != null && calls.hasAnswered && calls.answeredNanos - nanos > 0;
    }

    /**
     * Records that the caller could not connect to an instance, and ejects it.
     *
     * @return the length of the new ejection; zero if it is ejected already or ejection is off
     */
    public Duration failed(CatalogEntry entry, ConnectionFailure failure, long nowNanos) {
        Calls calls = calls(Target.of(entry.instance()), nowNanos);
        synchronized (calls) {
            State before = calls.state.of(entry);
            boolean isRecent = calls.total > 0 && nowNanos - calls.failedNanos < REMEMBERED_NANOS;
            if (!isRecent && !before.isEjected(nowNanos)) {
                before = before.recovered();
            }
            calls.total = isRecent ? calls.total + 1 : 1;
            calls.inRow = before.streak == null ? 1 : calls.inRow + 1;
            calls.firstFailedNanos = before.streak == null ? nowNanos : calls.firstFailedNanos;
            calls.failedNanos = nowNanos;
            calls.checkedNanos = nowNanos;
            calls.failure = failure;
            Streak streak = nextStreak(before, entry, failure, nowNanos);
            update(calls, state -> new State(streak, state.avoiders));
            return before.isEjected(nowNanos) ? Duration.ZERO : Duration.ofNanos(streak.nanos());
        }
    }

    private Streak nextStreak(
            State state, CatalogEntry entry, ConnectionFailure failure, long nowNanos) {
        ProcessId id = ProcessId.of(entry);
        long first = entry.site().isPresent() ? Math.max(firstNanos, REMOTE_NANOS) : firstNanos;
        Streak last = state.streak;
        if (firstNanos == 0) {
            return new Streak(id, failure, 0, 0, 0, false);
        }
        if (last == null) {
            return new Streak(id, failure, 1, nowNanos, first, false);
        }
        if (state.isEjected(nowNanos)) {
            return new Streak(
                    id, failure, last.ejections(), last.sinceNanos(), last.nanos(), false);
        }
        long nanos = Math.min(2 * last.nanos(), Math.max(first, MAX_EJECTION_NANOS));
        return new Streak(id, failure, last.ejections() + 1, nowNanos, nanos, false);
    }

    /**
     * Makes routers prefer other instances until the result is closed. Use it while you find out
     * whether a failed call was the instance's fault.
     */
    public Subscription avoid(Target target, long nowNanos) {
        Calls calls = calls(target, nowNanos);
        update(calls, state -> new State(state.streak, state.avoiders + 1));
        AtomicBoolean isOpen = new AtomicBoolean(true);
        return () -> {
            if (isOpen.getAndSet(false)) {
                update(calls, state -> new State(state.streak, state.avoiders - 1));
            }
        };
    }

    /**
     * Returns the ejected instances to which the caller should try a connection now, because the
     * route has too few good ones. Returns each at most once a second. If the connection succeeds,
     * call {@link #connected}.
     */
    public List<CatalogEntry> startChecks(Route route, long nowNanos) {
        if (route.needed().isEmpty()) {
            return List.of();
        }
        List<CatalogEntry> due = new ArrayList<>();
        for (CatalogEntry entry : route.needed()) {
            Calls calls = instances.get(Target.of(entry.instance()));
            if (calls != null && calls.isCheckDue(nowNanos)) {
                synchronized (calls) {
                    if (calls.isCheckDue(nowNanos)) {
                        calls.checkedNanos = nowNanos;
                        due.add(entry);
                    }
                }
            }
        }
        return due;
    }

    /**
     * Records that an ejected instance accepts connections again. The rest of its ejection is then
     * only a penalty, which a {@link Router} drops if too many instances have one.
     */
    public void connected(Target target) {
        Calls calls = instances.get(target);
        if (calls != null) {
            update(calls, State::connected);
        }
    }

    /** Returns the failed connections to an instance, or empty if there was none lately. */
    public Optional<Failures> failures(CatalogEntry entry, long nowNanos) {
        Calls calls = instances.get(Target.of(entry.instance()));
        if (calls == null || calls.failure == null) {
            return Optional.empty();
        }
        synchronized (calls) {
            State state = calls.state.of(entry);
            if (nowNanos - calls.failedNanos >= REMEMBERED_NANOS && !state.isEjected(nowNanos)) {
                return Optional.empty();
            }
            return Optional.of(
                    new Failures(
                            calls.failure,
                            calls.total,
                            state.streak == null ? 0 : calls.inRow,
                            calls.firstFailedNanos,
                            calls.failedNanos,
                            state.streak == null ? 0 : state.streak.ejections(),
                            Duration.ofNanos(state.remainingNanos(nowNanos))));
        }
    }

    /**
     * Leaves the ejected and the avoided instances out of a list that does not come from a {@link
     * Router}, such as that of another registry. If that would leave none, they stay.
     */
    public <T> List<T> withoutFailing(List<T> list, Function<T, Target> target, long nowNanos) {
        if (version.get() == 0) {
            return list;
        }
        Function<T, State> state = it -> stateOf(target.apply(it));
        List<T> rest = without(list, it -> state.apply(it).isEjected(nowNanos));
        return without(rest, it -> state.apply(it).isAvoided());
    }

    private static <T> List<T> without(List<T> list, Predicate<T> isLeftOut) {
        List<T> others = list.stream().filter(isLeftOut.negate()).toList();
        return others.isEmpty() ? list : others;
    }

    /** Returns a number that grows with each change of a {@link State}. */
    long version() {
        return version.get();
    }

    State stateOf(CatalogEntry entry) {
        return version.get() == 0 ? State.GOOD : stateOf(Target.of(entry.instance())).of(entry);
    }

    private State stateOf(Target target) {
        Calls calls = instances.get(target);
        return calls == null ? State.GOOD : calls.state;
    }

    private void update(Calls calls, UnaryOperator<State> change) {
        synchronized (calls) {
            State next = change.apply(calls.state);
            if (!next.equals(calls.state)) {
                calls.state = next;
                version.incrementAndGet();
            }
        }
    }

    private Calls calls(Target target, long nowNanos) {
        Calls calls = instances.get(target);
        if (calls == null) {
            if (instances.size() >= MAX_INSTANCES) {
                forgetOldest(nowNanos);
            }
            calls = instances.computeIfAbsent(target, key -> new Calls());
        }
        calls.usedNanos = nowNanos;
        return calls;
    }

    private void forgetOldest(long nowNanos) {
        instances.entrySet().stream()
                .map(it -> Map.entry(it.getKey(), it.getValue().usedNanos - nowNanos))
                .sorted(Comparator.comparingLong(Map.Entry::getValue))
                .limit(MAX_INSTANCES / 2)
                .forEach(it -> instances.remove(it.getKey()));
        version.incrementAndGet();
    }

    /** The calls to one instance. Its own lock guards changes after a failure. */
    private static final class Calls {
        volatile State state = State.GOOD;
        volatile long usedNanos;
        volatile long answeredNanos;
        volatile boolean hasAnswered;
        volatile long checkedNanos;
        volatile @Nullable ConnectionFailure failure;
        int total;
        int inRow;
        long firstFailedNanos;
        long failedNanos;

        boolean isCheckDue(long nowNanos) {
            return nowNanos - checkedNanos >= CHECK_INTERVAL_NANOS && !state.connectsAgain();
        }
    }

    /**
     * What a router needs to know about an instance.
     *
     * @param streak null if the last call has not failed
     * @param avoiders number of open results of {@link #avoid}
     */
    record State(@Nullable Streak streak, int avoiders) {
        static final State GOOD = new State(null, 0);

        boolean isEjected(long nowNanos) {
            return remainingNanos(nowNanos) > 0;
        }

        long remainingNanos(long nowNanos) {
            return streak == null || streak.nanos() == 0
                    ? 0
                    : Math.max(0, streak.nanos() - (nowNanos - streak.sinceNanos()));
        }

        boolean connectsAgain() {
            return streak != null && streak.connects();
        }

        boolean hasRefused() {
            return failsBy(ConnectionFailure.REFUSED) && !connectsAgain();
        }

        boolean isAvoided() {
            return avoiders > 0;
        }

        private boolean failsBy(ConnectionFailure failure) {
            return streak != null && streak.failure() == failure;
        }

        /** Leaves out the failures of another process that had the same address. */
        private State of(CatalogEntry entry) {
            return streak == null || streak.id().equals(ProcessId.of(entry)) ? this : recovered();
        }

        private State recovered() {
            return new State(null, avoiders);
        }

        private State connected() {
            return streak == null ? this : new State(streak.connected(), avoiders);
        }
    }
}
