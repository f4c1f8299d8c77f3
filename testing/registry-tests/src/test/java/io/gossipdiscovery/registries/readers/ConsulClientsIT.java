package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static io.gossipdiscovery.registries.readers.Shop.FIRST;
import static io.gossipdiscovery.registries.readers.Shop.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.PrometheusTargets;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real programs read the bridge by HTTP, with the configurations of the guide. */
@Tag("registry")
class ConsulClientsIT {
    static final String TRAEFIK = """
            global:
              checkNewVersion: false
            entryPoints:
              web:
                address: 127.0.0.1:8080
            providers:
              providersThrottleDuration: 100ms
              consulCatalog:
                watch: true
                exposedByDefault: false
                endpoint:
                  address: 127.0.0.1:8500
            """;

    private static final String CONSUL_SD = """
            scrape_configs:
              - job_name: services
                consul_sd_configs:
                  - server: 127.0.0.1:8500
                    refresh_interval: 1s
                relabel_configs:
                  - {source_labels: [__meta_consul_health], regex: passing, action: keep}
            """;

    private static final String HTTP_SD = """
            scrape_configs:
              - job_name: services
                http_sd_configs:
                  - url: http://127.0.0.1:8700/prometheus
                    refresh_interval: 1s
                relabel_configs:
                  - {source_labels: [__meta_gossip_status], regex: UP, action: keep}
            """;

    private static final String NODE = """
            const Consul = require('consul');
            const consul = new Consul({ host: '127.0.0.1', port: 8500 });
            consul.watch({ method: consul.health.service, options: { service: 'orders', passing: true } })
              .on('change', (entries) => console.log('orders:', ...entries.map((it) => it.Service.Address)))
              .on('error', console.error);
            """;

    private final Shop shop = new Shop();
    private final int port = freePort();

    @TempDir
    Path directory;

    /** The programs that use blocking queries. */
    enum Client {
        TRAEFIK,
        PROMETHEUS,
        NPM_CONSUL
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    private ChildProcess start(Client client, int consulPort) throws Exception {
        String text = switch (client) {
            case TRAEFIK -> TRAEFIK;
            case PROMETHEUS -> CONSUL_SD;
            case NPM_CONSUL -> NODE;
        };
        String configuration = shop.configure(text.replace("8500", "" + consulPort), port);
        if (client == Client.PROMETHEUS) {
            return prometheus(configuration);
        }
        if (client == Client.TRAEFIK) {
            Files.writeString(directory.resolve("traefik.yml"), configuration);
            return Programs.start(directory, "traefik", "--configfile=traefik.yml");
        }
        Programs.run(
                directory,
                "npm",
                "install",
                "--prefer-offline",
                "--ignore-scripts",
                "--no-audit",
                "--prefix=.",
                "consul@2.0.1");
        return Programs.start(directory, "node", "-e", configuration);
    }

    private ChildProcess prometheus(String configuration) throws Exception {
        Files.writeString(directory.resolve("prometheus.yml"), configuration);
        return Programs.start(
                directory,
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:" + port);
    }

    private Collection<String> hosts(Client client, ChildProcess program) throws Exception {
        return switch (client) {
            case TRAEFIK -> Shop.call(port, 10);
            case PROMETHEUS -> targets();
            case NPM_CONSUL -> lastWords(program, "orders:");
        };
    }

    /** Returns the words of the last line that begins with the prefix, without that. */
    private static List<String> lastWords(ChildProcess program, String prefix) {
        return program.output()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .reduce((earlier, later) -> later)
                .map(line -> List.of(line.substring(prefix.length()).strip().split(" ")))
                .orElse(List.of());
    }

    private List<String> targets() throws Exception {
        return JsonParser.parseString(
                        Shop.send(port, "GET", "/api/v1/targets", "").body())
                .getAsJsonObject()
                .getAsJsonObject("data")
                .getAsJsonArray("activeTargets")
                .asList()
                .stream()
                .map(it -> it.getAsJsonObject()
                        .getAsJsonObject("labels")
                        .get("instance")
                        .getAsString())
                .map(address -> address.replace(":" + shop.port, ""))
                .toList();
    }

    @Test
    void traefikFollowsChanges() throws Exception {
        followsChanges(Client.TRAEFIK);
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"PROMETHEUS", "NPM_CONSUL"})
    void followsChanges(Client client) throws Exception {
        shop.start(shop.serve(FIRST));
        try (ChildProcess program = start(client, shop.port(Api.CONSUL))) {
            shop.assertFollowsChanges(() -> hosts(client, program));

            assertThat(program.output()).doesNotContain("ERR", "Error", "level=error");
            shop.assertNothingRefused();
        }
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource
    void followsABridgeWithALowerIndex(Client client) throws Exception {
        shop.start(shop.serve(FIRST));
        long lower = index(shop);
        try (Shop later = new Shop();
                Relay relay = new Relay(later.port(Api.CONSUL))) {
            later.start(shop.serve(SECOND));
            assertThat(index(later)).isGreaterThan(lower);
            try (ChildProcess program = start(client, relay.port())) {
                Shop.assertSees(() -> hosts(client, program), "at the first bridge", SECOND);

                relay.switchTo(shop.port(Api.CONSUL));

                Shop.assertSees(() -> hosts(client, program), "at the second bridge", FIRST);
                shop.start(shop.serve(SECOND));
                Shop.assertSees(() -> hosts(client, program), "after a change", FIRST, SECOND);
            }
        }
    }

    private static long index(Shop shop) throws Exception {
        return Shop.send(shop.port(Api.CONSUL), "GET", "/v1/health/service/orders", "")
                .headers()
                .firstValueAsLong("X-Consul-Index")
                .orElseThrow();
    }

    @Test
    void prometheusReadsTheTargets() throws Exception {
        shop.start(shop.serve(FIRST));
        try (ChildProcess program = prometheus(shop.configure(HTTP_SD, port))) {
            Shop.assertSees(this::targets, "at the start", FIRST);

            assertThat(program.output()).doesNotContain("level=error");
        }
    }

    @Tag("release")
    @Test
    void prometheusFollowsChangesOfTheTargets() throws Exception {
        shop.start(shop.serve(FIRST));
        try (ChildProcess program = prometheus(shop.configure(HTTP_SD, port))) {
            shop.assertFollowsChanges(this::targets);

            assertThat(program.output()).doesNotContain("level=error");
        }
    }

    @Test
    void theTargetsAreThoseOfTheStarter() throws Exception {
        Map<String, String> actuator = Map.of(
                "management.port",
                "81",
                "management.context-path",
                "/admin/",
                "management.scheme",
                "https",
                "zone",
                "a",
                "a-b",
                "c");
        shop.start(
                Instance.of("Stock", "web", FIRST, 80).withVersion("2").withMetadata(actuator),
                Instance.of("stock-grpc", "grpc", FIRST, 90));
        shop.start(
                Instance.of("cart", "down", "::1", 80).withSecure(true).withStatus(InstanceStatus.DOWN),
                Instance.of("basket", "same-port", "::1", 80),
                Instance.of("job", "no-port", FIRST, 0));
        shop.start(
                Instance.of("db", "db", FIRST, 5432).withMetadata(Map.of("management.port", "-1")),
                Instance.of("old", "old", SECOND, 80).withMetadata(actuator));
        Node crashed = shop.start(Instance.of("ledger", "crashed", "127.0.0.1", 70));
        crashed.close();
        await().atMost(Shop.LIMIT).until(() -> shop.node.catalog().all("ledger").isEmpty());

        JsonElement starter = new Gson()
                .toJsonTree(PrometheusTargets.of(shop.node.diagnostics().monitoredInstances(Instant.now())));

        assertThat(starter.getAsJsonArray()).hasSize(4);
        for (Api api : List.of(Api.CONSUL, Api.PROMETHEUS)) {
            assertThat(JsonParser.parseString(Shop.send(shop.port(api), "GET", "/prometheus", "")
                                    .body())
                            .getAsJsonArray())
                    .containsExactlyInAnyOrderElementsOf(starter.getAsJsonArray());
        }
    }
}
