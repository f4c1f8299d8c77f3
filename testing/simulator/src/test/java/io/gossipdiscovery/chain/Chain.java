package io.gossipdiscovery.chain;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.diagnosis.CallSurvey;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Applications that each call the next one through real load balancers, in virtual time. All nodes
 * know each other at once, so a run is cheap enough for high rates and for clusters beyond the
 * sample.
 */
final class Chain {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    final SplittableRandom random;
    final List<Replica> replicas = new ArrayList<>();

    /** False for the control, which balances by round robin. */
    boolean isAdaptive = true;

    /** False if the applications report only whom they call, as with Spring's own load balancer. */
    boolean countsCalls = true;

    /** The requests per second that the first application gets from outside. */
    double rate = 10;

    /** The time in seconds. */
    double now;

    private final List<String> applications;
    private final CatalogKeeper keeper = new CatalogKeeper();
    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::time));

    private record Event(double time, Runnable task) {}

    Chain(long seed, String... applications) {
        random = new SplittableRandom(seed);
        this.applications = List.of(applications);
        now = random.nextDouble(CallSeries.STEP_SECONDS);
        in(0, this::sendRequests);
    }

    Replica start(String application, String version) {
        int next = applications.indexOf(application) + 1;
        String callee = next < applications.size() ? applications.get(next) : "";
        Address address = Address.v4(0x0a000001 + replicas.size(), 7946);
        Instance instance = Instance.of(application, application + "-" + replicas.size(), address.host(), 80)
                .withVersion(version);
        Member member = new Member(
                NodeId.of(address, time(), 0),
                MemberStatus.ALIVE,
                1,
                Optional.of(new NodeMetadata(1, new TreeMap<>(), List.of(instance))));
        Replica started = new Replica(this, member, callee);
        replicas.add(started);
        keeper.update(members(), nanos());
        replicas.stream()
                .filter(it -> it == started || it.callee.equals(application))
                .forEach(it -> it.setCandidates(of(it.callee)));
        return started;
    }

    void start(String application, int count) {
        IntStream.range(0, count).forEach(any -> start(application, "1.4"));
    }

    List<Replica> of(String application) {
        return replicas.stream()
                .filter(it -> it.instance.service().equals(application))
                .toList();
    }

    <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    boolean chance(double share) {
        return random.nextDouble() < share;
    }

    private void sendRequests() {
        pick(of(applications.get(0))).serve(status -> {});
        in(random.nextExponential() / rate, this::sendRequests);
    }

    void in(double seconds, Runnable task) {
        events.add(new Event(now + seconds, task));
    }

    void run(double seconds) {
        double end = now + seconds;
        while (events.element().time <= end) {
            Event next = events.remove();
            now = next.time;
            next.task.run();
        }
        now = end;
    }

    long nanos() {
        return (long) (now * 1e9);
    }

    private Instant time() {
        return START.plusNanos(nanos());
    }

    private List<Member> members() {
        return replicas.stream().map(it -> it.member).toList();
    }

    /** Returns what the page shows about the calls. */
    Diagnosis look() {
        CallSurvey survey = new CallSurvey(members(), keeper.catalog(), any -> false, time());
        List<Member> asked = survey.toAsk();
        replicas.stream()
                .filter(it -> asked.contains(it.member))
                .forEach(it -> survey.addResponse(it.member, it.calls.answer(survey.phase(), nanos())));
        return survey.evaluate();
    }
}
