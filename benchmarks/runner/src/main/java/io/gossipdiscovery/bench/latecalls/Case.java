package io.gossipdiscovery.bench.latecalls;

import io.gossipdiscovery.bench.latecalls.Request.Kind;
import io.gossipdiscovery.bench.outlier.Calls.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A service, its callers, and what happens to its first instance. */
enum Case {
    /** One of three instances has leaked its pool, and answers 500 after 2 s. */
    LEAK(new Service(3, 20, "LEAKED", 20), Callers.blocking(1, 5)),
    /** One of two instances is 30 times slower, and 5 % of all answers are 404. */
    SLOW(new Service(2, 50, "VERY_SLOW", 20), Callers.blocking(1, 5)),
    /** Bursts of 200 calls need 8 of their 10 s, and each follows a few timeouts. */
    BURSTS(new Service(2, 10, "HANGS_A_FEW", 10), Callers.blocking(1, 10)),
    /** One of two instances is a release that answers 404 at once, among bursts of slow calls. */
    RELEASE(new Service(2, 50, "NOT_FOUND", 20), Callers.blocking(1, 10)),
    /** One of two instances hangs at 65 % load, and Reactor cancels calls of 300 ms after 1 s. */
    CANCELLED(new Service(2, 3, "STOPPED", 15), Callers.reactive("bench.cancel-after=1s")),
    /** One of two instances hangs at 65 % load, and a fifth of the calls is cached. */
    CACHED(new Service(2, 5, "STOPPED", 20), Callers.blocking(1, 2)),
    /** The instances are healthy, but the caller's own pool is exhausted at 107 % load. */
    OWN_POOL(new Service(2, 10, "HEALTHY", 20), Callers.reactive("bench.cancel-after=5s", "bench.connections=3")),
    /** Twenty quiet callers have seen a cold start. One of two instances hangs, and the other can serve 70 %. */
    QUIET(new Service(2, 3, "STOPPED", 25), Callers.blocking(20, 5));

    /**
     * The instances that each contestant has for itself.
     *
     * @param workers number of calls on which an instance works at the same time
     * @param fault the state that the workers of the first instance get. See {@code Workers.State} of the application
     * @param faultSecond when the fault begins. Earlier calls do not count
     */
    record Service(int instances, int workers, String fault, int faultSecond) {
        boolean hasFault() {
            return !fault.equals("HEALTHY");
        }
    }

    /**
     * The application of each contestant.
     *
     * @param count number of callers for which it stands. Each calls the instances by a service name of its own, and so
     *     has a load balancer of its own. Twenty applications would need too much of the CPU
     */
    record Callers(int count, boolean areReactive, List<String> properties) {
        static Callers blocking(int count, int timeoutSeconds) {
            return new Callers(count, false, List.of("spring.http.clients.read-timeout=" + timeoutSeconds + "s"));
        }

        static Callers reactive(String... properties) {
            return new Callers(1, true, List.of(properties));
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    final Service service;

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    final Callers callers;

    Case(Service service, Callers callers) {
        this.service = service;
        this.callers = callers;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String caller(Contestant contestant) {
        return id() + "-" + contestant.id();
    }

    /** Returns the calls of all callers in the order of their times. */
    List<Request> plan(SplittableRandom random) {
        Stream<Request> requests = switch (this) {
            case LEAK -> steady(random, 80, 51, 20, 0.3);
            case SLOW ->
                steady(random, 80, 20, 20, 0.3).map(it -> random.nextDouble() < 0.05 ? it.as(Kind.MISSING) : it);
            case BURSTS -> bursts(random);
            case RELEASE ->
                Stream.concat(
                        steady(random, 20, 5, 20, 0.3),
                        at(IntStream.of(25, 40, 55, 70, 85), second -> burst(random, second, 33, 0.1, 4_000)));
            case CANCELLED -> steady(random, 70, 13, 300, 0.1);
            case CACHED -> steady(random, 80, 32, 254, 0.3).map(it -> random.nextDouble() < 0.2 ? it.times(0.01) : it);
            case OWN_POOL -> steady(random, 80, 11.5, 558, 0.1);
            case QUIET -> steady(random, 110, 7.4, 580, 0.3).map(it -> it.second() < 7 ? it.times(2.2) : it);
        };
        return requests.sorted(Comparator.comparingDouble(Request::second)).toList();
    }

    /** Returns whether a call has failed, or has been served by the slow instance. */
    boolean isLost(Request request, Call call) {
        if (request.kind() == Kind.MISSING) {
            return call.status() != 404;
        }
        return !call.isOk() || (this == SLOW && call.provider() == 0);
    }

    /** Before the first two bursts, the instance answers other calls while a few hang. Before the last one, it gets none. */
    private static Stream<Request> bursts(SplittableRandom random) {
        Stream<Request> usual = steady(random, 107, 2.6, 800, 0.1).filter(it -> it.second() < 78 || it.second() > 101);
        Stream<Request> hanging = Stream.concat(
                at(IntStream.of(14, 44), second -> burst(random, second, 8, 0.02, 800)), burst(random, 79, 12, 1, 800));
        Stream<Request> bursts = at(IntStream.of(25, 55, 100), second -> burst(random, second, 200, 0.002, 780));
        return Stream.of(usual, hanging.map(it -> it.as(Kind.UNLUCKY)), bursts).flatMap(Function.identity());
    }

    /** Returns calls at random, independent times. */
    private static Stream<Request> steady(
            SplittableRandom random, int seconds, double perSecond, double millis, double sigma) {
        List<Request> requests = new ArrayList<>();
        for (double second = 0; second < seconds; second += random.nextExponential() / perSecond) {
            requests.add(work(random, second, millis, sigma));
        }
        return requests.stream();
    }

    private static Stream<Request> burst(
            SplittableRandom random, double second, int calls, double gapSeconds, double millis) {
        return IntStream.range(0, calls).mapToObj(i -> work(random, second + i * gapSeconds, millis, 0.1));
    }

    private static Stream<Request> at(IntStream seconds, Function<Integer, Stream<Request>> requests) {
        return seconds.boxed().flatMap(requests);
    }

    /** The work is log-normal, with the given mean. */
    private static Request work(SplittableRandom random, double second, double millis, double sigma) {
        return new Request(second, millis * Math.exp(sigma * random.nextGaussian() - sigma * sigma / 2), Kind.WORK);
    }
}
