package io.gossipdiscovery.spring.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipConfig;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

@Tag("slow")
class SecretMetadataTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<String, String> METADATA =
            Map.of("user.password", "hunter2", "db", "postgres://app:hunter2@db/stock", "team", "sales");

    @Test
    void peopleSeeNoSecretAndProgramsDo() {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext shop = applications.start(
                    "shop",
                    "gossip.discovery.security.mode=none",
                    "gossip.discovery.metadata.token=hunter2",
                    "management.endpoints.web.exposure.include=*",
                    "management.endpoint.health.show-details=always");
            ConfigurableApplicationContext client = applications.start(
                    "client", small(), "gossip.discovery.security.mode=none", "gossip.discovery.mode=client");
            GossipDiscovery node = shop.getBean(GossipNode.class).discovery();
            GossipConfig config = GossipConfig.builder()
                    .cluster(shop.getEnvironment().getRequiredProperty("gossip.discovery.cluster"))
                    .bind("127.0.0.1", 0)
                    .seeds(node.self().address().toString())
                    .labels(METADATA)
                    .withoutEncryption()
                    .build();

            try (GossipDiscovery stock = GossipDiscovery.start(config)) {
                stock.register(Instance.of("stock", "stock-1", "127.0.0.1", 1).withMetadata(METADATA));
                for (ConfigurableApplicationContext reader : List.of(shop, client)) {
                    await().atMost(LIMIT)
                            .untilAsserted(() -> assertThat(reader.getBean(DiscoveryClient.class)
                                            .getInstances("stock"))
                                    .singleElement()
                                    .satisfies(
                                            it -> assertThat(it.getMetadata()).isEqualTo(METADATA)));
                }
                assertMasked(shop);
                assertThat(stock.registered().toString()).contains("sales").doesNotContain("hunter2");
            }

            await().atMost(LIMIT).until(() -> get(shop, "gossip").contains("\"ended\""));
            assertMasked(shop);
        }
    }

    private static void assertMasked(ConfigurableApplicationContext shop) {
        for (String path : List.of("gossip", "gossip/targets")) {
            assertThat(get(shop, path))
                    .as(path)
                    .contains("sales", "db\":\"******\"")
                    .doesNotContain("hunter2");
        }
        for (String path : List.of("health", "info", "serviceregistry", "gossip/services/stock")) {
            assertThat(get(shop, path)).as(path).doesNotContain("hunter2");
        }
    }

    private static String get(ConfigurableApplicationContext application, String path) {
        return String.valueOf(RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + Applications.port(application) + "/actuator/" + path)
                .retrieve()
                .body(String.class));
    }
}
