package io.gossipdiscovery.routing;

import io.gossipdiscovery.routing.Balancer.Call;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallHistory.Target;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Callers and instances in virtual time. Calls arrive at random. Each instance has some workers and
 * a queue, and also finishes the calls that nobody waits for any more. Times are in seconds.
 */
final class CallSimulation {
    static final double TIMEOUT = 5;
    private static final double HEALTHY_BEFORE = 20;

    /** Number of calls after which a cold instance has its full speed. */
    private static final int COLD_CALLS = 2000;

    private final Traffic traffic;
    private final Fault fault;
    private final Fleet fleet;
    private final Random random;
    private final List<Integer> numbers;
    private final List<Target> targets;
    private final List<Server> servers = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::time));
    private final double meanWork;
    private final boolean isAdaptive;
    private Result result;
    private double now;
    private boolean isFaulty;

    enum Traffic {
        BUSY(3, 50, 4, 40),
        QUIET(10, 2, 1, 60);

        final int callers;
        final double callsPerSecond;
        final int workers;
        final double seconds;

        Traffic(int callers, double callsPerSecond, int workers, double seconds) {
            this.callers = callers;
            this.callsPerSecond = callsPerSecond;
            this.workers = workers;
            this.seconds = seconds;
        }
    }

    /** What goes wrong. Unless the name says otherwise, it concerns the first instance. */
    enum Fault {
        NONE(0.3),
        ERRORS(0.3),
        A_FIFTH_FAILS(0.3),
        SLOW(0.3),
        HANGS(0.3),
        /** The callers give up after 1 s, and report no end. */
        HANGS_AND_CALLS_ARE_CANCELLED(0.3),
        PAUSES(0.3),
        COLD(0.3),
        ALL_RESTART_COLD(0.3),
        NOT_FOUND(0.3),
        ALL_FAIL_HALF(0.3),
        ONE_ENDPOINT_FAILS_ON_ALL(0.3),
        ONE_ENDPOINT_IS_SLOW_ON_ALL(0.15),
        LONG_POLLS(0.3),
        FULL(0.85),
        FULL_AND_ERRORS(0.85),
        OVERFULL_AND_ERRORS(0.95),
        FULL_AND_SLOW(0.85),
        FULL_AND_ONE_ENDPOINT_FAILS_ON_ALL(0.85);

        final double load;

        Fault(double load) {
            this.load = load;
        }
    }

    /** The calls that have started in a period. */
    static final class Result {
        final List<Double> times = new ArrayList<>();
        final int[] calls = new int[10];
        int failed;

        double failedShare() {
            return failed / (double) times.size();
        }

        double share(int instance) {
            return calls[instance] / (double) Arrays.stream(calls).sum();
        }

        double p99() {
            return times.stream().sorted().toList().get((int) (times.size() * 0.99));
        }
    }

    private record Event(double time, Runnable action) {}

    CallSimulation(Traffic traffic, Fault fault, int instances, boolean isAdaptive, long seed) {
        this.traffic = traffic;
        this.fault = fault;
        this.isAdaptive = isAdaptive;
        fleet = new Fleet(instances);
        random = new Random(seed);
        numbers = IntStream.range(0, instances).boxed().toList();
        targets = numbers.stream().map(Fleet::target).toList();
        numbers.forEach(number -> servers.add(new Server(0)));
        double rate = traffic.callers * traffic.callsPerSecond;
        meanWork = fault.load * traffic.workers * instances / rate;
        result = new Result();
        for (int i = 0; i < traffic.callers; i++) {
            new Caller().callLater();
        }
        run(HEALTHY_BEFORE, result);
    }

    /** Starts the fault, and adds the calls during it to the result. */
    void runFault(Result sum) {
        isFaulty = true;
        double seconds = traffic.seconds;
        if (fault == Fault.COLD) {
            restart(0);
        } else if (fault == Fault.ALL_RESTART_COLD) {
            numbers.forEach(number -> at(now + 60 * number, () -> restart(number)));
            seconds = 60 * numbers.size();
        }
        run(seconds, sum);
        run(TIMEOUT, new Result());
    }

    /** Ends the fault, and adds the calls of the 10 s that follow the given time to the result. */
    void runHealed(double after, Result sum) {
        isFaulty = false;
        run(after, new Result());
        run(10, sum);
    }

    private void restart(int number) {
        fleet.start(number);
        servers.set(number, new Server(COLD_CALLS));
    }

    private void run(double seconds, Result sum) {
        result = sum;
        double end = now + seconds;
        while (events.element().time < end) {
            Event event = events.remove();
            now = event.time;
            event.action.run();
        }
        now = end;
    }

    private void at(double time, Runnable action) {
        events.add(new Event(time, action));
    }

    private long nanos() {
        // Starts near the maximum, because System.nanoTime() may overflow.
        return Long.MAX_VALUE - 30_000_000_000L + (long) (now * 1e9);
    }

    private boolean has(Fault... any) {
        return isFaulty && Arrays.asList(any).contains(fault);
    }

    private boolean happens(double probability) {
        return random.nextDouble() < probability;
    }

    private Outcome outcomeAt(int number) {
        boolean fails =
                number == 0 && has(Fault.ERRORS, Fault.FULL_AND_ERRORS, Fault.OVERFULL_AND_ERRORS)
                        || number == 0 && has(Fault.A_FIFTH_FAILS) && happens(0.2)
                        || has(Fault.ALL_FAIL_HALF) && happens(0.5)
                        || has(
                                        Fault.ONE_ENDPOINT_FAILS_ON_ALL,
                                        Fault.FULL_AND_ONE_ENDPOINT_FAILS_ON_ALL)
                                && happens(0.1);
        if (fails) {
            return Outcome.ERROR;
        }
        return number == 0 && has(Fault.NOT_FOUND) ? Outcome.DECLINED : Outcome.SUCCESS;
    }

    /** Returns when the instance has done the work of a call that arrives now. */
    private double finishAt(int number) {
        if (number == 0 && has(Fault.HANGS, Fault.HANGS_AND_CALLS_ARE_CANCELLED)) {
            return Double.MAX_VALUE;
        }
        double work = meanWork * Math.exp(0.5 * random.nextGaussian() - 0.125);
        if (number == 0 && has(Fault.SLOW, Fault.FULL_AND_SLOW)) {
            work *= 10;
        }
        if (has(Fault.ONE_ENDPOINT_IS_SLOW_ON_ALL) && happens(0.02)) {
            work *= 50;
        }
        boolean isPaused = number == 0 && has(Fault.PAUSES) && now % 15 < 2;
        return servers.get(number).add(isPaused ? now + 2 - now % 15 : now, work);
    }

    private final class Server {
        final PriorityQueue<Double> freeAt = new PriorityQueue<>();
        int coldCalls;

        Server(int coldCalls) {
            this.coldCalls = coldCalls;
            IntStream.range(0, traffic.workers).forEach(worker -> freeAt.add(0.0));
        }

        double add(double earliest, double work) {
            double slowness = Math.pow(10, coldCalls / (double) COLD_CALLS);
            coldCalls = Math.max(0, coldCalls - 1);
            double end = Math.max(earliest, freeAt.remove()) + work * slowness;
            freeAt.add(end);
            return end;
        }
    }

    private final class Caller {
        final Balancer balancer =
                new Balancer(Duration.ofMinutes(1), new Random(random.nextLong())::nextDouble);
        int turn = random.nextInt(1000);

        void callLater() {
            at(now - Math.log(1 - random.nextDouble()) / traffic.callsPerSecond, this::call);
        }

        void call() {
            callLater();
            balancer.update(fleet.catalog(), Fleet.SERVICE, nanos());
            int number =
                    isAdaptive
                            ? balancer.choose(numbers, targets::get, nanos())
                            : turn++ % numbers.size();
            Call call = balancer.start(targets.get(number), nanos());
            if (has(Fault.LONG_POLLS) && happens(0.05)) {
                at(now + 30, () -> call.end(Outcome.SUCCESS, nanos()));
                return;
            }
            Outcome answer = outcomeAt(number);
            double took = answer == Outcome.SUCCESS ? finishAt(number) - now : 0.001;
            Outcome outcome = took > TIMEOUT ? Outcome.TIMEOUT : answer;
            result.calls[number]++;
            result.times.add(Math.min(took, TIMEOUT));
            result.failed += outcome == Outcome.SUCCESS ? 0 : 1;
            if (took < 1 || !has(Fault.HANGS_AND_CALLS_ARE_CANCELLED) || number > 0) {
                at(now + Math.min(took, TIMEOUT), () -> call.end(outcome, nanos()));
            }
        }
    }
}
