package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.network.Ports.freePort;
import static io.gossipdiscovery.registries.eureka.Company.await;
import static io.gossipdiscovery.registries.eureka.Company.awaitKnown;
import static io.gossipdiscovery.registries.eureka.Company.complaints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.registries.clients.OldApplication;
import io.gossipdiscovery.registries.clients.Programs;
import io.gossipdiscovery.registries.clients.SpringLine;
import io.gossipdiscovery.registries.eureka.Company.Agent;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Unchanged clients, each in a process of its own, beside an application with the starter. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EurekaClientsTest {
    private final Company company = new Company();
    private final Agent agent = company.firstBridge(0);
    private final int modern = company.modern("modern");

    @AfterAll
    void close() {
        company.close();
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource
    void springBoot(SpringLine line) {
        int port = freePort();
        String name = "old" + line.ordinal();
        lives(
                name,
                port,
                () -> company.old(line, name, port, agent.port()),
                () -> {
                    assertThat(Http.get(port, "/call/modern")).isEqualTo("hello");
                    followsAReplacement(port);
                    obeysTheOperator(name, port);
                });
    }

    @Test
    void eurekaJsClient() {
        String modules = Programs.FOLDER.resolve("eureka-js").toString();
        Programs.run(
                Path.of("."),
                "npm",
                "install",
                "--prefix",
                modules,
                "--no-audit",
                "--ignore-scripts",
                "eureka-js-client@4.5.0");
        int port = freePort();
        List<String> command =
                List.of(
                        "node",
                        "src/test/resources/clients/eureka-client.js",
                        modules,
                        "" + port,
                        "" + agent.port());
        lives(
                "js",
                port,
                () -> company.add(Programs.start("js", command)),
                () -> followsAReplacement(port));
    }

    @Test
    void aCallerWithTheStarterAvoidsADeadClientThatIsStillListed() {
        int running = company.answering("hello");
        int dead = freePort();
        String request = "POST /eureka/apps/SERVICE-0";
        Http.send(agent.port(), request, Http.JSON, Company.registration(0, running));
        Http.send(agent.port(), request, Http.JSON, Company.registration(100, dead));
        int port = freePort();
        List<String> arguments =
                company.withStarter("caller", port, List.of("eureka.client.enabled=false"));
        try (ConfigurableApplicationContext caller =
                SpringApplication.run(BalancedCaller.class, arguments.toArray(String[]::new))) {
            awaitKnown(port, "service-0", running, dead);
            RestClient client = caller.getBean("balanced", RestClient.Builder.class).build();

            for (int call = 0; call < 20; call++) {
                assertThat(client.get().uri("http://service-0/").retrieve().body(String.class))
                        .isEqualTo("hello");
            }
        }
        for (int number : List.of(0, 100)) {
            String id = "pod-" + number + "-7d9f8b6c5d:service-0:8080";
            Http.send(agent.port(), "DELETE /eureka/apps/SERVICE-0/" + id, Http.JSON, "");
        }
    }

    @Import(OldApplication.class)
    static class BalancedCaller {
        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder();
        }
    }

    /** Starts a client, kills and cancels it, starts it again, and stops it. */
    private void lives(String name, int port, Supplier<ChildProcess> start, Runnable work) {
        ChildProcess first = start.get();
        awaitKnown(modern, name, port);
        awaitKnown(port, "modern", modern);
        assertThat(Http.get(modern, "/call/" + name)).isEqualTo("hello");
        work.run();
        assertThat(complaints(first)).isEmpty();

        first.kill();
        assertThat(
                        Http.send(
                                        agent.port(),
                                        "DELETE /eureka/apps/" + name + "/" + idOf(name),
                                        Http.JSON,
                                        "")
                                .status())
                .isEqualTo(200);
        awaitKnown(modern, name);

        ChildProcess second = start.get();
        awaitKnown(modern, name, port);
        awaitKnown(port, "modern", modern);
        second.stop(Programs.END_LIMIT);
        await().until(() -> company.observer.catalog().all(name).isEmpty());
        assertThat(complaints(second)).isEmpty();
        assertThat(agent.bridge().counters())
                .containsEntry("http.invalid", 0L)
                .containsEntry("http.errors", 0L)
                .containsEntry("eureka.expired", 0L);
    }

    private String idOf(String name) {
        return company.observer.catalog().all(name).get(0).instance().id();
    }

    /** The number of instances with each status stays the same, and so would Eureka's hash. */
    private void followsAReplacement(int client) {
        Instance first = Instance.of("replaced", "first", "127.0.0.1", 1001);
        Instance second = first.withId("second").withPort(1002);
        company.observer.replace(List.of(second.key()), List.of(first));
        awaitKnown(client, "replaced", 1001);
        company.observer.replace(List.of(first.key()), List.of(second));
        awaitKnown(client, "replaced", 1002);
    }

    private void obeysTheOperator(String name, int port) {
        String request = "POST /actuator/serviceregistry";
        Http.send(port, request, Http.JSON, "{\"status\":\"OUT_OF_SERVICE\"}");
        awaitKnown(modern, name);
        await().until(
                        () ->
                                Http.get(port, "/actuator/serviceregistry")
                                        .contains("\"overriddenStatus\":\"OUT_OF_SERVICE\""));
        Http.send(port, request, Http.JSON, "{\"status\":\"CANCEL_OVERRIDE\"}");
        awaitKnown(modern, name, port);
    }

    @Test
    void prometheus(@TempDir Path folder) throws IOException {
        Instance odd = Instance.of("odd", "odd", "127.0.0.1", 1003);
        company.observer.register(odd.withMetadata(Map.of("zone", "a<b", "1 odd/key", "x")));
        Path config =
                Files.writeString(
                        folder.resolve("prometheus.yml"),
                        """
                        scrape_configs:
                          - job_name: eureka
                            eureka_sd_configs:
                              - server: http://127.0.0.1:%d/eureka
                                refresh_interval: 1s
                        """
                                .formatted(agent.port()));
        int port = freePort();
        List<String> command =
                List.of(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port);
        try (ChildProcess prometheus = Programs.start("prometheus", command)) {
            await().untilAsserted(
                            () ->
                                    assertThat(Http.get(port, "/api/v1/targets"))
                                            .contains(
                                                    "\"__address__\":\"127.0.0.1:" + modern + "\"")
                                            .contains("\"__meta_eureka_app_name\":\"MODERN\"")
                                            .contains(
                                                    "\"__meta_eureka_app_instance_status\":\"UP\"")
                                            .contains("_instance_metadata_zone\":\"a"));
            assertThat(prometheus.output().lines())
                    .noneMatch(it -> it.contains("discovery=eureka"));
        }
    }

    @Tag("release")
    @Test
    void anApplicationWithBothClientsIsListedOnceAndDoesNotReturnWhileItStops() {
        int port = freePort();
        List<String> settings = new ArrayList<>(Company.eurekaClient(agent.port()));
        settings.add("logging.level.com.netflix=info");
        settings.add("gossip.discovery.registration.host=localhost"); // as for Eureka
        List<String> arguments = company.withStarter("both", port, settings);
        ChildProcess both =
                company.add(
                        Programs.java("both", Company.CLASS_PATH, OldApplication.class, arguments));
        awaitKnown(port, "modern", modern);
        await().until(() -> Http.get(port, "/actuator/serviceregistry").contains("UP"));
        await().until(
                        () ->
                                company.observer.catalog().all("both").stream()
                                        .map(it -> it.isUp() && !it.isExternal())
                                        .toList(),
                        List.of(true)::equals);
        awaitKnown(port, "both", port);
        assertThat(Http.get(port, "/call/modern")).isEqualTo("hello");

        List<Integer> external = new CopyOnWriteArrayList<>();
        company.add(
                company.observer.watch(
                        catalog ->
                                external.add(
                                        (int)
                                                catalog.all("both").stream()
                                                        .filter(it -> it.isExternal())
                                                        .count())));
        both.stop(Programs.END_LIMIT);
        await().until(() -> company.observer.catalog().all("both").isEmpty());
        assertThat(external).containsOnly(0);
        assertThat(both.output()).contains("registration status: 204", "deregister  status: 200");
        assertThat(complaints(both)).isEmpty();
    }
}
