package io.gossipdiscovery.system;

import io.gossipdiscovery.calls.Dice;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Unresponsive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** One application calls instances of unlimited capacity, with the starter alone. Times are in seconds. */
final class CallingRun {
    static final double READ_TIMEOUT = 2;

    /** How a call ends, and after which time. */
    record End(Kind kind, double seconds) {
        static final End FAST = new End(Kind.ANSWER, 0.005);
        static final End TIMEOUT = new End(Kind.TIMEOUT, READ_TIMEOUT);
    }

    enum Kind {
        ANSWER,
        PROXY_ERROR,
        TIMEOUT,
        NO_CONNECTION,
        NO_HANDSHAKE,
        /** The call is cancelled, breaks off or waits for ever, so the client reports nothing. */
        UNREPORTED
    }

    record Call(double time, Program program, End end) {}

    final World world;
    final Dice dice;
    final List<NodeProcess> instances;
    final RoundRobinCaller caller;
    final List<Call> calls = new ArrayList<>();
    final Set<Unresponsive> everReported = new HashSet<>();

    /** How all calls to a faulty instance end. */
    final Map<Program, End> faults = new HashMap<>();

    /** The instances that the caller has ever named as outliers. */
    final Set<Target> everNamed = new HashSet<>();

    private final NodeProcess process;

    CallingRun(long seed, int count) {
        world = new World(seed);
        dice = new Dice(seed);
        instances = Stream.generate(() -> world.platform.startProvider(Platform.ORDERS))
                .limit(count)
                .toList();
        process = world.platform.startProvider("shop");
        caller = new RoundRobinCaller(process, Platform.ORDERS);
        process.answers.add(caller.balancer);
        process.every(1000, () -> everReported.addAll(caller.reported));
        process.every(1000, () -> everNamed.addAll(caller.balancer.faults().keySet()));
        world.cluster.runFor(Duration.ofSeconds(20));
    }

    Program program(int instance) {
        return world.program(instances.get(instance).host);
    }

    double now() {
        return world.now().toNanos() / 1e9;
    }

    /**
     * Makes calls at a rate, for a time.
     *
     * @param isRegular whether the calls have equal gaps, as those of a load generator do, or random ones
     * @param request gives the end of the request with a number, if its instance is healthy
     */
    List<Call> run(double rate, boolean isRegular, double seconds, IntFunction<End> request) {
        int first = calls.size();
        double end = now() + seconds;
        while (now() < end) {
            call(request.apply(calls.size()));
            world.cluster.runFor(duration(isRegular ? 1 / rate : dice.gap(rate)));
        }
        return List.copyOf(calls.subList(first, calls.size()));
    }

    private void call(End ifHealthy) {
        Program program = caller.choose().orElseThrow();

        End end = faults.getOrDefault(program, ifHealthy);
        calls.add(new Call(now(), program, end));
        var call = caller.start(program);
        world.in(duration(end.seconds), () -> {
            switch (end.kind) {
                case ANSWER -> call.end(Outcome.SUCCESS, process.nanoTime());
                case PROXY_ERROR -> call.end(Outcome.UNAVAILABLE, process.nanoTime());
                case TIMEOUT -> call.end(Outcome.TIMEOUT, process.nanoTime());
                case NO_CONNECTION -> call.end(ConnectionFailure.REFUSED, process.nanoTime());
                case NO_HANDSHAKE -> call.end(ConnectionFailure.TLS, process.nanoTime());
                case UNREPORTED -> {}
            }
        });
    }

    static long count(List<Call> calls, Program program) {
        return calls.stream().filter(it -> it.program == program).count();
    }

    static double share(List<Call> calls, Program program) {
        return (double) count(calls, program) / calls.size();
    }

    private static Duration duration(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
