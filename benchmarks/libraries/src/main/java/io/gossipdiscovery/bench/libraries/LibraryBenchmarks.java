package io.gossipdiscovery.bench.libraries;

import io.gossipdiscovery.bench.libraries.measure.MeasuringProcess;
import io.gossipdiscovery.bench.libraries.node.Library;
import io.gossipdiscovery.bench.libraries.report.Charts;
import io.gossipdiscovery.bench.libraries.report.Quantity;
import io.gossipdiscovery.bench.libraries.report.Report;
import io.gossipdiscovery.bench.libraries.report.Report.Row;
import io.gossipdiscovery.bench.libraries.report.Result;
import io.gossipdiscovery.network.Namespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;

/**
 * Measures all libraries, one after the other, each in its own process and network namespace.
 * Writes a table and charts of all results since the last {@code mvn clean}.
 */
public final class LibraryBenchmarks {

    private static final int NODES_IN_CHARTS = 10;

    /** Hazelcast and JGroups advise these. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Djava.net.preferIPv4Stack=true",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "--add-modules=java.se",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private final Path directory;
    private final Path results;

    private LibraryBenchmarks(Path directory) {
        this.directory = directory;
        this.results = directory.resolve("results.csv");
    }

    /**
     * The arguments are a directory for the results, and what to compare, separated by commas:
     * libraries, numbers of nodes, and names of measurements. "report" measures nothing.
     */
    public static void main(String[] args) throws Exception {
        LibraryBenchmarks benchmarks = new LibraryBenchmarks(Path.of(args[0]));
        List<String> names = List.of(args[3].split(","));
        for (String nodes : args[2].split(",")) {
            for (String library : args[1].split(",")) {
                if (!names.contains("report")) {
                    benchmarks.measure(Library.named(library), nodes, names);
                }
            }
        }
        benchmarks.report();
    }

    private void measure(Library library, String nodes, List<String> names) throws Exception {
        Optional<String> missing = library.missing();
        if (missing.isPresent()) {
            System.out.println("Skipped " + library + ": " + missing.get());
            return;
        }
        System.out.println(library + ", " + nodes + " nodes");
        try (Namespace namespace = Namespace.open()) {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(JVM_OPTIONS);
            command.add("-Dbench.repeat=" + System.getProperty("bench.repeat"));
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
            command.addAll(List.of(MeasuringProcess.class.getName(), library.name(), nodes));
            command.addAll(names);
            Process process = new ProcessBuilder(namespace.inside(command))
                    .redirectError(
                            Redirect.appendTo(directory.resolve("errors.log").toFile()))
                    .start();
            process.inputReader().lines().flatMap(l -> Result.parse(l).stream()).forEach(this::add);
            if (process.waitFor() != 0) {
                System.out.println("Failed, see " + directory.resolve("errors.log"));
            }
        }
    }

    private void add(Result result) {
        System.out.println(result);
        try {
            Files.writeString(results, result + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void report() throws IOException, ParserConfigurationException {
        try (Stream<String> lines = Files.lines(results)) {
            List<Result> all =
                    lines.flatMap(line -> Result.parse(line).stream()).toList();
            Report report = new Report(all);
            String tables = all.stream()
                    .collect(Collectors.groupingBy(
                            result -> result.nodes() == NODES_IN_CHARTS ? 0 : 1, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .map(some -> new Report(some).toString())
                    .collect(Collectors.joining("\n\n"));
            System.out.println("\n" + tables);
            Files.writeString(directory.resolve("tables.md"), tables);
            Charts charts = new Charts(report);

            charts.write(
                    directory,
                    "libraries",
                    2,
                    Stream.of(Quantity.values())
                            .filter(q -> q != Quantity.START_CPU) // means little for so few nodes
                            .map(q -> new Row(q, NODES_IN_CHARTS))
                            .toList());
        }
    }
}
