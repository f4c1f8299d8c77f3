package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.registries.eureka.Company.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.registries.clients.Child;
import io.gossipdiscovery.registries.clients.SpringLine;
import io.gossipdiscovery.registries.eureka.Company.Agent;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Prints figures: {@code ./dev bench-eureka}. Add {@code -Dbench.kills=3} for a short run. */
@Tag("bench")
class EurekaBenchmarkTest {
    private static final int CLIENTS = 2000;

    private final Company company = new Company();
    private final Agent agent = company.firstBridge(0);

    @AfterEach
    void close() {
        company.close();
    }

    /** The client has its default intervals of 30 s. The nodes share one process. */
    @Test
    void timeUntilTheLastOfTenNodesAvoidsAKilledClient() throws Exception {
        List<GossipDiscovery> nodes = Stream.generate(company::node).limit(10).toList();
        List<String> settings =
                List.of(
                        "eureka.client.service-url.defaultZone=" + Company.url(agent.port()),
                        "eureka.instance.hostname=localhost");
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("bench.kills", 20); i++) {
            int port = Company.freePort();
            Child client =
                    company.add(
                            SpringLine.values()[i % 3].start(
                                    SpringLine.EUREKA, "old", port, settings));
            await().until(() -> !Http.get(port, "/hello").isEmpty());
            await().until(
                            () ->
                                    nodes.stream()
                                            .noneMatch(
                                                    it -> it.route("old").instances().isEmpty()));
            List<CompletableFuture<Long>> gone =
                    nodes.stream().map(EurekaBenchmarkTest::whenGone).toList();
            Thread.sleep(
                    ThreadLocalRandom.current().nextLong(2000, 3000)); // between any two probes
            long start = System.nanoTime();
            client.kill();
            long last =
                    gone.stream()
                            .mapToLong(it -> it.orTimeout(3, TimeUnit.MINUTES).join())
                            .max()
                            .orElseThrow();
            millis.add(TimeUnit.NANOSECONDS.toMillis(last - start));
        }
        System.out.println(
                "killed client, last of 10 nodes, in ms: " + millis.stream().sorted().toList());
    }

    private static CompletableFuture<Long> whenGone(GossipDiscovery node) {
        CompletableFuture<Long> gone = new CompletableFuture<>();
        Subscription watcher =
                node.watch(
                        catalog -> {
                            if (node.route("old").instances().isEmpty()) {
                                gone.complete(System.nanoTime());
                            }
                        });
        return gone.whenComplete((nanos, error) -> watcher.close());
    }

    /** Each client sends a heartbeat and fetches the list every 30 s. One changes each second. */
    @Test
    void workForTwoThousandClients() throws Exception {
        int served = company.answering("hello");
        for (int i = 0; i < CLIENTS; i++) {
            Http.send(
                    agent.port(),
                    "POST /eureka/apps/SERVICE-" + i % 100,
                    Http.JSON,
                    Company.registration(i, served));
        }
        for (String phase :
                List.of("warm-up, with changes", "no changes", "a change each second")) {
            long cpu = cpuNanos();
            long start = System.nanoTime();
            long bytes = 0;
            for (int i = 0; i < CLIENTS; i++) {
                TimeUnit.NANOSECONDS.sleep(start + i * 15_000_000L - System.nanoTime());
                String request =
                        "PUT /eureka/apps/SERVICE-%2$d/pod-%1$d-7d9f8b6c5d:service-%2$d:8080"
                                .formatted(i, i % 100);
                if (i % 67 == 0 && !phase.equals("no changes")) {
                    Http.send(agent.port(), request + "/metadata?n=" + start, Http.JSON, "");
                }
                if (Http.send(agent.port(), request, Http.JSON, "").status() != 200) {
                    throw new IllegalStateException("A heartbeat has failed: " + request);
                }
                fetch("apps/delta");
                bytes = fetch("apps");
            }
            System.out.printf(
                    "%d clients, %s: the bridge's thread uses %.1f %% of a core, a list has %d kB%n",
                    CLIENTS,
                    phase,
                    100.0 * (cpuNanos() - cpu) / (System.nanoTime() - start),
                    bytes / 1000);
        }
    }

    private int fetch(String path) throws IOException {
        URLConnection http = URI.create(Company.url(agent.port()) + path).toURL().openConnection();
        http.setRequestProperty("Accept", Http.JSON);
        http.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream in = http.getInputStream()) {
            return in.readAllBytes().length;
        }
    }

    private static long cpuNanos() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(it -> it.getName().matches("gossip-bridge-\\d.*"))
                .mapToLong(it -> ManagementFactory.getThreadMXBean().getThreadCpuTime(it.getId()))
                .sum();
    }
}
