package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.Fault.ColdStart;
import io.gossipdiscovery.calls.Scenario.Background;
import io.gossipdiscovery.calls.Scenario.Cache;
import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Request;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.internal.balancer.Target;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;

/** One process of the service in a {@link Scenario}. */
final class Server {
    /** The time for an answer that needs no work. */
    private static final double AT_ONCE = 0.002;

    /** Shifts the periods of each instance by this part, so that they do not coincide. */
    private static final double PHASE = 0.37;

    /**
     * The response to a request.
     *
     * @param isRight whether the user has got what the request asked for
     */
    record Answer(int status, double time, boolean isRight) {
        /** Stands in for the status if the connection was refused. */
        static final int REFUSED = 0;

        static final Answer NEVER = new Answer(200, Scenario.FOR_EVER, false);

        static Answer of(Request request, double time) {
            return new Answer(request.status(), time, request.status() != 500);
        }
    }

    private final Scenario scenario;
    private final Service service;
    private final int position;
    private final Target target;
    private final ColdStart coldStart;
    private final Workers workers;
    private final double[] cachedUntil;

    /** The times at which the work on the waiting requests will begin. */
    private final Queue<Double> waiting = new ArrayDeque<>();

    private boolean hasLostCache;
    private long currentSecond = -1;
    private int requestsInSecond;
    private int served;
    private double loadedAt;

    /**
     * Starts a process with an empty cache.
     *
     * @param position its place in the list of instances, which a replacement takes over
     */
    Server(Scenario scenario, int position, Target target, ColdStart coldStart) {
        this.scenario = scenario;
        this.service = scenario.service();
        this.position = position;
        this.target = target;
        this.coldStart = coldStart;
        workers = new Workers(service.workers());
        cachedUntil = new double[service.cache().map(Cache::keys).orElse(0)];
    }

    int position() {
        return position;
    }

    /**
     * Lists each server as often as its weight says, in the order of Spring's weighted supplier.
     */
    static List<Server> weighted(List<Server> servers) {
        List<Server> all = new ArrayList<>();
        for (int round = 0; round < Collections.max(servers.get(0).service.weights()); round++) {
            for (Server it : servers) {
                if (it.service.weightAt(it.position) > round) {
                    all.add(it);
                }
            }
        }
        return List.copyOf(all);
    }

    Target target() {
        return target;
    }

    /** Fills the cache as if the instance had been running for a long time. */
    void warmUp(Cache cache, Dice dice) {
        Background background = scenario.traffic().background();
        double goodShare = 1 - background.errorShare() - background.declinedShare();
        double rateOfKey = scenario.traffic().rate() * goodShare / service.instances() / cache.keys();
        double hitsPerMiss = rateOfKey * cache.timeToLive();
        for (int key = 0; key < cachedUntil.length; key++) {
            if (dice.chance(hitsPerMiss / (1 + hitsPerMiss))) {
                cachedUntil[key] = dice.uniform(0, cache.timeToLive());
            }
        }
    }

    boolean refusesConnections(double now) {
        return faultAt(now) instanceof Fault.Refusal;
    }

    private Fault faultAt(double now) {
        Incident incident = scenario.incident();
        return position < incident.sick() && incident.isActive(now) ? incident.fault() : Fault.NONE;
    }

    Answer answer(Request request) {
        double now = request.time();
        if (refusesConnections(now)) {
            return new Answer(Answer.REFUSED, now + AT_ONCE, false);
        }
        Fault fault = faultAt(now);
        if (fault instanceof Fault.WrongStatus wrong && request.luck() < wrong.share()) {
            return new Answer(wrong.status(), now + AT_ONCE, false);
        }
        if (fault instanceof Fault.Hang || fault instanceof Fault.HangAndPause && position == 0) {
            return Answer.NEVER;
        }
        Condition condition = scenario.condition().at(now);
        if (condition instanceof Condition.Rejections it && now >= it.from() && request.luck() < it.share()) {
            return new Answer(it.status(), now + AT_ONCE, false);
        }
        if (condition instanceof Condition.Timeouts it && now >= it.from() && request.luck() < it.share()) {
            return Answer.NEVER;
        }
        if (fault instanceof Fault.LostCache && !hasLostCache) {
            Arrays.fill(cachedUntil, 0);
            hasLostCache = true;
        }
        double awake = endOfPause(fault, now);
        if (request.status() != 200 && !scenario.traffic().background().isAfterWork()) {
            return Answer.of(request, awake + AT_ONCE);
        }
        if (exceedsRateLimit(now)) {
            return new Answer(429, awake + AT_ONCE, false);
        }
        if (service.cache().isPresent() && cachedUntil[request.cacheKey()] > now) {
            return Answer.of(request, awake + service.cache().get().hitSeconds());
        }
        if (isQueueFull(now)) {
            return new Answer(503, awake + AT_ONCE, false);
        }
        if (fault instanceof Fault.SlowErrors errors) {
            return new Answer(500, work(request, awake, errors.factor()).time(), false);
        }
        double slowness = fault instanceof Fault.Slow slow ? slow.factor() : 1;
        return work(request, awake, slowness * condition.slowness(request));
    }

    /** Returns the end of the current pause, or the current time if there is none. */
    private double endOfPause(Fault fault, double now) {
        double elapsed = now - scenario.incident().from();
        if (fault instanceof Fault.Pauses pauses) {
            double shifted = elapsed + position * PHASE * pauses.period();
            return now + Math.max(0, pauses.seconds() - shifted % pauses.period());
        }
        if (fault instanceof Fault.HangAndPause pause && elapsed >= pause.after()) {
            return now + Math.max(0, pause.after() + pause.seconds() - elapsed);
        }
        return now;
    }

    private boolean exceedsRateLimit(double now) {
        long second = (long) (now + position * PHASE);
        requestsInSecond = second == currentSecond ? requestsInSecond + 1 : 1;
        currentSecond = second;
        return requestsInSecond > service.rateLimit();
    }

    private boolean isQueueFull(double now) {
        while (!waiting.isEmpty() && waiting.element() <= now) {
            waiting.remove();
        }
        return waiting.size() >= service.queueLimit();
    }

    private Answer work(Request request, double awake, double slowness) {
        double now = request.time();
        if (served == 0) {
            loadedAt = now + coldStart.loadingSeconds();
        }
        double start = workers.nextStart(Math.max(awake, loadedAt));
        double dropTime =
                service.dropsAbandonedWork() ? now + scenario.traffic().timeout() : Scenario.FOR_EVER;
        if (start > dropTime) {
            return Answer.NEVER;
        }
        service.cache().ifPresent(it -> cachedUntil[request.cacheKey()] = now + it.timeToLive());
        double end = start + request.work() * slowness * coldStart.factorAfter(served++);
        workers.occupyUntil(Math.min(end, dropTime));
        if (start > now) {
            waiting.add(start);
        }
        return Answer.of(request, end);
    }
}
