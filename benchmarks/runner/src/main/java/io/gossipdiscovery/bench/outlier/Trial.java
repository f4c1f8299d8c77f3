package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.outlier.Calls.Call;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * One fault with one kind of traffic, for all contestants at the same time.
 *
 * @param service a name that no other trial has, so that no caller remembers an earlier fault
 */
record Trial(String service, Traffic traffic, Fault fault) {
    /** How long the calls go on after a fault that heals. */
    static final Duration AFTER_HEALING = Duration.ofSeconds(80);

    /** Time in which the callers get the plan. */
    private static final Duration PREPARATION = Duration.ofMillis(500);

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration PAUSE_INTERVAL = Duration.ofSeconds(15);
    private static final List<Contestant> CONTESTANTS = List.of(Contestant.values());

    /** All calls of a trial. */
    record Result(Traffic traffic, Fault fault, Map<Contestant, Calls> calls) {
        Calls all(Contestant contestant) {
            return calls.getOrDefault(contestant, new Calls(List.of()));
        }

        Calls duringFault(Contestant contestant) {
            return all(contestant).during(traffic.before, traffic.fault);
        }
    }

    /** A line of the plan. */
    private record Planned(Arrival arrival, Contestant contestant) {}

    Trial(Traffic traffic, Fault fault) {
        this(traffic.id() + "-" + fault.id(), traffic, fault);
    }

    /** Runs the trial. Writes each call and HAProxy's configuration to the directory. */
    Result run(Applications applications, long seed, Path directory) throws IOException {
        Duration length = traffic.before.plus(traffic.fault).plus(fault.heals() ? AFTER_HEALING : Duration.ZERO);
        List<Planned> plan = plan(length, seed);
        List<String> answers = play(applications, plan, directory, true);
        Result result = read(plan, answers, applications.ports(), directory);
        for (Contestant contestant : CONTESTANTS) {
            Calls before = result.all(contestant).during(Duration.ZERO, traffic.before);
            for (int i = 0; i < Applications.PROVIDERS; i++) {
                if (before.percentOf(i) == 0) {
                    throw new IllegalStateException(
                            pool(contestant) + ": provider " + i + " had no call before the fault");
                }
            }
        }
        return result;
    }

    /** Makes calls without the fault, so that the JVMs load and compile their code. */
    void rehearse(Applications applications, Duration length, Path directory) throws IOException {
        play(applications, plan(length, 0), directory, false);
    }

    private List<Planned> plan(Duration length, long seed) {
        List<Planned> plan = new ArrayList<>();
        int first = 0;
        for (Arrival arrival : Arrival.plan(traffic, fault, length, seed + service.hashCode())) {
            // The contestants take turns in being the first.
            first++;
            for (int i = 0; i < CONTESTANTS.size(); i++) {
                plan.add(new Planned(arrival, CONTESTANTS.get((first + i) % CONTESTANTS.size())));
            }
        }
        return plan;
    }

    private List<String> play(Applications applications, List<Planned> plan, Path directory, boolean hasFault)
            throws IOException {
        List<String> ports = applications.ports();
        toPools(applications, "PUT", ports, "?workers=" + traffic.workers);
        String health = "/pools/" + pool(Contestant.HAPROXY) + "/health";
        String answers;
        try (Haproxy proxy = Haproxy.start(directory.resolve(service + ".cfg"), ports, health)) {
            StringBuilder lines = new StringBuilder();
            plan.forEach(call -> lines.append(line(call, proxy)).append('\n'));
            long start = System.nanoTime() + PREPARATION.toNanos();
            CompletableFuture<String> played = applications.play(start, lines.toString());
            if (hasFault) {
                causeFault(applications, start + traffic.before.toNanos());
            }
            answers = played.join();
        }
        toPools(applications, "DELETE", ports, "");
        return answers.lines().toList();
    }

    private String line(Planned call, Haproxy proxy) {
        Arrival arrival = call.arrival();
        String target = call.contestant() == Contestant.HAPROXY
                ? "plain http://127.0.0.1:" + proxy.port()
                : traffic.caller(call.contestant(), arrival.caller()) + " http://" + service;
        return arrival.dueNanos() + " " + target + arrival.path(pool(call.contestant()));
    }

    private void causeFault(Applications applications, long start) {
        List<String> ports = applications.ports();
        List<String> faulty = fault == Fault.ALL_FAIL ? ports : ports.subList(0, 1);
        long end = start + traffic.fault.toNanos();
        if (fault == Fault.PAUSES) {
            for (long at = start; end - at > 0; at += PAUSE_INTERVAL.toNanos()) {
                setAt(at, applications, faulty, fault.state);
                setAt(at + PAUSE.toNanos(), applications, faulty, "HEALTHY");
            }
            return;
        }
        setAt(start, applications, faulty, fault.state);
        if (fault == Fault.COLD) {
            applications.offer(faulty.get(0), service, "127.0.0.2");
        }
        if (fault.heals()) {
            setAt(end, applications, faulty, "HEALTHY");
        }
    }

    private void setAt(long nanos, Applications applications, List<String> ports, String state) {
        RealCluster.pause(Duration.ofNanos(Math.max(0, nanos - System.nanoTime())));
        toPools(applications, "PUT", ports, "/state?to=" + state);
    }

    private void toPools(Applications applications, String method, List<String> ports, String end) {
        for (String port : ports) {
            for (Contestant contestant : CONTESTANTS) {
                applications.send(method, port, "/pools/" + pool(contestant) + end);
            }
        }
    }

    private String pool(Contestant contestant) {
        return service + "-" + contestant.id();
    }

    private Result read(List<Planned> plan, List<String> answers, List<String> ports, Path directory)
            throws IOException {
        Map<Contestant, List<Call>> lists = new EnumMap<>(Contestant.class);
        List<String> csv = new ArrayList<>(List.of("contestant,caller,due,late,nanos,status,provider"));
        for (int i = 0; i < plan.size(); i++) {
            Planned planned = plan.get(i);
            Call call = Call.parse(planned.arrival().dueNanos(), answers.get(i), ports);
            lists.computeIfAbsent(planned.contestant(), key -> new ArrayList<>())
                    .add(call);
            csv.add(String.join(
                    ",",
                    planned.contestant().id(),
                    Integer.toString(planned.arrival().caller()),
                    Long.toString(call.dueNanos()),
                    Long.toString(call.lateNanos()),
                    Long.toString(call.nanos()),
                    Integer.toString(call.status()),
                    Integer.toString(call.provider())));
        }
        Files.write(directory.resolve(service + ".csv"), csv);
        Map<Contestant, Calls> calls = new EnumMap<>(Contestant.class);
        lists.forEach((contestant, list) -> calls.put(contestant, new Calls(list)));
        return new Result(traffic, fault, calls);
    }
}
