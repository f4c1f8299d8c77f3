package io.gossipdiscovery.bench.latecalls;

import io.gossipdiscovery.bench.latecalls.Request.Kind;
import io.gossipdiscovery.bench.outlier.Applications;
import io.gossipdiscovery.bench.outlier.Calls;
import io.gossipdiscovery.bench.outlier.Calls.Call;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One repetition of a case, for both contestants at the same time. */
final class Trial {
    /** Time in which the callers get the plan. */
    private static final Duration PREPARATION = Duration.ofSeconds(2);

    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(2);

    /** How long a provider keeps a call that hangs. It is longer than the timeout of any caller. */
    private static final int MAX_WAIT_SECONDS = 12;

    /**
     * The calls that count, and how many of them each contestant has lost.
     *
     * @param named the seconds after the start of the fault at which a caller first reported each finding
     * @param isDisturbed whether the machine was so busy that calls started late
     */
    record Result(long calls, long roundRobin, long starter, Map<String, Long> named, boolean isDisturbed) {}

    private record Planned(Request request, Contestant contestant, int caller) {}

    private record Ended(Planned planned, Call call) {}

    private final Applications applications;
    private final Case what;
    private final String name;
    private final List<String> ports;

    Trial(Applications applications, Case what, int repetition) {
        this.applications = applications;
        this.what = what;
        // With a name of its own, no load balancer remembers an earlier repetition.
        name = what.id() + "-" + repetition;
        ports = applications.ports().subList(0, what.service.instances());
    }

    /** Returns the name by which each caller calls the instances. */
    List<String> services() {
        return IntStream.range(0, what.callers.count()).mapToObj(this::service).toList();
    }

    private String service(int caller) {
        return name + "-" + caller;
    }

    void offer() {
        ports.forEach(port -> services().forEach(service -> applications.offer(port, service, "127.0.0.1")));
    }

    /** Makes the first calls without the fault, so that the JVMs load and compile their code. */
    void rehearse(Duration length) {
        List<Planned> plan = plan(0).stream()
                .filter(it -> it.request().dueNanos() < length.toNanos())
                .toList();
        createPools();
        applications
                .play(System.nanoTime() + PREPARATION.toNanos(), lines(plan))
                .join();
        toPools("DELETE", ports, "");
    }

    /** Runs the trial, and writes each call to a file in the directory. */
    Result run(long seed, Path directory) throws IOException {
        List<Planned> plan = plan(seed);
        String lines = lines(plan);
        createPools();
        long start = System.nanoTime() + PREPARATION.toNanos();
        long fault = start + Duration.ofSeconds(what.service.faultSecond()).toNanos();
        CompletableFuture<String> played = applications.play(start, lines);
        RealCluster.pause(Duration.ofNanos(Math.max(0, fault - System.nanoTime())));
        toPools("PUT", ports.subList(0, 1), "/state?to=" + what.service.fault());
        Map<String, Long> named = scrapeUntil(played, fault);
        List<String> answers = played.join().lines().toList();
        toPools("DELETE", ports, "");
        List<Ended> ended = IntStream.range(0, plan.size())
                .mapToObj(i ->
                        new Ended(plan.get(i), Call.parse(plan.get(i).request().dueNanos(), answers.get(i), ports)))
                .toList();
        write(ended, directory.resolve(name + ".csv"));
        Result result = count(ended, named);
        if (!result.isDisturbed()) {
            requireAllInstances(ended);
        }
        return result;
    }

    private List<Planned> plan(long seed) {
        SplittableRandom random = new SplittableRandom(seed + name.hashCode());
        List<Planned> plan = new ArrayList<>();
        for (Request request : what.plan(random)) {
            int caller = random.nextInt(what.callers.count());
            // Neither contestant is always the first.
            boolean isFirst = random.nextBoolean();
            plan.add(new Planned(request, isFirst ? Contestant.STARTER : Contestant.ROUND_ROBIN, caller));
            plan.add(new Planned(request, isFirst ? Contestant.ROUND_ROBIN : Contestant.STARTER, caller));
        }
        return plan;
    }

    private String lines(List<Planned> plan) {
        return plan.stream()
                .map(it -> it.request().dueNanos() + " " + what.caller(it.contestant()) + " http://"
                        + service(it.caller()) + it.request().path(pool(it.contestant())))
                .collect(Collectors.joining("\n"));
    }

    private Map<String, Long> scrapeUntil(CompletableFuture<?> played, long faultNanos) {
        Map<String, Long> named = new LinkedHashMap<>();
        while (!played.isDone()) {
            for (String line : applications.named(what.caller(Contestant.STARTER), services())) {
                String[] words = line.split(" ", -1);
                boolean isFaulty = what.service.hasFault() && words[1].equals(ports.get(0));
                named.putIfAbsent(
                        (isFaulty ? "the faulty one as " : "A HEALTHY ONE as ") + words[0],
                        Duration.ofNanos(System.nanoTime() - faultNanos).toSeconds());
            }
            RealCluster.pause(SCRAPE_INTERVAL);
        }
        return named;
    }

    /** A caller that did not know all instances before the fault would make the figures meaningless. */
    private void requireAllInstances(List<Ended> ended) {
        for (Contestant contestant : Contestant.values()) {
            long instances = ended.stream()
                    .filter(it ->
                            it.planned().contestant() == contestant && it.call().isOk())
                    .filter(it -> it.planned().request().second() < what.service.faultSecond())
                    .map(it -> it.call().provider())
                    .distinct()
                    .count();
            if (instances != ports.size()) {
                throw new IllegalStateException(
                        pool(contestant) + ": only " + instances + " instances answered before the fault");
            }
        }
    }

    private Result count(List<Ended> ended, Map<String, Long> named) {
        List<Ended> counted = ended.stream()
                .filter(it -> it.planned().request().second() >= what.service.faultSecond())
                .filter(it -> it.planned().request().kind() != Kind.UNLUCKY)
                .toList();
        return new Result(
                counted.size() / Contestant.values().length,
                lost(counted, Contestant.ROUND_ROBIN),
                lost(counted, Contestant.STARTER),
                named,
                new Calls(counted.stream().map(Ended::call).toList()).areLate());
    }

    private long lost(List<Ended> counted, Contestant contestant) {
        return counted.stream()
                .filter(it -> it.planned().contestant() == contestant)
                .filter(it -> what.isLost(it.planned().request(), it.call()))
                .count();
    }

    private static void write(List<Ended> ended, Path file) throws IOException {
        List<String> csv = new ArrayList<>(List.of("contestant,caller,kind,due,late,nanos,status,provider"));
        for (Ended it : ended) {
            Planned planned = it.planned();
            Call call = it.call();
            csv.add(planned.contestant().id() + "," + planned.caller() + ","
                    + planned.request().kind() + ","
                    + call.dueNanos() + "," + call.lateNanos() + "," + call.nanos() + "," + call.status() + ","
                    + call.provider());
        }
        Files.write(file, csv);
    }

    private void createPools() {
        toPools("PUT", ports, "?workers=" + what.service.workers() + "&maxWaitSeconds=" + MAX_WAIT_SECONDS);
    }

    private void toPools(String method, List<String> providers, String end) {
        for (String port : providers) {
            for (Contestant contestant : Contestant.values()) {
                applications.send(method, port, "/pools/" + pool(contestant) + end);
            }
        }
    }

    private String pool(Contestant contestant) {
        return name + "-" + contestant.id();
    }
}
