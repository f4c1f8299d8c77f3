package io.gossipdiscovery.spring.internal.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.client.RestClient;

/** Applications that request {@code registration.health-check-path} before they become ready. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class HealthPathCheckTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String PATH = "gossip.discovery.registration.health-check-path=";

    /** The applications whose runners have ended. */
    private static final BlockingQueue<ConfigurableApplicationContext> STARTED = new LinkedBlockingQueue<>();

    private final Applications applications = new Applications(
            "management.endpoints.web.exposure.include=health,gossip",
            "management.endpoint.health.probes.enabled=true",
            "management.endpoint.health.show-details=always");
    private final List<ConfigurableApplicationContext> waiting = new ArrayList<>();
    private CompletableFuture<?> run = new CompletableFuture<>();

    @AfterEach
    void close() {
        waiting.forEach(ConfigurableApplicationContext::close);
        applications.close();
        STARTED.clear();
    }

    @Test
    void aReleaseWithAWrongContextPathIsNeitherListedNorReadyAndSaysWhy(CapturedOutput output) throws Exception {
        int old = Applications.port(
                applications.start("orders", smallWithEndpoints(), PATH + " actuator/health/readiness "));
        ConfigurableApplicationContext release =
                startInBackground(PATH + "/port?token=secret", "server.servlet.context-path=/wrong");
        int port = Applications.port(release);
        String reason = "Its health check at http://127.0.0.1:" + port + "/port answers 404.";

        await().atMost(LIMIT).until(() -> get(old, "/actuator/gossip").contains("\"failingCheck\":\"" + reason));
        assertThat(output).containsOnlyOnce(reason).doesNotContain("token=secret");
        assertThat(get(port, "/wrong/actuator/health")).startsWith("503").contains("\"notReady\":\"" + reason);
        assertThat(get(port, "/wrong/actuator/health/readiness")).startsWith("503");
        assertThat(statuses(release)).containsExactly(InstanceStatus.STARTING);

        release.close();

        assertThat(run)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(SpringApplication.AbandonedRunException.class);
    }

    @Test
    void theApplicationBecomesReadyWhenItsHealthIsNoLongerDown() throws Exception {
        ConfigurableApplicationContext orders = startInBackground(PATH + "/actuator/health");
        int port = Applications.port(orders);
        await().atMost(LIMIT).until(() -> get(port, "/actuator/gossip").contains("/actuator/health answers 503."));
        assertThat(run).isNotDone();

        orders.getBean(Database.class).isUp = true;

        assertThat(run).succeedsWithin(LIMIT);
        assertThat(statuses(orders)).containsExactly(InstanceStatus.UP);
        assertThat(orders.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(get(port, "/actuator/health")).startsWith("200");
        await().atMost(LIMIT).until(() -> !get(port, "/actuator/gossip").contains("failingCheck"));
    }

    @Test
    @Tag("release")
    void aCertificateForAnotherNamePasses(@TempDir Path folder) throws Exception {
        Path store = folder.resolve("store.p12");
        List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(List.of("-genkeypair -keyalg EC -dname CN=other.invalid -storepass password".split(" ", -1)));
        keytool.addAll(List.of("-keystore", store.toString()));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();

        ConfigurableApplicationContext orders = startInBackground(
                PATH + "/port", "server.ssl.key-store=" + store.toUri(), "server.ssl.key-store-password=password");

        assertThat(run).succeedsWithin(LIMIT);
        assertThat(statuses(orders)).containsExactly(InstanceStatus.UP);
    }

    @Test
    @Tag("release")
    void aWholeUrlReplacesTheRegisteredAddress() throws Exception {
        int other = Applications.port(applications.start("management", small()));

        startInBackground(PATH + "http://localhost:" + other + "/port", "server.servlet.context-path=/other");

        assertThat(run).succeedsWithin(LIMIT);
    }

    @Test
    void aValueThatCannotWorkStopsTheStart() {
        ConfigurableApplicationContext context = applications.start("orders", small());
        for (String value : List.of(
                "localhost:9090/health", "10.0.0.8:9090/health", "\"/health\"", "/${path}", "http://a:secret@b/")) {
            assertThatThrownBy(() -> new HealthPathCheck(context, context.getBean(NodeLifecycle.class), value))
                    .hasMessageContaining("health-check-path is neither a path nor an HTTP URL")
                    .hasMessageNotContaining("secret");
        }
    }

    private ConfigurableApplicationContext startInBackground(String... properties) throws InterruptedException {
        run = CompletableFuture.runAsync(
                () -> applications.start("orders", smallWithEndpoints(Database.class), properties),
                task -> new Thread(task).start());
        ConfigurableApplicationContext context = STARTED.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(context).isNotNull();
        waiting.add(context);
        return context;
    }

    /** Returns the status and the body. */
    private static String get(int port, String path) {
        return RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + port + path)
                .exchange((request, response) -> response.getStatusCode().value() + " "
                        + new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8));
    }

    private static List<InstanceStatus> statuses(ConfigurableApplicationContext context) {
        return context.getBean(GossipNode.class).discovery().registered().stream()
                .map(Instance::status)
                .toList();
    }

    static class Database {
        volatile boolean isUp;

        @Bean
        HealthIndicator db() {
            return () -> (isUp ? Health.up() : Health.down()).build();
        }

        @EventListener
        void started(ApplicationReadyEvent event) {
            STARTED.add(event.getApplicationContext());
        }
    }
}
