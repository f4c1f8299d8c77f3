package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CallStatistics;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** A balancer, its clock, and instances that are known by their host names. */
final class BalancerFixture {
    /** Each call takes this long, so there are 100 in a second. */
    static final Duration CALL_TIME = Duration.ofMillis(10);

    final PriorityBalancer<String> balancer;

    /** Starts near the maximum, because {@code System.nanoTime()} may overflow. */
    long now = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    private final List<String> events = new ArrayList<>();
    private final Map<String, Outcome> outcomes = new HashMap<>();
    private final Map<String, Duration> times = new HashMap<>();

    BalancerFixture() {
        this(Rules.DEFAULT.ejectionTime(), true);
    }

    BalancerFixture(Duration ejectionTime, boolean isAdaptive) {
        balancer = new PriorityBalancer<>(
                "stock",
                BalancerFixture::target,
                new Random(1)::nextDouble,
                new Rules(true, isAdaptive, true, ejectionTime));
    }

    static Target target(String host) {
        return new Target(host, 80);
    }

    static String[] hosts(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + "-" + i).toArray(String[]::new);
    }

    static List<Target> targets(String... hosts) {
        return Arrays.stream(hosts).map(BalancerFixture::target).toList();
    }

    static Candidate<String> healthy(String host) {
        return Candidate.of(host, Priority.HEALTHY);
    }

    /** Returns a standby instance. Hosts that start with "us" get calls before the other ones. */
    static Candidate<String> standby(String host) {
        return healthy(host).withPriority(Priority.STANDBY, host.startsWith("us") ? 0 : 1);
    }

    static Candidate<String> lastResort(String host) {
        return Candidate.of(host, Priority.LAST_RESORT);
    }

    /** Returns the part of these hosts whose names begin with a prefix. */
    static double share(List<String> hosts, String prefix) {
        return hosts.stream().filter(it -> it.startsWith(prefix)).count() / (double) hosts.size();
    }

    @SafeVarargs
    final void list(Candidate<String>... candidates) {
        List<Candidate<String>> all = new ArrayList<>();
        for (Candidate<String> candidate : candidates) {
            all.add(candidate);
        }
        balancer.update(all, now);
    }

    /** Makes these hosts answer with an outcome from now on. All others succeed. */
    void answer(Outcome outcome, String... hosts) {
        Arrays.stream(hosts).forEach(host -> outcomes.put(host, outcome));
    }

    /** Makes the calls to a host take no time from now on. */
    void answerAtOnce(String host) {
        times.put(host, Duration.ZERO);
    }

    /** Makes each call to these hosts take this long from now on. */
    void answerAfter(Duration time, String... hosts) {
        Arrays.stream(hosts).forEach(host -> times.put(host, time));
    }

    void pass(Duration time) {
        now += time.toNanos();
    }

    Call<String> pick(String... tried) {
        return start(balancer.pick(targets(tried), now).orElseThrow());
    }

    private Call<String> start(String host) {
        Call.Listener log = Call.Listener.ofEvents(
                it -> events.add(it.kind() + " " + it.target().host()));
        return balancer.engine().start(host, balancer.count(host, now).andThen(log), now);
    }

    /** Makes one call after the other, and returns their hosts. */
    List<String> call(int count, String... tried) {
        List<String> hosts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Call<String> call = pick(tried);
            pass(times.getOrDefault(call.instance(), CALL_TIME));
            call.end(outcomes.getOrDefault(call.instance(), Outcome.SUCCESS), now);
            hosts.add(call.instance());
        }
        return hosts;
    }

    List<String> callFor(Duration time) {
        return call((int) time.dividedBy(CALL_TIME));
    }

    void failToConnect(ConnectionFailure failure, String... hosts) {
        Arrays.stream(hosts).forEach(host -> start(host).end(failure, now));
    }

    List<String> offer(CandidateSubset offer) {
        return balancer.offer(offer, now);
    }

    CallStatistics statistics(String host) {
        return balancer.snapshot(now).statistics().get(target(host));
    }

    /** Takes the events, and returns each as its kind and its host. */
    List<String> events() {
        List<String> taken = List.copyOf(events);
        events.clear();
        return taken;
    }
}
