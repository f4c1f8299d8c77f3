package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs a measurement in a JVM and a network namespace of its own, and reads its rows. */
record OwnJvm(String title, Class<?> main, List<String> arguments) implements Benchmark {
    private static final String SEPARATOR = "\t";

    /** Passes a row from the measuring JVM to the runner. */
    static void print(String what, String format, Object... values) {
        System.out.println(what + SEPARATOR + Row.of(what, format, values).measured());
    }

    @Override
    public List<Row> run() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                ChildProcess.SAME_HOME,
                "-Xms2g",
                "-XX:+UseParallelGC",
                "-XX:+UseTransparentHugePages",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(arguments);
        try (Namespace namespace = Namespace.open()) {
            Process process = new ProcessBuilder(namespace.inside(command))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            List<Row> rows = new ArrayList<>();
            BufferedReader output = process.inputReader();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String[] cells = line.split(SEPARATOR);
                rows.add(new Row(title + ": " + cells[0], cells[1]));
            }
            if (process.waitFor() != 0) {
                throw new IllegalStateException(title + " failed after " + rows);
            }
            return rows;
        }
    }
}
