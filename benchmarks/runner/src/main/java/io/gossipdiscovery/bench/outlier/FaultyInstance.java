package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.calls.Machine;
import io.gossipdiscovery.bench.outlier.Trial.Result;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs each fault with busy and with quiet callers, and writes the tables and the chart. */
public final class FaultyInstance implements Benchmark {
    private static final Trial REHEARSAL = new Trial("rehearsal", Traffic.BUSY, Fault.BROKEN_ENDPOINT);
    private static final Duration REHEARSAL_TIME = Duration.ofSeconds(15);

    /** Number of quiet trials that run beside one busy trial. */
    private static final int QUIET_TRIALS = 2;

    /** Has one value for the end of each trial. */
    private final DoubleSummaryStatistics loadAverage = new DoubleSummaryStatistics();

    public static boolean isInstalled() {
        return Machine.hasProgram("haproxy");
    }

    /** Returns the directory with {@code tables.md}, the charts, and each call of each trial. */
    public static Path directory() {
        return Path.of(System.getProperty("bench.directory"), "runner/target/outlier")
                .normalize();
    }

    @Override
    public List<Row> run() throws Exception {
        if (!isInstalled()) {
            return List.of(Row.of("a faulty instance", "skipped: haproxy is not on the PATH"));
        }
        List<Fault> faults = Benchmark.faults(List.of(Fault.values()), Fault::id);
        long seed = Long.getLong("bench.seed", 1);
        List<Trial> trials = new ArrayList<>();
        for (Traffic traffic : Traffic.values()) {
            faults.forEach(fault -> trials.add(new Trial(traffic, fault)));
        }
        Files.createDirectories(directory());
        List<Result> results;
        try (Applications applications = new Applications("calls", List.of("spring.http.clients.read-timeout=5s"))) {
            prepare(applications, trials);
            REHEARSAL.rehearse(applications, REHEARSAL_TIME, directory());
            results = measure(applications, trials, seed);
        }
        String tables = describeRun(seed) + "\n\n" + Tables.of(results) + "\n";
        System.out.println("\n" + tables);
        Files.writeString(directory().resolve("tables.md"), tables);
        new Chart(results).write(directory());
        return List.of(
                Row.of("a faulty instance: missed goals", "%d", Tables.missed(tables)),
                Row.of("a faulty instance: trials that are not valid", "%d", Tables.invalid(tables)),
                Row.of("a faulty instance: tables and charts", "%s", directory()));
    }

    /** Offers all services and starts all callers, so that this takes no CPU from a trial. */
    private static void prepare(Applications applications, List<Trial> measured) {
        List<Trial> trials = new ArrayList<>(measured);
        trials.add(REHEARSAL);
        for (String port : applications.ports()) {
            trials.forEach(trial -> applications.offer(port, trial.service(), "127.0.0.1"));
        }
        for (Traffic traffic : Traffic.values()) {
            List<String> services = trials.stream()
                    .filter(it -> it.traffic() == traffic)
                    .map(Trial::service)
                    .toList();
            for (int i = 0; i < traffic.callers; i++) {
                for (Contestant choice : EnumSet.complementOf(EnumSet.of(Contestant.HAPROXY))) {
                    applications.startCaller(traffic.caller(choice, i), false, services, choice.properties());
                }
            }
        }
    }

    private List<Result> measure(Applications applications, List<Trial> trials, long seed) throws Exception {
        ExecutorService busy = Executors.newSingleThreadExecutor();
        ExecutorService quiet = Executors.newFixedThreadPool(QUIET_TRIALS);
        try {
            List<Future<Result>> running = new ArrayList<>();
            for (Trial trial : trials) {
                ExecutorService threads = trial.traffic() == Traffic.BUSY ? busy : quiet;
                running.add(threads.submit(() -> ended(trial.run(applications, seed, directory()))));
            }
            List<Result> results = new ArrayList<>();
            for (Future<Result> result : running) {
                results.add(result.get());
            }
            return results;
        } finally {
            busy.shutdownNow();
            quiet.shutdownNow();
        }
    }

    private synchronized Result ended(Result result) {
        double load = Machine.loadAverage();
        loadAverage.accept(load);
        System.out.printf(
                Locale.ROOT, "%s %s load average %.1f%n", result.traffic().id(), Tables.row(result), load);
        return result;
    }

    private synchronized String describeRun(long seed) {
        return String.format(
                Locale.ROOT,
                "One run with seed %d, with %d cores and JDK %d."
                        + " The load average of the machine was %.1f to %.1f, and %.1f on average.",
                seed,
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().feature(),
                loadAverage.getMin(),
                loadAverage.getMax(),
                loadAverage.getAverage());
    }
}
