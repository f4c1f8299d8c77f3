package io.gossipdiscovery.bench;

import io.gossipdiscovery.bench.calls.IdleApplication;
import io.gossipdiscovery.bench.calls.Launch;
import io.gossipdiscovery.bench.calls.LostInstance;
import io.gossipdiscovery.bench.calls.StarterCost;
import io.gossipdiscovery.bench.calls.UnresponsiveInstance;
import io.gossipdiscovery.bench.cluster.FrozenNode;
import io.gossipdiscovery.bench.cluster.IdleTraffic;
import io.gossipdiscovery.bench.cluster.KilledNode;
import io.gossipdiscovery.bench.cluster.LargeCluster;
import io.gossipdiscovery.bench.cluster.LeavingNode;
import io.gossipdiscovery.bench.cluster.MetadataChange;
import io.gossipdiscovery.bench.cluster.Overload;
import io.gossipdiscovery.bench.cluster.PacketLoss;
import io.gossipdiscovery.bench.cluster.Partition;
import io.gossipdiscovery.bench.cluster.SilentHost;
import io.gossipdiscovery.bench.latecalls.LateCalls;
import io.gossipdiscovery.bench.outlier.FaultyInstance;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Runs benchmarks by name and prints one table. */
public final class Benchmarks {
    private Benchmarks() {}

    private static Map<String, List<Benchmark>> byName() {
        Map<String, List<Benchmark>> all = new LinkedHashMap<>();
        all.put("kill", List.of(new KilledNode(32), new KilledNode(100)));
        all.put("silent-host", List.of(new SilentHost(32)));
        all.put("freeze", List.of(new FrozenNode(32)));
        all.put("lost-instance", List.of(new LostInstance()));
        all.put("unresponsive", List.of(UnresponsiveInstance.withLiveNode()));
        all.put("sidecar", List.of(UnresponsiveInstance.behindSidecar()));
        all.put("leave", List.of(new LeavingNode(100)));
        all.put("metadata", List.of(new MetadataChange(100)));
        all.put("loss", List.of(new PacketLoss(32, 20), new PacketLoss(32, 30), new PacketLoss(32, 40)));
        all.put("partition", List.of(new Partition(32)));
        all.put("idle", List.of(new IdleTraffic(10), new IdleTraffic(32), new IdleTraffic(100)));
        all.put("1000-nodes", List.of(new LargeCluster(1_000)));
        all.put("start", List.of(Overload.byStart(50)));
        all.put("overload", List.of(Overload.byStart(500), Overload.byStarvation(200)));
        all.put("outlier", List.of(new FaultyInstance()));
        all.put("late-calls", List.of(new LateCalls()));

        all.put("cost", List.of(new StarterCost(Launch.ONE_JAR)));
        all.put("cost-cds", List.of(new StarterCost(Launch.CDS)));
        all.put("cost-aot-cache", List.of(new StarterCost(Launch.AOT_CACHE)));
        all.put("idle-application", List.of(new IdleApplication()));
        return all;
    }

    /** Runs the benchmarks with these names, and prints each row as soon as it is known. */
    static List<Row> run(String... names) throws Exception {
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            System.out.println(name);
            for (Benchmark benchmark : Objects.requireNonNull(byName().get(name), name)) {
                List<Row> results = benchmark.run();
                results.forEach(System.out::println);
                rows.addAll(results);
            }
        }
        return rows;
    }

    /** The argument is "page", "page-registries", "all", or names separated by commas. */
    public static void main(String[] args) throws Exception {
        if (Set.of("page", "page-registries").contains(args[0])) {
            Page page = new Page(
                    Path.of(System.getProperty("bench.directory")).resolve("..").normalize());
            if (args[0].equals("page-registries")) {
                page.writeRegistries();
            } else {
                page.write();
            }
            return;
        }
        Set<String> known = byName().keySet();
        List<String> names = args[0].equals("all") ? List.copyOf(known) : List.of(args[0].split(","));
        if (!known.containsAll(names)) {
            throw new IllegalArgumentException("-Dbench=" + args[0] + ": the names are " + known);
        }
        System.out.println(conditions());
        Map<String, List<Row>> rows = new LinkedHashMap<>();
        for (String name : names) {
            rows.put(name, run(name));
        }
        System.out.println("\n" + conditions());
        rows.forEach((name, its) -> System.out.println("\n" + Page.table(Map.of(name, its))));
    }

    /** Other programs on the machine influence the results. */
    private static String conditions() throws IOException {
        return Runtime.getRuntime().availableProcessors()
                + " cores, JDK "
                + Runtime.version()
                + ", load average "
                + Files.readString(Path.of("/proc/loadavg")).strip();
    }
}
