package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.applications.FullBacklog;
import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/** What the page, health and the meters of an application with the starter alone say while it cannot call others. */
@Tag("slow")
class OutageReportTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final NodeConfig PEER = NodeConfig.local().cluster("shop").bind("127.0.0.1", 0);

    private final Applications applications = new Applications(
            "gossip.discovery.cluster=shop",
            "management.endpoints.web.exposure.include=gossip,health,prometheus",
            "management.endpoint.health.show-details=always");
    private ConfigurableApplicationContext shop;

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void aSilentInstanceStaysListedButIsReportedAsAnOutage() throws IOException {
        shop = applications.start("shop", smallWithEndpoints());
        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
        LoadBalancerClient balancer = shop.getBean(LoadBalancerClient.class);
        try (FullBacklog paused = new FullBacklog()) {
            try (Node stock = startPeer()) {
                stock.register(Instance.of("stock", "stock-1", "127.0.0.1", paused.port()));
                await().atMost(LIMIT).until(() -> balancer.choose("stock") != null);
                assertThat(callableInstances()).isOne();
            }

            await().atMost(LIMIT).until(() -> callableInstances() == 0);

            assertThat(discovery.getInstances("stock")).hasSize(1);
            assertThat(balancer.choose("stock").getPort()).isEqualTo(paused.port());
            assertThat(this.<String>read("gossip/services/stock", "state")).isEqualTo("NO_REPLY");
            assertThat(this.<List<String>>read(
                            "gossip?diagnosis=true", "$.diagnosis[?(@.severity == 'CRITICAL')].summary"))
                    .containsExactly("stock has no healthy instance.");
        }

        await().atMost(LIMIT).until(() -> discovery.getInstances("stock").isEmpty());
    }

    @Test
    void aRejectionIsAProblemUntilTheNodeJoins() {
        try (Node stranger = Node.start(PEER.cluster("other"))) {
            shop = applications.start(
                    "shop",
                    smallWithEndpoints(),
                    "gossip.discovery.seeds=" + stranger.self().address(),
                    "gossip.discovery.join.timeout=0s");

            await().atMost(LIMIT).until(() -> MetersTest.read(shop, "gossip_problems", "not_joined") == 1);

            assertThat(problemsInHealth())
                    .singleElement()
                    .asString()
                    .contains("has not joined", "another cluster name");
            assertThat(this.<String>read("health", "status")).isEqualTo("UP");
            assertThat(this.<String>read("gossip?diagnosis=true", "diagnosis[0].kind"))
                    .isEqualTo("NOT_JOINED");

            try (Node peer = startPeer()) {
                await().atMost(LIMIT)
                        .until(() ->
                                peer.members().size() == 2 && problemsInHealth().isEmpty());

                assertThat(MetersTest.read(shop, "gossip_problems", "not_joined"))
                        .isZero();
                assertThat(this.<List<String>>read("gossip?diagnosis=true", "diagnosis[*].kind"))
                        .doesNotContain("NOT_JOINED");
            }
        }
    }

    @Test
    void aStoppedServiceThatIsStillCalledIsAnOutageButAnUnknownNameIsNot() {
        shop = applications.start("shop");
        LoadBalancerClient balancer = shop.getBean(LoadBalancerClient.class);
        ConfigurableApplicationContext stock = applications.start("stock", small());
        await().atMost(LIMIT).until(() -> balancer.choose("stock") != null);

        stock.close();

        await().atMost(LIMIT).until(() -> {
            for (String service : List.of("stock", "junk")) {
                assertThatThrownBy(() -> balancer.execute(service, instance -> "answer"));
            }
            return scrape().matches("(?s).*gossip_outage_seconds\\{[^}]*gossip_service=\"stock\"} [1-9].*");
        });
        assertThat(scrape().lines()).noneMatch(it -> it.startsWith("gossip_outage") && it.contains("junk"));
    }

    @Test
    void aNodeThatWaitsForASeedHasNoTargetsForPrometheus() {
        try (Node stranger = Node.start(PEER.cluster("other"))) {
            shop = applications.start(
                    "shop",
                    smallWithEndpoints(),
                    "gossip.discovery.seeds=" + stranger.self().address(),
                    "gossip.discovery.join.timeout=0s");
            await().atMost(LIMIT).until(() -> !joinStatus().isJoining());
            assertThat(statusOf("gossip/targets")).isEqualTo(503);
            assertThat(statusOf("gossip/other")).isEqualTo(404);

            try (Node peer = startPeer()) {
                await().atMost(LIMIT).until(() -> peer.members().size() == 2 && statusOf("gossip/targets") == 200);
            }
        }
    }

    @Test
    void aClusterOfOneIsATargetAtItsMappedPath() {
        shop = applications.start(
                "shop", smallWithEndpoints(), "management.endpoints.web.path-mapping.prometheus=/ops/metrics");

        await().atMost(LIMIT).until(() -> statusOf("gossip/targets") == 200);

        assertThat(this.<String>read("gossip/targets", "$[0].labels.__metrics_path__"))
                .isEqualTo("/actuator/ops/metrics");
        assertThat(statusOf("ops/metrics")).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(classes = {Failing.class, FailingWhenReady.class})
    void anExceptionIsToldAsAFailedStartButAStopDuringTheStartIsNot(Class<?> fault) {
        shop = applications.start("shop", smallWithEndpoints());
        Class<?>[] stopping = small(Stopping.class);
        Class<?>[] failing = small(fault);

        assertThat(applications.start("job", stopping).isActive()).isFalse();
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> applications.start("stock", failing, "spring.application.version=2.0"));
        }

        await().atMost(LIMIT).until(() -> diagnosis().contains("2 times"));
        assertThat(this.<String>read("gossip?diagnosis=true", "diagnosis[0].summary"))
                .isEqualTo("stock 2.0 fails to start.");
        assertThat(diagnosis()).doesNotContain("job fails", "crash");
        await().atMost(LIMIT)
                .until(() -> scrape().matches("(?s).*gossip_service=\"stock\",kind=\"start_fails\",reason=\"\"} 1.*"));

        applications.start("stock", small());
        await().atMost(LIMIT)
                .until(() -> !diagnosis().contains("stock") && !scrape().matches("(?s).*start_fails[^}]*} 1.*"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void onlyTheNameOfAFailingIndicatorIsPublished(CapturedOutput output) {
        shop = applications.start("shop", smallWithEndpoints());
        Database database = applications
                .start(
                        "stock",
                        small(Database.class),
                        "management.endpoint.health.group.readiness.include=db",
                        "gossip.discovery.registration.health-check-interval=1s")
                .getBean(Database.class);

        await().atMost(LIMIT).until(() -> diagnosis().contains("the health indicator db fails"));
        assertThat(this.<Object>read("gossip?diagnosis=true", "$").toString())
                .contains("failingIndicators")
                .doesNotContain("secret");
        assertThat(output).contains("health group 'readiness' fail: db");

        database.isUp = true;
        await().atMost(LIMIT).until(() -> diagnosis().equals("[]"));
    }

    private String diagnosis() {
        return this.<Object>read("gossip?diagnosis=true", "diagnosis").toString();
    }

    private JoinStatus joinStatus() {
        return shop.getBean(GossipNode.class).discovery().diagnostics().joinStatus();
    }

    private int statusOf(String endpoint) {
        return RestClient.create("http://127.0.0.1:" + Applications.port(shop))
                .get()
                .uri("/actuator/" + endpoint)
                .exchange((request, response) -> response.getStatusCode().value());
    }

    private String scrape() {
        return RestClient.create()
                .get()
                .uri("http://127.0.0.1:{port}/actuator/prometheus", Applications.port(shop))
                .retrieve()
                .body(String.class);
    }

    static class Failing implements ApplicationRunner {
        @Override
        public void run(ApplicationArguments arguments) {
            throw new IllegalStateException("a bad release");
        }
    }

    static class FailingWhenReady implements ApplicationListener<ApplicationReadyEvent> {
        @Override
        public void onApplicationEvent(ApplicationReadyEvent event) {
            throw new IllegalStateException("a bad release");
        }
    }

    record Stopping(ConfigurableApplicationContext context) implements ApplicationRunner {
        @Override
        public void run(ApplicationArguments arguments) {
            context.getBean(GossipNode.class).discovery().awaitVisible(1, LIMIT).join();
            context.close();
        }
    }

    static class Database {
        volatile boolean isUp;

        @Bean
        HealthIndicator dbHealthIndicator() {
            return () -> (isUp ? Health.up() : Health.down().withDetail("url", "secret")).build();
        }
    }

    private Node startPeer() {
        return Node.start(PEER.seeds(
                shop.getBean(GossipNode.class).discovery().self().address().toString()));
    }

    private double callableInstances() {
        return MetersTest.read(shop, "gossip_callable_instances", "stock");
    }

    private List<String> problemsInHealth() {
        return read("health", "components.gossip.details.problems");
    }

    private <T> T read(String endpoint, String path) {
        String json = RestClient.create("http://127.0.0.1:" + Applications.port(shop))
                .get()
                .uri("/actuator/" + endpoint)
                .header("Accept", "application/json")
                .retrieve()
                .body(String.class);
        return JsonPath.read(json, path);
    }
}
