package io.gossipdiscovery.bench.calls;

import static io.gossipdiscovery.bench.calls.FaultyDeployment.CALLS_PER_SECOND;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.gossipdiscovery.bench.calls.AppReport.Call;
import io.gossipdiscovery.bench.calls.FaultyDeployment.Caller;
import io.gossipdiscovery.bench.calls.FaultyDeployment.Fault;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Counts the calls that fail while one of three instances runs but does not answer, and measures when it has its share
 * again. All faults run side by side, each with the starter alone and, if it is on the PATH, with the tuned Consul.
 */
public final class UnresponsiveInstance implements Benchmark {
    private static final Duration FAULT_TIME = Duration.ofMinutes(5);

    /** Calls can time out while so many JVMs start, which a caller remembers as an overload for a minute. */
    private static final Duration WARM_UP = Duration.ofSeconds(75);

    /** How long the calls are watched after the repair. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(25);

    /** An instance has its share if it answers {@link #SHARE} of this many calls in a row. Threads may swap two calls. */
    private static final int SAMPLE = 30;

    private static final int SHARE = SAMPLE / Deployment.PROVIDERS - 1;

    private final List<Fault> faults;

    private UnresponsiveInstance(Fault... faults) {
        this.faults = List.of(faults);
    }

    public static Benchmark withLiveNode() {
        return new UnresponsiveInstance(Fault.DEADLOCK, Fault.CERTIFICATE, Fault.CUT_LINK, Fault.WRONG_PORT);
    }

    public static Benchmark behindSidecar() {
        return new UnresponsiveInstance(Fault.LOST, Fault.LOST_BEHIND_TCP, Fault.LOST_BEHIND_HTTP);
    }

    @Override
    public List<Row> run() throws IOException {
        List<FaultyDeployment> deployments = new ArrayList<>();
        try {
            for (Fault fault : faults) {
                deployments.add(new FaultyDeployment(fault, Discovery.GOSSIP));
                if (Machine.hasProgram("consul")) {
                    deployments.add(new FaultyDeployment(fault, Discovery.CONSUL_TUNED));
                }
            }
            deployments.parallelStream().forEach(FaultyDeployment::startProviders);
            deployments.parallelStream().forEach(FaultyDeployment::startCallers);
            RealCluster.pause(WARM_UP);
            deployments.forEach(it -> it.callers.forEach(UnresponsiveInstance::awaitHealthy));
            return measure(deployments);
        } finally {
            deployments.forEach(FaultyDeployment::close);
        }
    }

    private static List<Row> measure(List<FaultyDeployment> deployments) throws IOException {
        Map<Caller, Long> struck = new LinkedHashMap<>();
        for (FaultyDeployment it : deployments) {
            it.callers.forEach(caller -> struck.put(caller, System.nanoTime()));
            it.strike();
        }
        System.out.printf("The faults have begun, load average %.1f%n", Machine.loadAverage());
        RealCluster.pause(FAULT_TIME.plus(FailedCalls.CALL_TIMEOUT));
        System.out.printf("The faults end, load average %.1f%n", Machine.loadAverage());
        Map<Caller, String> failed = new HashMap<>();
        struck.forEach((caller, start) -> failed.put(caller, failures(caller, start)));

        Map<Caller, Long> repaired = new LinkedHashMap<>();
        for (FaultyDeployment it : deployments) {
            it.callers.forEach(caller -> repaired.put(caller, System.nanoTime()));
            it.repair();
        }
        RealCluster.pause(RECOVERY_TIME);
        List<Row> rows = new ArrayList<>();
        repaired.forEach((caller, start) -> rows.add(Row.of(
                caller.column() + ": " + caller.row(),
                "%s, %s",
                Objects.requireNonNull(failed.get(caller)),
                recovery(caller, start))));
        return rows;
    }

    /** A call that still waits counts as failed. */
    private static String failures(Caller caller, long startNanos) {
        long planned = FAULT_TIME.toSeconds() * CALLS_PER_SECOND;
        List<Call> ended = calls(caller, startNanos, startNanos + FAULT_TIME.toNanos());
        System.out.printf(
                "%s: %s: %s%n",
                caller.column(), caller.row(), ended.stream().collect(groupingBy(Call::detail, counting())));
        long failed = planned - ended.stream().filter(Call::isOk).count();
        return String.format(Locale.ROOT, "%d of %d (%.2f %%)", failed, planned, 100.0 * failed / planned);
    }

    private static String recovery(Caller caller, long startNanos) {
        List<Call> calls = calls(caller, startNanos, System.nanoTime());
        for (int i = 0; i + SAMPLE <= calls.size(); i++) {
            if (isFrom(FaultyDeployment.TARGET, calls.get(i))
                    && hasShare(FaultyDeployment.TARGET, calls.subList(i, i + SAMPLE))) {
                return String.format(
                        Locale.ROOT, "back after %.1f s", (calls.get(i).due() - startNanos) / 1e9);
            }
        }
        return "not back after " + RECOVERY_TIME.toSeconds() + " s";
    }

    /** Waits until a caller has reached its full rate, no call fails, and each provider has its share. */
    private static void awaitHealthy(Caller caller) {
        RealCluster.await(
                caller + " spreads all calls evenly",
                () -> {
                    List<Call> calls = recentCalls(caller);
                    return calls.size() == SAMPLE
                            && calls.stream().allMatch(Call::isOk)
                            && IntStream.rangeClosed(1, Deployment.PROVIDERS).allMatch(it -> hasShare(it, calls));
                },
                () -> recentCalls(caller).stream().map(Call::detail).toList());
    }

    private static List<Call> recentCalls(Caller caller) {
        long end = System.nanoTime() - Duration.ofSeconds(1).toNanos();
        return calls(caller, end - Duration.ofSeconds(SAMPLE).toNanos() / CALLS_PER_SECOND, end);
    }

    private static List<Call> calls(Caller caller, long fromNanos, long toNanos) {
        return caller.app().report().calls(fromNanos, toNanos).stream()
                .sorted(Comparator.comparingLong(Call::due))
                .toList();
    }

    private static boolean hasShare(int provider, List<Call> calls) {
        return calls.stream().filter(it -> isFrom(provider, it)).count() >= SHARE;
    }

    private static boolean isFrom(int provider, Call call) {
        return call.detail().equals(Integer.toString(FaultyDeployment.port(provider)));
    }
}
