package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the measurements that the system properties select. The POM describes them. */
public final class InterfaceBenchmarks {
    private static final String INSIDE = "inside-namespace";

    private final Results results = new Results();
    private final Map<Setup, Double> smallestHeaps = new EnumMap<>(Setup.class);
    private final List<Measurement> selected = select("bench", Measurement.values());
    private boolean hasFailed;

    private InterfaceBenchmarks() {}

    public static void main(String[] arguments) throws Exception {
        if (!List.of(arguments).contains(INSIDE)) {
            System.exit(runInNamespace());
        }
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            System.exit(1); // the threads of the servers would keep the process alive
        });
        List<Integer> sizes = Stream.of(
                        System.getProperty("bench.members", "50,500,10000").split(","))
                .map(Integer::valueOf)
                .toList();
        if (System.getProperty("bench", "").equals("simulation")) {
            sizes.forEach(Simulation::run);
            return;
        }
        InterfaceBenchmarks benchmarks = new InterfaceBenchmarks();
        for (int members : sizes) {
            for (Setup setup : select("bench.setups", Setup.values())) {
                benchmarks.run(shape(members), setup);
            }
        }
        benchmarks.results.print(sizes);
        System.exit(benchmarks.hasFailed ? 1 : 0);
    }

    /** The stand-ins listen on all addresses and on fixed ports, which is safe only in a network of their own. */
    private static int runInNamespace() throws IOException, InterruptedException {
        // A simulation keeps nearly all of its heap, so the young generation is small.
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                "-Xms6g",
                "-Xmx6g",
                "-Xmn600m",
                "-XX:+UseParallelGC",
                "-XX:+UseTransparentHugePages",
                "-Dfile.encoding=UTF-8"));
        System.getProperties().stringPropertyNames().stream()
                .filter(it -> it.startsWith("bench"))
                .forEach(it -> command.add("-D" + it + "=" + System.getProperty(it)));
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), InterfaceBenchmarks.class.getName(), INSIDE));
        try (Namespace namespace = Namespace.open()) {
            return new ProcessBuilder(namespace.inside(command))
                    .inheritIO()
                    .start()
                    .waitFor();
        }
    }

    private static Shape shape(int members) {
        return new Shape(members, Integer.getInteger("bench.replicas", 10), Integer.getInteger("bench.metadata", 0));
    }

    private static <E extends Enum<E>> List<E> select(String property, E[] all) {
        List<String> known = Stream.of(all).map(Results::name).toList();
        String value = System.getProperty(property, "all");
        List<String> names = value.equals("all") ? known : List.of(value.split(","));
        if (!known.containsAll(names)) {
            throw new IllegalArgumentException("-D" + property + "=" + value + ": the names are " + known);
        }
        return Stream.of(all).filter(it -> names.contains(Results.name(it))).toList();
    }

    private void run(Shape shape, Setup setup) throws Exception {
        List<Measurement> measurements =
                selected.stream().filter(it -> it.appliesTo(setup)).toList();
        if (measurements.isEmpty()) {
            return;
        }
        if (setup == Setup.CONSUL) {
            CommandLines.consul(shape, results);
            return;
        }
        if (measurements.contains(Measurement.HEAP) && !smallestHeaps.containsKey(setup)) {
            try (Deployment smallest = new Deployment(shape(Shape.SMALLEST), setup)) {
                smallest.awaitAll();
                smallestHeaps.put(setup, smallest.ask("heap").bytes());
            }
        }
        try (Deployment deployment = new Deployment(shape, setup)) {
            deployment.awaitAll();
            Measurements all = new Measurements(deployment, results, smallestHeaps.getOrDefault(setup, 0.0));
            for (Measurement measurement : measurements) {
                try {
                    all.take(measurement);
                } catch (IOException | IllegalStateException e) {
                    hasFailed = true;
                    results.add(Results.name(measurement), setup, shape.members(), Double.NaN, "FAILED: " + e);
                }
            }
            deployment.stop(); // lets a profiler write its file
        }
    }
}
