package io.gossipdiscovery.spring.autoconfigure;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.discovery.ServiceInstancesChangedEvent;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.client.RestClient;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ClientModeTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String KEY = "A".repeat(43) + "=";
    private static final String CLIENT = "gossip.discovery.mode=client";
    private static final String READ_ONLY_KEY = "gossip.discovery.security.key=" + EncryptionKey.readOnlyText(KEY);

    @AutoClose
    private final Applications applications = new Applications(
            "gossip.discovery.security.key=" + KEY, "logging.level.io.gossipdiscovery.internal.client=info");

    @Test
    void aClientCallsFiltersAndFollowsTheInstancesWithoutBeingAMember() {
        ConfigurableApplicationContext seed = applications.start("orders", small());
        applications.start("orders", small(), "gossip.discovery.metadata.canary=true");

        ConfigurableApplicationContext shop = startClient(
                new Class<?>[] {Applications.WebApplication.class, Listener.class},
                "management.endpoints.web.exposure.include=*");

        assertThat(Stream.generate(() -> Applications.call(shop, "orders")).limit(4))
                .containsOnly(Applications.port(seed));
        assertThat(seed.getBean(NodeLifecycle.class).discovery().members()).hasSize(2);
        assertThat(shop.getBean(Registration.class).getServiceId()).isEqualTo("shop");
        assertThat(get(shop, "gossip")).contains("on a member");
        assertThat(get(shop, "health")).contains("UP");
        assertThat(shop.getBean(MeterRegistry.class)
                        .get("gossip.callable.instances")
                        .gauge()
                        .value())
                .isEqualTo(1);

        applications.start("stock", small()).close();
        applications.start("billing", small());
        await().atMost(LIMIT).until(() -> shop.getBean(Listener.class).changed.contains("billing"));
        await().atMost(LIMIT).until(() -> services(shop).equals(List.of("billing", "orders")));
    }

    @Test
    void aClientMeasuresTheOutageOfAServiceThatItCalls() {
        applications.start("gateway", small());
        ConfigurableApplicationContext orders = applications.start("orders", small());
        ConfigurableApplicationContext shop = startClient(smallCaller(Listener.class));
        Applications.call(shop, "orders");

        orders.close();

        await().atMost(LIMIT).untilAsserted(() -> {
            assertThatThrownBy(() -> Applications.call(shop, "orders"));
            assertThat(shop.getBean(MeterRegistry.class)
                            .get("gossip.outage.seconds")
                            .gauges())
                    .anyMatch(it -> it.value() > 0 && "orders".equals(it.getId().getTag("gossip.service")));
        });
    }

    @Test
    void theListOutlivesTheOnlySeedAndItsReplacementThatHasNotJoined(@TempDir Path directory, CapturedOutput output)
            throws Exception {
        ConfigurableApplicationContext seed = applications.start("gateway", small());
        int orders = Applications.port(applications.start("orders", small()));
        Path seeds = Files.writeString(directory.resolve("seeds"), addressOf(seed));
        ConfigurableApplicationContext shop =
                startClient(smallCaller(Listener.class), "gossip.discovery.seeds=file:" + seeds);

        seed.close();
        await().atMost(LIMIT).until(() -> output.getAll().contains("keeps its last list"));
        assertThat(health(shop)).contains("No seed of the cluster", "refused");
        assertThat(shop.getBean(MeterRegistry.class)
                        .get("gossip.client.list.age")
                        .gauge()
                        .value())
                .isGreaterThanOrEqualTo(5);
        assertThat(shop.getBean(MeterRegistry.class)
                        .get("gossip.start.time")
                        .gauge()
                        .value())
                .isPositive();
        ConfigurableApplicationContext alone = applications.start("gateway", small(), "gossip.discovery.seeds=");
        Files.writeString(seeds, addressOf(alone));
        await().atMost(LIMIT).until(() -> health(shop).contains("has not joined the known members"));
        assertThat(Applications.call(shop, "orders")).isEqualTo(orders);

        String joined =
                addressOf(applications.start("stock", small(), "gossip.discovery.seeds=" + nodeOf(shop, "orders")));
        Files.writeString(seeds, addressOf(alone) + "\n" + joined);

        await().atMost(LIMIT).until(() -> output.getAll().contains("current now. It comes from the seed " + joined));
        assertThat(health(shop)).contains("problems=[]", "seed=" + joined);
        assertThat(output).containsOnlyOnce("keeps its last list");
    }

    @Test
    void aClientWithAWrongKeyIsNotReadyUntilItsKeyFileIsCorrected(@TempDir Path directory, CapturedOutput output)
            throws Exception {
        applications.start("orders", small());
        Path key = Files.writeString(directory.resolve("key"), EncryptionKey.readOnlyText("B".repeat(42) + "A="));
        CompletableFuture<ConfigurableApplicationContext> shop = CompletableFuture.supplyAsync(
                () -> applications.start(
                        "shop",
                        small(),
                        CLIENT,
                        "gossip.discovery.security.key=",
                        "gossip.discovery.security.key-file=" + key),
                task -> new Thread(task).start());

        await().atMost(LIMIT).until(() -> output.getAll().contains("not ready, because a seed rejects it"));
        assertThat(output).contains("another key");
        Files.writeString(key, EncryptionKey.readOnlyText(KEY));

        assertThat(shop).succeedsWithin(LIMIT).matches(it -> services(it).contains("orders"));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster=other, another cluster name",
        "seeds=127.0.0.1:1, 127.0.0.1:1 (connection refused",
        "seeds=file:missing.txt, missing.txt"
    })
    void aWrongSettingIsNamedInTheLogAndInHealth(String setting, String reason, CapturedOutput output) {
        applications.start("orders", small());

        ConfigurableApplicationContext shop =
                startClient(small(Listener.class), "gossip.discovery.join.timeout=0s", "gossip.discovery." + setting);

        await().atMost(LIMIT)
                .until(() -> health(shop).contains(reason) && output.getAll().contains(reason));
        assertThat(services(shop)).isEmpty();
    }

    @Test
    void withoutAKeyAClientAsksNoOtherMachine(@TempDir Path directory) throws Exception {
        String noKey = "gossip.discovery.security.key=";
        Path seeds = Files.writeString(directory.resolve("seeds"), "192.0.2.1:7946");

        assertThatThrownBy(() -> applications.start("shop", small(), CLIENT, noKey, "gossip.discovery.seeds=192.0.2.1"))
                .hasStackTraceContaining("a seed is on another machine");
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                small(),
                CLIENT,
                noKey,
                "gossip.discovery.seeds=file:" + seeds,
                "gossip.discovery.join.timeout=0s");

        await().atMost(LIMIT).until(() -> health(shop).contains("security.key must be set"));
    }

    @ParameterizedTest
    @CsvSource({
        "registration.enabled=true, gossip.discovery.registration.enabled",
        "registration.port=9090, gossip.discovery.registration.port",
        "event-types=java.lang.String, gossip.discovery.event-types",
        "mode=member, gossip.discovery.mode=client"
    })
    void settingsThatCannotWorkStopTheStart(String setting, String fix, CapturedOutput output) {
        assertThatThrownBy(() -> startClient(small(Listener.class), "gossip.discovery." + setting));

        assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "Action:", fix);
    }

    @Test
    void anApplicationThatPublishesEventsDoesNotStart(CapturedOutput output) {
        assertThatThrownBy(() -> startClient(small(Publisher.class)));

        assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "injects GossipEvents", "mode to member");
    }

    @Test
    void aClientFollowsTheSeedAgainAfterItsContextHasRestarted() {
        applications.start("orders", small());
        ConfigurableApplicationContext shop = startClient(small(Listener.class));

        shop.stop();
        applications.start("stock", small());
        shop.start();

        await().atMost(LIMIT).until(() -> shop.getBean(Listener.class).changed.contains("stock"));
    }

    private ConfigurableApplicationContext startClient(Class<?>[] sources, String... properties) {
        return applications.start(
                "shop",
                sources,
                Stream.concat(Stream.of(CLIENT, READ_ONLY_KEY), Stream.of(properties))
                        .toArray(String[]::new));
    }

    private static String addressOf(ConfigurableApplicationContext member) {
        return member.getBean(NodeLifecycle.class).address().toString();
    }

    private static String nodeOf(ConfigurableApplicationContext client, String service) {
        return client.getBean(GossipNode.class)
                .catalog()
                .all(service)
                .get(0)
                .node()
                .address()
                .toString();
    }

    private static List<String> services(ConfigurableApplicationContext client) {
        return client.getBean(DiscoveryClient.class).getServices();
    }

    private static String health(ConfigurableApplicationContext client) {
        return client.getBean("gossipHealthIndicator", HealthIndicator.class)
                .health()
                .getDetails()
                .toString();
    }

    private static String get(ConfigurableApplicationContext client, String endpoint) {
        return RestClient.create()
                .get()
                .uri("http://localhost:{port}/actuator/{id}", Applications.port(client), endpoint)
                .retrieve()
                .body(String.class);
    }

    static class Listener {
        final List<String> changed = new CopyOnWriteArrayList<>();

        @Bean
        static InstanceFilter noCanary() {
            return it -> !it.getMetadata().containsKey("canary");
        }

        @EventListener
        void on(ServiceInstancesChangedEvent event) {
            changed.add(event.service());
        }
    }

    record Publisher(GossipEvents events) {}
}
