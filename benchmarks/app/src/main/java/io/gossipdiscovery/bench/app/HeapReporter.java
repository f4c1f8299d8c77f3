package io.gossipdiscovery.bench.app;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

/**
 * Reports the used heap for each line of the standard input. The process ends with the input, so it
 * never outlives the benchmark runner.
 */
@Component
class HeapReporter implements CommandLineRunner {
    private static final int COLLECTIONS = 3;

    @Override
    public void run(String... args) {
        Thread reader = new Thread(HeapReporter::read, "heap-reporter");
        reader.setDaemon(true);
        reader.start();
    }

    private static void read() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            while (lines.readLine() != null) {
                Report.print("heap", usedHeapBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static long usedHeapBytes() {
        for (int i = 0; i < COLLECTIONS; i++) {
            ManagementFactory.getMemoryMXBean().gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
