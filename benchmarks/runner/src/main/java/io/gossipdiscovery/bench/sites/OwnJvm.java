package io.gossipdiscovery.bench.sites;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.network.Namespace;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Runs a measurement in a JVM and a network namespace of its own, and reads its rows. */
final class OwnJvm implements Benchmark {
    private static final String SEPARATOR = "\t";

    private final String title;
    private final Class<?> main;
    private final int heapMegabytes;
    private final int size;

    /**
     * Describes the JVM.
     *
     * @param size the argument of the main method
     */
    OwnJvm(String title, Class<?> main, int heapMegabytes, int size) {
        this.title = title;
        this.main = main;
        this.heapMegabytes = heapMegabytes;
        this.size = size;
    }

    /** Passes a row from the measuring JVM to the runner. */
    static void print(String what, String format, Object... values) {
        System.out.println(what + SEPARATOR + Row.of(what, format, values).measured());
    }

    static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Override
    public List<Row> run() throws IOException, InterruptedException {
        List<String> command =
                List.of(
                        ChildProcess.java(),
                        "-Xms" + heapMegabytes + "m",
                        "-Xmx" + heapMegabytes + "m",
                        "-XX:+UseParallelGC",
                        "-XX:+UseTransparentHugePages",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName(),
                        Integer.toString(size));
        try (Namespace namespace = Namespace.open()) {
            Process process =
                    new ProcessBuilder(namespace.inside(command))
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            List<Row> rows = new ArrayList<>();
            BufferedReader output = process.inputReader();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                String[] cells = line.split(SEPARATOR);
                rows.add(new Row(title + ": " + cells[0], cells[1]));
                System.out.println(rows.get(rows.size() - 1)); // a run takes minutes
            }
            if (process.waitFor() != 0) {
                throw new IllegalStateException(title + " failed after " + rows);
            }
            return rows;
        }
    }
}
