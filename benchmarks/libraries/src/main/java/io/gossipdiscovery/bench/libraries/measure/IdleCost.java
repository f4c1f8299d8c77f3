package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Measures what a node sends and computes while nothing happens. */
final class IdleCost implements Measurement {
    private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    /** Covers the slowest usual timer of all libraries. */
    private static final Duration TIME = Duration.ofSeconds(30);

    @Override
    public Map<Quantity, Double> measure(Cluster cluster) throws Exception {
        Thread.sleep(SETTLE_TIME.toMillis());
        long bytes = loopbackBytes();
        Duration cpuTime = cpuTime();
        Thread.sleep(TIME.toMillis());
        double nodeSeconds = (double) TIME.toSeconds() * cluster.size();
        return Map.of(
                Quantity.IDLE_BYTES,
                (loopbackBytes() - bytes) / nodeSeconds,
                Quantity.IDLE_CPU,
                cpuTime().minus(cpuTime).toMillis() / nodeSeconds);
    }

    /**
     * Returns the bytes that the kernel has sent over the loopback device of this network
     * namespace, with the headers of IP, TCP and UDP. Only the measured nodes use it.
     */
    private static long loopbackBytes() throws IOException {
        try (Stream<String> devices = Files.lines(Path.of("/proc/self/net/dev"))) {
            return devices.map(String::strip)
                    .filter(line -> line.startsWith("lo:"))
                    .mapToLong(line -> Long.parseLong(line.split("[: ]+")[1]))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the CPU time of this process and its children. */
    static Duration cpuTime() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
