package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.ToDoubleFunction;

/** Compares an application that has the starter with applications that do not. */
public record StarterCost(Launch launch) implements Benchmark {
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

    /** The result of one start. */
    private record Cost(double megabytes, double cpuSeconds, double heapMegabytes) {}

    /** One start of each jar. */
    private record Round(Cost gossip, Cost actuator, Cost plain) {}

    @Override
    public List<Row> run() throws Exception {
        if (!launch.isAvailable()) {
            return List.of(new Row(launch.name(), "skipped: needs Java 25"));
        }
        List<String> gossip = launch.prepare("gossip", properties());
        List<String> actuator = launch.prepare("actuator", properties());
        List<String> plain = launch.prepare("plain", properties());
        // The jars take turns, because the speed of a shared machine changes from minute to minute.
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < Benchmark.repeats(11); i++) {
            rounds.add(new Round(measure("gossip", gossip), measure("actuator", actuator), measure("plain", plain)));
        }
        return List.of(
                row("size in MB", rounds, Cost::megabytes),
                row("seconds of CPU until the first response", rounds, Cost::cpuSeconds),
                row("MB of heap after garbage collection", rounds, Cost::heapMegabytes));
    }

    private Row row(String what, List<Round> rounds, ToDoubleFunction<Cost> value) {
        return Row.of(
                launch.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + what,
                "%s in all. The starter adds %s, or %s including Actuator",
                summary(rounds, it -> value.applyAsDouble(it.gossip)),
                summary(rounds, it -> value.applyAsDouble(it.gossip) - value.applyAsDouble(it.actuator)),
                summary(rounds, it -> value.applyAsDouble(it.gossip) - value.applyAsDouble(it.plain)));
    }

    private static List<String> properties() {
        return List.of("spring.application.name=provider", "gossip.discovery.cluster=bench-" + UUID.randomUUID());
    }

    private static Cost measure(String jar, List<String> jvmArguments) throws IOException, InterruptedException {
        try (AppProcess app = AppProcess.start(jar, jvmArguments, properties())) {
            get("http://127.0.0.1:" + app.port() + "/port");
            double cpuSeconds = app.process().cpuTime().toMillis() / 1e3;
            RealCluster.pause(SETTLE_TIME);
            app.process().send("");
            RealCluster.await("the heap is measured", () -> app.report().heapBytes() > 0, () -> "");
            return new Cost(
                    Files.size(AppProcess.jar(jar)) / 1e6,
                    cpuSeconds,
                    app.report().heapBytes() / 1e6);
        }
    }

    private static void get(String url) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
        int status = HttpClient.newHttpClient()
                .send(request, BodyHandlers.ofString())
                .statusCode();
        if (status != 200) {
            throw new IOException(url + " returned " + status);
        }
    }

    /** Returns the median, and the range of the middle half. */
    private static String summary(List<Round> rounds, ToDoubleFunction<Round> value) {
        double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
        int count = sorted.length;
        return String.format(
                Locale.ROOT, "%.1f (%.1f to %.1f)", sorted[count / 2], sorted[count / 4], sorted[count * 3 / 4]);
    }
}
