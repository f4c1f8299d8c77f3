package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** A real Prometheus finds all instances through one application, and scrapes them. */
@Tag("registry")
class PrometheusIT {
    private static final String EXPOSED = "management.endpoints.web.exposure.include=gossip,prometheus";
    private static final Pattern LISTENING = Pattern.compile("Listening on.* address=127\\.0\\.0\\.1:(\\d+)\\s");

    private final Applications applications = new Applications();

    @TempDir
    private Path directory;

    private Process prometheus;
    private String port;

    @AfterEach
    void close() throws InterruptedException {
        if (prometheus != null) {
            prometheus.destroyForcibly().waitFor();
        }
        applications.close();
    }

    @Test
    void scrapesEachProcessOnceUntilItStopsAndReportsACrash() throws Exception {
        Path program = findProgram();
        ConfigurableApplicationContext gateway = applications.start("gateway", ShopApplication.class, EXPOSED);
        ConfigurableApplicationContext stock = applications.start(
                "stock",
                ShopApplication.class,
                EXPOSED,
                "management.server.port=0",
                "management.server.base-path=/manage",
                "gossip.discovery.zone=b",
                "gossip.discovery.metadata.owning-team=carts",
                "gossip.discovery.services[0].name=stock-grpc",
                "gossip.discovery.services[0].port=1");
        ConfigurableApplicationContext vets =
                applications.start("vets", ShopApplication.class, EXPOSED, "server.servlet.context-path=/v");
        AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);

        start(program, Applications.port(gateway));

        awaitTargets("gateway UP up", "stock DOWN up", "vets UP up");
        assertThat(targets().stream().map(it -> JsonPath.<Object>read(it, "discoveredLabels")))
                .anySatisfy(labels -> assertThat(labels.toString())
                        .contains("__meta_gossip_zone=b")
                        .contains("__meta_gossip_metadata_owning_team=carts"));

        stock.close();
        Applications.kill(vets);

        awaitTargets("gateway UP up", "vets DEAD down");
    }

    private static Path findProgram() {
        Optional<Path> program = ChildProcess.find("prometheus");
        assumeTrue(program.isPresent(), "Found no program prometheus on the PATH");
        return program.get();
    }

    private void start(Path program, String applicationPort) throws IOException {
        String job = new GuideBlocks(getClass()).block("scrape_configs").text();
        Files.writeString(
                directory.resolve("prometheus.yml"),
                "global: {scrape_interval: 2s}\n"
                        + job.replace("gateway.internal:8080", "127.0.0.1:" + applicationPort)
                                .replace("15s", "1s"));
        Path log = directory.resolve("log");
        prometheus = new ProcessBuilder(
                        program.toAbsolutePath().toString(),
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:0")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(Files.readString(log))
                        .containsPattern(LISTENING)
                        .contains("Server is ready to receive web requests"));
        Matcher listening = LISTENING.matcher(Files.readString(log));
        assertThat(listening.find()).isTrue();
        port = listening.group(1);
    }

    /** Each text has the service, its status in the cluster, and the result of the last scrape. */
    private void awaitTargets(String... expected) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(targets()).map(PrometheusIT::describe).containsExactlyInAnyOrder(expected));
    }

    private static String describe(Map<String, Object> target) {
        return JsonPath.<String>read(target, "labels.service")
                + " "
                + JsonPath.<String>read(target, "discoveredLabels.__meta_gossip_status")
                + " "
                + target.get("health");
    }

    private List<Map<String, Object>> targets() throws IOException, InterruptedException {
        return JsonPath.read(Http.get(port, "/api/v1/targets").body(), "$.data.activeTargets");
    }
}
