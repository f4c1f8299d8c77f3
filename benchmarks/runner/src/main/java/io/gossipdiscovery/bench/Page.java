package io.gossipdiscovery.bench;

import io.gossipdiscovery.bench.calls.FailedCalls;
import io.gossipdiscovery.bench.calls.Machine;
import io.gossipdiscovery.bench.outlier.FaultyInstance;
import io.gossipdiscovery.bench.report.Row;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jfree.data.category.DefaultCategoryDataset;

/**
 * Measures the marked tables of {@code docs/internals/benchmarks.md}, and replaces them all at
 * once. The comparison of the libraries must have run just before.
 */
record Page(Path repository) {
    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- measured: ([a-z-]+) -->\n).*?(<!-- end -->)");

    private static final int CHART_WIDTH = 700;

    void write() throws Exception {
        if (!Machine.hasProgram("consul") || !FaultyInstance.isInstalled()) {
            throw new IllegalStateException("The page needs consul and haproxy on the PATH");
        }
        Path libraries = repository.resolve("benchmarks/libraries/target");
        Map<String, String> blocks = new LinkedHashMap<>();
        blocks.put("libraries", Files.readString(libraries.resolve("tables.md")));
        measure("outlier");
        blocks.put(
                "outlier",
                withoutLimits(Files.readString(FaultyInstance.directory().resolve("tables.md"))));
        blocks.put("cost", table("cost"));
        writeBlocks(blocks);
        writeRegistries();
        copyChart(libraries, "libraries-light");
        copyChart(libraries, "libraries-dark");
        copyChart(FaultyInstance.directory(), "outlier-light");
        copyChart(FaultyInstance.directory(), "outlier-dark");
    }

    /** Measures only the comparison with the registries, and writes its table and its chart. */
    void writeRegistries() throws Exception {
        Map<String, List<Row>> registries = FailedCalls.compare();
        writeBlocks(Map.of("registries", table(registries)));

        DefaultCategoryDataset failed = new DefaultCategoryDataset();
        registries.forEach((name, rows) ->
                FailedCalls.CHARTED.forEach(fault -> failed.addValue(failedPercent(rows, fault), name, fault)));
        new BarChart(
                        "Failed calls in the 30 seconds after a fault",
                        CHART_WIDTH,
                        List.of(new BarChart.Panel(
                                "Three instances, Spring's load balancer, no retry, each fault three times", failed)))
                .write(repository.resolve("docs/images"), "registries");
    }

    /** Reads a result such as "104 of 900". */
    private static double failedPercent(List<Row> rows, String fault) {
        String[] numbers = rows.stream()
                .filter(it -> it.what().equals(fault))
                .findFirst()
                .orElseThrow()
                .measured()
                .split(" ");
        return 100 * Double.parseDouble(numbers[0]) / Double.parseDouble(numbers[2]);
    }

    private void writeBlocks(Map<String, String> blocks) throws IOException {
        Path page = repository.resolve("docs/internals/benchmarks.md");
        Files.writeString(page, replace(Files.readString(page), blocks));
    }

    private void copyChart(Path directory, String chart) throws IOException {
        Files.copy(
                directory.resolve(chart + ".svg"),
                repository.resolve("docs/images/" + chart + ".svg"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    /** Keeps the first five columns, which have the measurements. The others compare them with the benchmark's limits. */
    private static String withoutLimits(String tables) {
        return tables.replaceAll("(?m)^((?:\\|[^|\\n]*){5}\\|).*$", "$1");
    }

    private String commit() throws IOException {
        Process git = new ProcessBuilder("git", "log", "-1", "--format=%h")
                .directory(repository.toFile())
                .start();
        return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** Keeps the rows of each benchmark in a file, so that a run that has failed can go on. */
    private List<Row> measure(String... benchmarks) throws Exception {
        Path directory = repository.resolve("benchmarks/runner/target/page/" + commit());
        Files.createDirectories(directory);
        List<Row> rows = new ArrayList<>();
        for (String name : benchmarks) {
            Path file = directory.resolve(name + ".tsv");
            if (!Files.exists(file)) {
                Files.write(
                        file,
                        Benchmarks.run(name).stream()
                                .map(row -> row.what() + "\t" + row.measured())
                                .toList());
            }
            for (String line : Files.readAllLines(file)) {
                String[] cells = line.split("\t", 2);
                rows.add(new Row(cells[0], cells[1]));
            }
        }
        return rows;
    }

    private static String replace(String page, Map<String, String> blocks) {
        return BLOCK.matcher(page).replaceAll(block -> {
            String text = blocks.get(block.group(2));
            if (text == null) {
                return "$0";
            }
            return "$1\n" + Matcher.quoteReplacement(text.strip()) + "\n\n$3";
        });
    }

    private String table(String... benchmarks) throws Exception {
        return table(Map.of("measured", measure(benchmarks)));
    }

    /** Returns a table in Markdown, with one column for each list of rows. */
    static String table(Map<String, List<Row>> columns) {
        StringBuilder table = new StringBuilder(
                "| what | " + String.join(" | ", columns.keySet()) + " |\n|---|" + "---|".repeat(columns.size()));
        for (String what : columns.values().stream()
                .flatMap(List::stream)
                .map(Row::what)
                .distinct()
                .toList()) {
            table.append("\n| ").append(what).append(" |");
            columns.values()
                    .forEach(rows -> table.append(' ').append(cell(rows, what)).append(" |"));
        }
        return table.toString();
    }

    private static String cell(List<Row> rows, String what) {
        return rows.stream()
                .filter(row -> row.what().equals(what))
                .map(Row::measured)
                .collect(Collectors.joining("; "));
    }
}
