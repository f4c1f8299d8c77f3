package io.gossipdiscovery.routing;

import io.gossipdiscovery.routing.Averages.Reference;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallStatistics.State;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The running and the ended calls to one instance. Its own lock guards their start and end. */
final class InstanceCalls {
    /**
     * How long a call counts as running. Some never report their end, and a long poll is no load.
     */
    private static final long MAX_RUNNING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** After this many calls in a row without an answer, the instance is sick. */
    private static final int MAX_UNANSWERED = 3;

    /** After this time without a call, earlier failures are not counted any more. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    final ServiceCalls service;

    /** The process that has the address, or null if the instance is not from the catalog. */
    volatile @Nullable ProcessId process;

    /** When the warm-up began, or null if the instance has none. */
    volatile @Nullable Long newSinceNanos;

    /** The other site in which the instance runs, or an empty text. */
    volatile String site = "";

    volatile double lastTurn;
    volatile long usedNanos;

    /** The calls that count as running, in the order in which that ends. */
    private final TreeSet<RunningCall> running = new TreeSet<>();

    private volatile int runningCount;
    private volatile long firstEndNanos;
    private volatile Averages averages;
    private volatile int unanswered;
    private volatile @Nullable Long avoidedSinceNanos;
    private volatile boolean isHeldBack;
    private volatile RecentCalls recent = RecentCalls.NONE;
    private long started;

    /** The highest number of a call that the instance has answered. */
    private long answered = -1;

    InstanceCalls(ServiceCalls service, double lastTurn, long nowNanos) {
        this.service = service;
        this.lastTurn = lastTurn;
        this.usedNanos = nowNanos;
        this.averages = Averages.none(nowNanos);
    }

    Averages averages() {
        return averages;
    }

    /** Returns the part of a full share that the instance should get. */
    double warmth(long warmUpNanos, long nowNanos) {
        Long since = newSinceNanos;
        if (since == null || warmUpNanos == 0 || nowNanos - since >= warmUpNanos) {
            return 1;
        }
        double part = Math.max(0, nowNanos - since) / (double) warmUpNanos;
        return Balancer.FIRST_SHARE + (1 - Balancer.FIRST_SHARE) * part;
    }

    /** Returns how many times worse than its siblings the instance is: at least 1. */
    double factor(double warmth, long nowNanos) {
        return averages.factor(service.reference(site, nowNanos), warmth, nowNanos);
    }

    /** Remembers how the latest choice has treated the instance. */
    void judged(boolean isAvoided, boolean isWarmingUp, long nowNanos) {
        if (isAvoided != (avoidedSinceNanos != null)) {
            avoidedSinceNanos = isAvoided ? nowNanos : null;
        }
        if (isHeldBack != isWarmingUp) {
            isHeldBack = isWarmingUp;
        }
    }

    int running(long nowNanos) {
        if (runningCount > 0 && nowNanos - firstEndNanos >= 0) {
            expire(nowNanos);
        }
        return runningCount;
    }

    boolean isSick(long nowNanos) {
        running(nowNanos);
        return (unanswered >= MAX_UNANSWERED || averages.mostlyFail())
                && recent.hasOneWithin(IDLE_NANOS, nowNanos);
    }

    synchronized Balancer.Call start(long nowNanos) {
        if (started == 0) {
            averages = Averages.none(nowNanos);
        } else if (!recent.hasOneWithin(IDLE_NANOS, nowNanos)) {
            averages = averages.withoutCounts();
            unanswered = 0;
        }
        recent = recent.plusOne(nowNanos);
        service.countCall(nowNanos);
        usedNanos = nowNanos;
        RunningCall call = new RunningCall(started++, nowNanos);
        running.add(call);
        expire(nowNanos);
        return call;
    }

    private synchronized void end(RunningCall call, Outcome outcome, long nowNanos) {
        if (call.hasEnded) {
            return;
        }
        expire(nowNanos);
        call.hasEnded = true;
        boolean isLate = !running.remove(call);
        if (outcome != Outcome.IGNORED) {
            Reference reference = service.reference(site, nowNanos);
            unanswered = outcome.hasFailed() && isLate ? unanswered : 0;
            if (!isLate || outcome.hasFailed()) { // else expire() has judged its time
                averages = averages.next(outcome, nowNanos - call.startNanos, reference, nowNanos);
            }
            averages = averages.counting(outcome.hasFailed());
            answered = outcome.hasFailed() ? answered : Math.max(answered, call.number);
            // Else an instance that fails quickly would always have the fewest running calls.
            if (outcome != Outcome.SUCCESS && !isLate) {
                call.endNanos = call.startNanos + Math.min(reference.nanos(), MAX_RUNNING_NANOS);
                running.add(call);
            }
        }
        expire(nowNanos);
    }

    private synchronized void expire(long nowNanos) {
        while (!running.isEmpty() && nowNanos - running.first().endNanos >= 0) {
            RunningCall call = running.first();
            running.remove(call);
            // If a later call has its answer, this one is a long poll, or has been cancelled.
            if (!call.hasEnded && call.number > answered) {
                unanswered = Math.min(unanswered + 1, MAX_UNANSWERED);
                Reference reference = service.reference(site, nowNanos);
                averages =
                        averages.next(Outcome.SUCCESS, MAX_RUNNING_NANOS, reference, call.endNanos);
            }
        }
        if (!running.isEmpty()) {
            firstEndNanos = running.first().endNanos;
        }
        runningCount = running.size();
    }

    private synchronized int open(long nowNanos) {
        expire(nowNanos);
        return (int) running.stream().filter(call -> !call.hasEnded).count();
    }

    /** The latest choice may be long ago, so the arguments say what still holds. */
    CallStatistics statistics(boolean isWorse, boolean isNew, long nowNanos) {
        int open = open(nowNanos);
        Averages latest = averages;
        Long since = avoidedSinceNanos;
        State state = isNew && isHeldBack ? State.WARMING_UP : State.NORMAL;
        Duration avoidedFor = Duration.ZERO;
        if (isWorse && since != null) {
            state =
                    latest.isMainlySlow(service.reference(site, nowNanos))
                            ? State.SLOW
                            : State.FAILING;
            avoidedFor = Duration.ofNanos(Math.max(0, nowNanos - since));
        }
        double own = recent.at(nowNanos);
        return new CallStatistics(
                own == 0 ? 0 : Math.min(1, own / service.recentCalls(nowNanos)),
                open,
                Duration.ofNanos((long) latest.meanNanos()),
                latest.count(),
                latest.failures(),
                state,
                avoidedFor);
    }

    private final class RunningCall implements Balancer.Call, Comparable<RunningCall> {
        final long number;
        final long startNanos;

        /** When the call stops counting as running. */
        long endNanos;

        boolean hasEnded;

        RunningCall(long number, long startNanos) {
            this.number = number;
            this.startNanos = startNanos;
            this.endNanos = startNanos + MAX_RUNNING_NANOS;
        }

        @Override
        public void end(Outcome outcome, long nowNanos) {
            InstanceCalls.this.end(this, outcome, nowNanos);
        }

        @Override
        public int compareTo(RunningCall other) {
            int byEnd = Long.signum(endNanos - other.endNanos);
            return byEnd != 0 ? byEnd : Long.compare(number, other.number);
        }
    }
}
