package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static io.gossipdiscovery.registries.readers.Shop.FIRST;
import static io.gossipdiscovery.registries.readers.Shop.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.Programs;
import io.gossipdiscovery.registries.clients.SpringLine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real clients read a bridge in the site eu. {@link Shop#SECOND} runs in us. */
@Tag("release")
class OtherSitesTest {
    private static final String PROMETHEUS = """
            scrape_configs:
              - job_name: services
                consul_sd_configs:
                  - server: 127.0.0.1:8500
                    datacenter: eu
                    refresh_interval: 1s
            """;

    private final Shop shop = new Shop();
    private final int port = freePort();

    @TempDir
    Path directory;

    @BeforeEach
    void link() {
        shop.node
                .externalInstances()
                .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
        Instance far = shop.serve(SECOND)
                .withService("orders")
                .withMetadata(Map.of())
                .withRemote(new Instance.Remote("us", true, true, 0));
        shop.node.externalInstances().register(far, ExternalState.ELSEWHERE);
        await().atMost(Shop.LIMIT)
                .until(() -> shop.node.select("orders--us").instances().contains(far));
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    private void assertFailsOverAndComesBack(Callable<Collection<String>> hosts) {
        RunningNode near = shop.start(shop.serve(FIRST));
        Shop.assertSees(hosts, "at the start", FIRST);
        shop.kill(near, FIRST);
        Shop.assertSees(hosts, "after the kill", SECOND);
        shop.start(shop.serve(FIRST));
        Shop.assertSees(hosts, "after the restart", FIRST);
        shop.assertNothingRefused();
    }

    @Test
    void traefikFailsOverWithTheRuleOfTheLocalInstances() throws Exception {
        try (ChildProcess traefik =
                Programs.start(directory, "traefik", "--configfile=" + write(ConsulClientsTest.TRAEFIK))) {
            assertFailsOverAndComesBack(() -> Shop.call(port, 10));
            assertThat(traefik.output()).doesNotContain("ERR");
        }
    }

    @Test
    void digAsksForEachSite() throws Exception {
        assertThat(dig("orders.service.us.consul")).containsExactly(SECOND);
        assertThat(dig("orders--us.service.consul")).containsExactly(SECOND);
        assertThat(dig("orders.service.eu.consul")).isEmpty();
        assertFailsOverAndComesBack(() -> dig("orders.service.consul"));
        assertThat(dig("orders.service.eu.consul")).containsExactly(FIRST);
    }

    @Test
    void prometheusWithItsDatacenterScrapesNoOtherSite() throws Exception {
        shop.start(shop.serve(FIRST));
        try (ChildProcess prometheus = Programs.start(
                directory,
                "prometheus",
                "--config.file=" + write(PROMETHEUS),
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:" + port)) {
            await().atMost(Shop.LIMIT)
                    .ignoreExceptions()
                    .until(() -> get("/api/v1/targets").contains(FIRST));

            assertThat(get("/api/v1/targets")).doesNotContain(SECOND);
            assertThat(prometheus.output()).doesNotContain("level=error");
        }
    }

    @Test
    void springsConsulClientCallsByNameAndFailsOver() throws Exception {
        try (ChildProcess application = SpringLine.BOOT_4.start(
                "cart",
                port,
                List.of(
                        "spring.cloud.consul.host=127.0.0.1",
                        "spring.cloud.consul.port=" + shop.port(Api.CONSUL),
                        "spring.cloud.consul.discovery.register=false"))) {
            Shop.assertSees(() -> instances("orders--us"), "by name", SECOND);
            get("/call/orders--us");
            assertFailsOverAndComesBack(() -> instances("orders"));
            assertThat(application.output()).contains("Started OldApplication");
        }
    }

    private List<String> instances(String service) throws Exception {
        return get("/instances/" + service)
                .lines()
                .map(it -> URI.create(it).getHost())
                .toList();
    }

    private String get(String path) throws Exception {
        HttpResponse<String> answer = Shop.send(port, "GET", path, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    private List<String> dig(String name) throws Exception {
        return Programs.run(directory, "dig", "@127.0.0.1", "-p", "" + shop.port(Api.DNS), "+short", name)
                .lines()
                .toList();
    }

    private String write(String configuration) throws IOException {
        return Files.writeString(directory.resolve("client.yml"), shop.configure(configuration, port))
                .toString();
    }
}
