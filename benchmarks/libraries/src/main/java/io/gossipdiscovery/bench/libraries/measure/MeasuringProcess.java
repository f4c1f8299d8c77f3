package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.node.Library;
import io.gossipdiscovery.bench.libraries.report.Quantity;
import io.gossipdiscovery.bench.libraries.report.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Measures one library in a cluster of one size, and prints the results. */
public final class MeasuringProcess {
    private static final Map<String, Measurement> MEASUREMENTS = Map.of(
            "idle", new IdleCost(),
            "change", new ValueChange(),
            "event", new UserEvent(),
            "leave", new LeavingNode(),
            "kill", new KilledNode());

    private static final int REPEATS = Integer.getInteger("bench.repeat", 5);

    /** After this time, a measurement is not repeated again. */
    private static final Duration REPEAT_LIMIT = Duration.ofSeconds(3L * REPEATS);

    private final Library library;
    private final int nodes;

    private MeasuringProcess(Library library, int nodes) {
        this.library = library;
        this.nodes = nodes;
    }

    /** The arguments are a library, the number of nodes, and what to measure. */
    public static void main(String[] args) {
        int exitCode = 0;
        try {
            new MeasuringProcess(Library.named(args[0]), Integer.parseInt(args[1]))
                    .run(List.of(args).subList(2, args.length));
        } catch (Throwable e) {
            e.printStackTrace();
            exitCode = 1;
        }
        // Some libraries keep threads that are no daemons.
        Runtime.getRuntime().halt(exitCode);
    }

    private void run(List<String> names) throws Exception {
        if (names.contains("start")) {
            // The first start mostly measures the compiler, and could use up the time for repeats.
            ClusterStart.measure(library, nodes);
            repeat(() -> ClusterStart.measure(library, nodes));
        }
        if (names.equals(List.of("start"))) {
            return;
        }
        try (Cluster cluster = new Cluster(library)) {
            cluster.join(nodes - 1);
            for (String name : names) {
                Measurement measurement = MEASUREMENTS.get(name);
                if (measurement != null) {
                    repeat(() -> measurement.measure(cluster));
                }
            }
        }
    }

    private interface Once {
        Map<Quantity, Double> measure() throws Exception;
    }

    private void repeat(Once once) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < REPEATS && System.nanoTime() - start < REPEAT_LIMIT.toNanos(); i++) {
            try {
                once.measure()
                        .forEach((quantity, value) -> System.out.println(new Result(library, nodes, quantity, value)));
            } catch (UnsupportedOperationException e) {
                return;
            }
        }
    }
}
