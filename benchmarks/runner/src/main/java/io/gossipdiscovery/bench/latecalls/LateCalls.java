package io.gossipdiscovery.bench.latecalls;

import io.gossipdiscovery.bench.calls.Machine;
import io.gossipdiscovery.bench.latecalls.Trial.Result;
import io.gossipdiscovery.bench.outlier.Applications;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs all cases side by side, and counts the failed or slow calls of each contestant. */
public final class LateCalls implements Benchmark {
    /** The number of the repetition that only warms up the JVMs. */
    private static final int REHEARSAL = 0;

    private static final Duration REHEARSAL_TIME = Duration.ofSeconds(6);

    private static final List<String> CALLERS = List.of("management.endpoints.web.exposure.include=gossip");

    @Override
    public List<Row> run() throws Exception {
        List<Case> cases = Benchmark.faults(List.of(Case.values()), Case::id);
        int repeats = Benchmark.repeats(3);
        long seed = Long.getLong("bench.seed", 1);
        Path directory =
                Files.createDirectories(Path.of(System.getProperty("bench.directory"), "runner/target/late-calls"));
        Map<Case, List<Result>> results = new EnumMap<>(Case.class);
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Applications applications = new Applications("webclient", CALLERS)) {
            Map<Case, List<Trial>> trials = prepare(applications, cases, repeats);
            rehearse(threads, trials);
            for (int repetition = 1; repetition <= repeats; repetition++) {
                System.out.println("repetition " + repetition + " of " + repeats + ", seed " + seed);
                Map<Case, Future<Result>> running = new EnumMap<>(Case.class);
                for (Map.Entry<Case, List<Trial>> it : trials.entrySet()) {
                    Trial trial = it.getValue().get(repetition);
                    running.put(it.getKey(), threads.submit(() -> trial.run(seed, directory)));
                }
                for (Map.Entry<Case, Future<Result>> it : running.entrySet()) {
                    Result result = it.getValue().get();
                    results.computeIfAbsent(it.getKey(), any -> new ArrayList<>())
                            .add(result);
                    System.out.println(row(it.getKey(), List.of(result)));
                }
                System.out.printf(Locale.ROOT, "load average %.1f%n%n", Machine.loadAverage());
            }
        } finally {
            threads.shutdownNow();
        }
        return results.entrySet().stream()
                .map(it -> row(it.getKey(), it.getValue()))
                .toList();
    }

    /** Offers all services and starts all callers, so that this takes no CPU from a trial. */
    private static Map<Case, List<Trial>> prepare(Applications applications, List<Case> cases, int repeats) {
        Map<Case, List<Trial>> trials = new EnumMap<>(Case.class);
        for (Case what : cases) {
            List<Trial> its = IntStream.rangeClosed(REHEARSAL, repeats)
                    .mapToObj(it -> new Trial(applications, what, it))
                    .toList();
            its.forEach(Trial::offer);
            trials.put(what, its);
            List<String> services =
                    its.stream().flatMap(it -> it.services().stream()).toList();
            for (Contestant contestant : Contestant.values()) {
                List<String> properties = new ArrayList<>(what.callers.properties());
                properties.add(contestant.property());
                applications.startCaller(what.caller(contestant), what.callers.areReactive(), services, properties);
            }
        }
        return trials;
    }

    private static void rehearse(ExecutorService threads, Map<Case, List<Trial>> trials)
            throws InterruptedException, ExecutionException {
        List<Future<?>> running = new ArrayList<>();
        trials.values()
                .forEach(
                        it -> running.add(threads.submit(() -> it.get(REHEARSAL).rehearse(REHEARSAL_TIME))));
        for (Future<?> it : running) {
            it.get();
        }
    }

    private static Row row(Case what, List<Result> results) {
        double control = mean(results, Result::roundRobin);
        long disturbed = results.stream().filter(Result::isDisturbed).count();
        return Row.of(
                String.format(Locale.ROOT, "%s: failed or slow calls of %.0f", what.id(), mean(results, Result::calls)),
                "round robin %s, starter %s, ratio %s, named %s%s",
                figures(results, Result::roundRobin),
                figures(results, Result::starter),
                control == 0 ? "none" : String.format(Locale.ROOT, "%.2f", mean(results, Result::starter) / control),
                results.stream().map(LateCalls::named).toList(),
                disturbed == 0 ? "" : ", but the machine delayed the calls in " + disturbed + " of " + results.size());
    }

    private static String figures(List<Result> results, ToLongFunction<Result> figure) {
        return String.format(
                Locale.ROOT,
                "%.1f %s",
                mean(results, figure),
                results.stream().map(figure::applyAsLong).toList());
    }

    private static double mean(List<Result> results, ToLongFunction<Result> figure) {
        return results.stream().mapToLong(figure).average().orElseThrow();
    }

    private static String named(Result result) {
        return result.named().isEmpty()
                ? "none"
                : result.named().entrySet().stream()
                        .map(it -> it.getKey() + " after " + it.getValue() + " s")
                        .collect(Collectors.joining(" and "));
    }
}
