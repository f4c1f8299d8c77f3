package io.gossipdiscovery.internal.catalog;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What one caller knows about the answers of a service's instances, and which of them its load balancer passes over.
 *
 * <p>An instance is <em>unresponsive</em> on strong evidence at once: a connection or a handshake has failed, or a call
 * waits while its node leaves a ping unanswered. A call that merely waits, times out or breaks off is weak evidence,
 * because the request may be the cause. Such calls count only in proportion to what the other instances answer
 * meanwhile. Any answer ends the verdict, and trial calls make one possible.
 *
 * <p>No state is kept for a call, so a client need not report one that it cancels. This class has no clock and does no
 * I/O. Thread-safe. No code of the application runs under its lock.
 */
public final class ServiceAnswers {
    /** The shortest silence that is evidence without a failed connection or ping. */
    static final long WEAK_NANOS = SECONDS.toNanos(1);

    /**
     * The number of answers that an instance must have missed, given the share of their calls that the others answer.
     * For a healthy instance with one sibling, the chance of that is 1 in 256.
     */
    static final int MISSED_ANSWERS = 8;

    /** The pause between two trial calls is the time for which the instance has been unresponsive, within these bounds. */
    static final long MIN_TRIAL_NANOS = SECONDS.toNanos(1);

    static final long MAX_TRIAL_NANOS = SECONDS.toNanos(10);

    /** At most one in this many calls is a trial of an instance. Otherwise, a quiet caller would make only trials. */
    static final int CALLS_PER_TRIAL = 10;

    /** This many timeouts in a row at a remaining instance show that it cannot take the calls of the others. */
    static final int OVERLOAD_TIMEOUTS = 3;

    /** An instance is reported when it has been unresponsive for this time. */
    static final long REPORT_NANOS = SECONDS.toNanos(30);

    /** A report needs this many failed connections, or {@link #REPORTED_MISSES} missed answers. */
    private static final int REPORTED_CONNECTIONS = 3;

    private static final int REPORTED_MISSES = 13;

    /** An instance that has not been called for this time is forgotten. */
    static final long IDLE_NANOS = MINUTES.toNanos(2);

    /** An instance counts as serving for this time after an answer, unless a later call has waited an eighth of it. */
    private static final long SERVING_NANOS = SECONDS.toNanos(2);

    /** How a call has failed without a response. A client need not report any other end. */
    public enum Failure {
        CONNECTION,
        HANDSHAKE,
        TIMEOUT
    }

    /** An instance that is up, but has long been unresponsive. {@code TIMEOUT} also stands for calls that still wait. */
    public record Unresponsive(CatalogEntry entry, Failure failure) {}

    private final String service;
    private final Runnable onUnprobedCall;
    private final Map<Target, Silence> silences = new HashMap<>();
    /** When each instance last served a call. */
    private final Map<Target, Long> servedNanos = new HashMap<>();

    private final OverloadGuard guard = new OverloadGuard();
    private long calls;
    private long answers;
    private long callsAtShift;

    ServiceAnswers(String service, Runnable onUnprobedCall) {
        this.service = service;
        this.onUnprobedCall = onUnprobedCall;
    }

    public void started(Target instance, long nowNanos) {
        synchronized (this) {
            Silence it = silences.computeIfAbsent(instance, key -> new Silence(key, nowNanos));
            if (it.calls++ == 0) {
                it.firstCallNanos = nowNanos;
                it.serviceCallsBefore = calls;
                it.serviceAnswersBefore = answers;
            }
            it.lastCallNanos = nowNanos;

            it.serviceCallsAtLast = ++calls;
            if (it.unprobedNanos == null) {
                it.unprobedNanos = nowNanos;
            }
        }
        onUnprobedCall.run();
    }

    /**
     * Records a response with an HTTP status, however late it is. A server error is no evidence against the other
     * instances, or one that fails quickly would attract the calls of those that work slowly.
     */
    public synchronized void answered(Target instance, int status, long startNanos, long nowNanos) {
        answers += status < 500 ? 1 : 0;
        guard.answered(nowNanos - startNanos, nowNanos);
        if ((status == 429 || status == 503)
                && !(silences.containsKey(instance) && silences.get(instance).wasUnresponsive)) {
            guard.turnedAway(nowNanos);
        }
        if (status < 502 || status > 504) {
            silences.remove(instance);
            servedNanos.put(instance, nowNanos);
        } else if (silences.containsKey(instance)) {
            Silence it = silences.get(instance);
            it.hasFailed = true;
            it.clearCalls();
        }
    }

    /** Records that another process has the address of an instance, and so is not to blame for its silence. */
    public synchronized void replaced(Target instance) {
        silences.remove(instance);
    }

    /** Records that a check has connected to an instance, which refutes the earlier failed connections. */
    public synchronized void connected(Target instance) {
        Silence it = silences.get(instance);
        if (it != null && it.connectionFailure != null) {
            it.clearCalls();
        }
    }

    /** Records a failure. It is ignored if the instance has answered meanwhile, and no later call has started. */
    public synchronized void failed(Target instance, Failure failure, long nowNanos) {
        Silence it = silences.get(instance);
        if (it == null || it.calls == 0) {
            return;
        }
        it.hasFailed = true;
        if (failure != Failure.TIMEOUT) {
            it.connectionFailure = failure;
            it.failedConnections++;
        } else {
            it.timeouts++;
        }
        boolean isRemaining = !isUnresponsive(it, nowNanos) && !it.wasUnresponsive;
        if (isRemaining && it.timeouts >= OVERLOAD_TIMEOUTS) {
            guard.timedOut(nowNanos);
        }
    }

    /**
     * Chooses by round robin, and {@linkplain #passOver passes over} unresponsive instances. Each of them uses up its turn, so that its calls are spread over all others.
     *
     * @param offered at least one entry
     * @param turn counts the turns of this load balancer
     */
    public <T> T choose(
            List<T> offered, AtomicInteger turn, Function<T, Target> targetOf, Catalog catalog, long nowNanos) {
        if (offered.size() == 1) {
            return offered.get(0); // as for a sticky session, which must not use up the turn of another instance
        }
        int position = Math.floorMod(turn.incrementAndGet(), offered.size());
        Target next = targetOf.apply(offered.get(position));
        if (losesTurn(next, offered.size(), nowNanos)) {
            position = Math.floorMod(turn.incrementAndGet(), offered.size());
            next = targetOf.apply(offered.get(position));
        }
        Set<Target> avoided = passOver(next, offered, targetOf, catalog, nowNanos);
        while (!avoided.isEmpty() && avoided.contains(targetOf.apply(offered.get(position)))) {
            turn.incrementAndGet();
            position = (position + 1) % offered.size();
        }
        return offered.get(position);
    }

    /**
     * Returns the instances to avoid if the load balancer should choose again, or an empty set if it should call its
     * choice. The result has at most half of the offered entries, so that the others are not overloaded. If more than
     * that are unresponsive, the fault is probably not theirs, and none is avoided.
     *
     * @param offered the entries from which the load balancer has chosen. One with a higher weight occurs repeatedly
     */
    public <T> Set<Target> passOver(
            Target chosen, List<T> offered, Function<T, Target> targetOf, Catalog catalog, long nowNanos) {
        Set<Target> avoided = avoidedWith(chosen, nowNanos);
        if (avoided.isEmpty()) {
            return avoided;
        }
        List<Target> entries = offered.stream().map(targetOf).toList();
        Set<Target> instances = new HashSet<>(entries);
        // The list already lacks the suspects, which may only have paused. Each counts with the average weight.
        double suspects = catalog.all(service).stream()
                        .filter(it ->
                                it.state() == InstanceState.SUSPECT && !instances.contains(Target.of(it.instance())))
                        .count()
                * (double) entries.size()
                / instances.size();
        synchronized (this) {
            long unresponsive = entries.stream()
                    .map(silences::get)
                    .filter(it -> it != null && it.unresponsiveNanos != null)
                    .count();
            if (2 * (unresponsive + suspects) > entries.size() + suspects || avoided.containsAll(instances)) {
                return Set.of();
            }
            guard.passedOver(nowNanos);
            return avoided;
        }
    }

    /** Returns the unresponsive instances that are not due for a trial, if the chosen one is among them. */
    private synchronized Set<Target> avoidedWith(Target chosen, long nowNanos) {
        Silence ofChosen = silences.get(chosen);
        if (ofChosen == null || guard.isOverloaded(nowNanos) || !isAvoided(ofChosen, nowNanos)) {
            return Set.of();
        }
        Set<Target> avoided = new HashSet<>();
        silences.values().stream().filter(it -> isAvoided(it, nowNanos)).forEach(it -> avoided.add(it.target));
        return avoided;
    }

    /**
     * With half of the evidence, an instance loses a turn. If the requests come in a fixed order, round robin may have
     * sent it only those that no instance answers, and this shifts the order. There is one shift in each round, because
     * several could cancel each other out. Shifts are rarer with the full evidence, so that they do not undo the cap.
     */
    private synchronized boolean losesTurn(Target instance, int offered, long nowNanos) {
        Silence it = silences.get(instance);
        boolean losesTurn = it != null
                && 2 * missedAnswers(it) >= MISSED_ANSWERS
                && 2 * (nowNanos - it.firstCallNanos) >= WEAK_NANOS
                && calls - callsAtShift > (long) offered * (isUnresponsive(it, nowNanos) ? CALLS_PER_TRIAL : 1);
        callsAtShift = losesTurn ? calls : callsAtShift;
        return losesTurn;
    }

    private boolean isAvoided(Silence it, long nowNanos) {
        if (!isUnresponsive(it, nowNanos)) {
            return false;
        }
        long pauseNanos = it.lastCallNanos - Objects.requireNonNull(it.unresponsiveNanos);
        return nowNanos - it.lastCallNanos < Math.max(MIN_TRIAL_NANOS, Math.min(MAX_TRIAL_NANOS, pauseNanos))
                || calls - it.serviceCallsAtLast < CALLS_PER_TRIAL;
    }

    /** Weighs the evidence, and remembers since when it has sufficed. */
    private boolean isUnresponsive(Silence it, long nowNanos) {
        boolean isUnresponsive = it.connectionFailure != null
                || it.isNodeSilent
                || (missedAnswers(it) >= MISSED_ANSWERS && nowNanos - it.firstCallNanos >= WEAK_NANOS);
        if (!isUnresponsive) {
            it.unresponsiveNanos = null;
        } else if (it.unresponsiveNanos == null) {
            it.unresponsiveNanos = nowNanos;
            it.wasUnresponsive = true;
        }
        return isUnresponsive;
    }

    /** Returns how many calls an instance would have answered, if it answered the same share of them as the others do. */
    private double missedAnswers(Silence it) {
        double answersOfOthers = (double) (answers - it.serviceAnswersBefore);
        return Math.min(answersOfOthers, it.calls * Math.min(1, answersOfOthers / Math.max(1, callsOfOthers(it))));
    }

    private long callsOfOthers(Silence it) {
        return calls - it.serviceCallsBefore - it.calls;
    }

    /** Returns whether this caller has found that an instance, or a proxy in its place, does not serve its calls. */
    synchronized boolean isUnserved(Target instance, long nowNanos) {
        Silence it = silences.get(instance);
        return it != null && (it.hasFailed || nowNanos - it.unservedNanos >= WEAK_NANOS);
    }

    /** Returns whether an instance has just served a call, and keeps no later one waiting. */
    public synchronized boolean isServing(Target instance, long nowNanos) {
        Long served = servedNanos.get(instance);
        Silence it = silences.get(instance);
        return served != null
                && nowNanos - served < SERVING_NANOS
                && (it == null || (!it.hasFailed && nowNanos - it.unservedNanos < SERVING_NANOS / 8));
    }

    /** Returns whether an instance does not serve the calls, and is not yet due for another one. */
    public synchronized boolean isFailing(Target instance, long nowNanos) {
        Silence it = silences.get(instance);
        return it != null && isUnserved(instance, nowNanos) && nowNanos - it.lastCallNanos < MAX_TRIAL_NANOS;
    }

    /** Forgets the idle instances, and returns those to report. */
    List<Unresponsive> review(Catalog catalog, long nowNanos) {
        List<Unresponsive> found = new ArrayList<>();
        synchronized (this) {
            silences.values().removeIf(it -> nowNanos - it.lastCallNanos > IDLE_NANOS);
            servedNanos.values().removeIf(it -> nowNanos - it > IDLE_NANOS);
            if (silences.isEmpty()) {
                return found;
            }
        }
        Map<Target, CatalogEntry> entries = entriesOf(catalog);
        synchronized (this) {
            for (Silence it : silences.values()) {
                CatalogEntry entry = entries.get(it.target);
                if (entry != null && entry.state() == InstanceState.UP) {
                    failureToReport(it, nowNanos).ifPresent(failure -> found.add(new Unresponsive(entry, failure)));
                } else {
                    // Gossip explains this silence, and a successor at the same address is not to blame for it.
                    it.upNanos = nowNanos;
                }
            }
        }
        return found;
    }

    private Optional<Failure> failureToReport(Silence it, long nowNanos) {
        boolean isLasting =
                isUnresponsive(it, nowNanos) && nowNanos - Objects.requireNonNull(it.unresponsiveNanos) >= REPORT_NANOS;
        if (it.lastCallNanos - it.upNanos < REPORT_NANOS / 2) {
            return Optional.empty(); // no call has shown that the fault has lasted
        }
        if (isLasting && it.failedConnections >= REPORTED_CONNECTIONS) {
            return Optional.ofNullable(it.connectionFailure);
        }
        // Nothing can be compared with an instance that gets all calls, such as the only one of a zone.
        boolean isAlone = callsOfOthers(it) == 0
                && it.timeouts >= REPORTED_MISSES
                && nowNanos - it.firstCallNanos >= REPORT_NANOS;
        return isAlone || (isLasting && missedAnswers(it) >= REPORTED_MISSES)
                ? Optional.of(Failure.TIMEOUT)
                : Optional.empty();
    }

    /**
     * Returns for how long no instance has served a call, although calls keep going to a listed one. Only strong evidence
     * counts, because a request that times out everywhere is no outage.
     */
    Optional<Duration> outage(Catalog catalog, long nowNanos) {
        Set<Target> listed = entriesOf(catalog).keySet();
        synchronized (this) {
            long sinceServed = servedNanos.values().stream()
                    .mapToLong(it -> nowNanos - it)
                    .min()
                    .orElse(Long.MAX_VALUE);
            return silences.values().stream()
                    .filter(it -> listed.contains(it.target) && (it.connectionFailure != null || it.isNodeSilent))
                    .filter(it -> nowNanos - it.lastCallNanos < IDLE_NANOS / 2)
                    .map(it -> Math.min(nowNanos - it.unservedNanos, sinceServed) - (nowNanos - it.lastCallNanos))
                    .filter(nanos -> nanos >= REPORT_NANOS)
                    .max(Comparator.naturalOrder())
                    .map(Duration::ofNanos);
        }
    }

    Map<Target, CatalogEntry> entriesOf(Catalog catalog) {
        Map<Target, CatalogEntry> entries = new HashMap<>();
        catalog.all(service).forEach(it -> entries.putIfAbsent(Target.of(it.instance()), it));
        return entries;
    }

    synchronized void readReplies(Function<CatalogEntry, PingReply> replyOf) {
        for (Silence it : silences.values()) {
            if (it.probed != null) {
                PingReply reply = replyOf.apply(it.probed);
                it.isNodeSilent = reply == PingReply.OVERDUE;
                it.probed = reply == PingReply.RECEIVED ? null : it.probed;
            }
        }
    }

    /** Returns the instances with a call that started before the given time, and has caused no probe yet. */
    synchronized List<Silence> unprobedSince(long nanos) {
        return silences.values().stream()
                .filter(it -> it.unprobedNanos != null && nanos - it.unprobedNanos >= 0)
                .toList();
    }

    /** Records that the member of an instance is being probed, or that it has none. */
    synchronized void probing(Silence silence, @Nullable CatalogEntry entry) {
        silence.unprobedNanos = null;
        silence.probed = entry;
        silence.isNodeSilent &= entry != null;
    }

    synchronized boolean awaitsProbes() {
        return silences.values().stream().anyMatch(it -> it.unprobedNanos != null || it.probed != null);
    }
}
