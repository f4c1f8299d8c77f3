package io.gossipdiscovery.registries.eureka;

import io.gossipdiscovery.registries.eureka.Company.Agent;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Prints figures: {@code ./dev bench-eureka}. */
@Tag("bench")
class EurekaBenchmarkTest {
    private static final int CLIENTS = 2000;

    private final Company company = new Company();
    private final Agent agent = company.firstBridge(0);

    @AfterEach
    void close() {
        company.close();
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
