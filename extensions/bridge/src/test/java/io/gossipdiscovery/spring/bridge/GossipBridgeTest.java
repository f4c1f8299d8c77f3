package io.gossipdiscovery.spring.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.TextSettings;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.autoconfigure.GossipDiscoveryAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;

@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class GossipBridgeTest {
    private static final String BRIDGE = "gossip.discovery.bridge.";

    /** Counts as a test for the starter, unlike {@link #start}. */
    private final ApplicationContextRunner runner =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(
                                    GossipDiscoveryAutoConfiguration.class,
                                    GossipBridgeAutoConfiguration.class));

    @EnableAutoConfiguration
    static class Gateway {}

    private static ConfigurableApplicationContext start(String... settings) {
        return new SpringApplicationBuilder(Gateway.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.application.name=gateway",
                        "spring.main.banner-mode=off",
                        "spring.cloud.compatibility-verifier.enabled=false",
                        "gossip.discovery.bind.port=0",
                        "gossip.discovery.join.timeout=0s",
                        "gossip.discovery.seeds=")
                .run(Stream.of(settings).map(it -> "--" + it).toArray(String[]::new));
    }

    private static Bridge bridge(ConfigurableApplicationContext context) {
        return context.getBean(GossipBridge.class).running().orElseThrow();
    }

    private static int get(InetSocketAddress address, String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + address.getPort() + path);
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        try {
            return http.getResponseCode();
        } finally {
            http.disconnect();
        }
    }

    @Test
    void onePropertyMakesABridgeThatFollowsTheContext() throws IOException {
        InetSocketAddress second;
        try (var context = start(BRIDGE + "prometheus=0", "spring.main.lazy-initialization=true")) {
            Bridge first = bridge(context);
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            context.getBean(BridgeMeters.class).bindTo(meters);

            assertThat(get(first.addresses().get(Api.PROMETHEUS), "/nothing")).isEqualTo(404);
            assertThat(meters.get("gossip.bridge.http.requests").functionCounter().count()).isOne();

            context.getBean(ContextRefresher.class).refresh();
            assertThat(bridge(context)).isSameAs(first);

            context.stop();
            assertThat(context.getBean(GossipBridge.class).running()).isEmpty();
            context.start();
            second = bridge(context).addresses().get(Api.PROMETHEUS);
            assertThat(get(second, "/nothing")).isEqualTo(404);
        }
        assertThatThrownBy(() -> new Socket(second.getAddress(), second.getPort()).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void anExternalInstanceIsNotDrainedAndOutlivesTheApplication() throws InterruptedException {
        try (GossipDiscovery other = RunningNode.start(NodeConfig.local())) {
            try (var context =
                    start(
                            BRIDGE + "prometheus=0",
                            "gossip.discovery.seeds=" + other.self().address(),
                            "gossip.discovery.registration.port=8080",
                            "gossip.discovery.shutdown.drain=100ms")) {
                GossipDiscovery node = context.getBean(GossipNode.class).discovery();
                node.externalInstances()
                        .register(
                                Instance.of("old", "old-1", "127.0.0.1", 9)
                                        .withMetadata(Map.of(Instance.PROBE, "false")),
                                ExternalState.ELSEWHERE);
                node.joined().join();
                node.awaitVisible(1, Duration.ofMinutes(1)).join();
            }
            CountDownLatch orphaned = new CountDownLatch(1);
            other.watch(
                    catalog -> {
                        if (catalog.all("old").stream().anyMatch(entry -> !entry.isRegistered())) {
                            orphaned.countDown();
                        }
                    });
            orphaned.await();

            assertThat(other.catalog().all("old")).singleElement().matches(CatalogEntry::isUp);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eureka=0.0.0.0:0|Set gossip.discovery.bridge.token-file",
                "tokens-file=a|gossip.discovery.bridge.tokens-file"
            })
    void aWrongPropertyIsNamed(String setting, String message, CapturedOutput output) {
        assertThatThrownBy(() -> start(BRIDGE + setting).close()).hasStackTraceContaining(message);

        assertThat(output).containsSubsequence("APPLICATION FAILED TO START", message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip.discovery.enabled=false", BRIDGE + "prometheus="})
    void withoutANodeOrAPortThereIsNoBean(String off) {
        runner.withPropertyValues(BRIDGE + "prometheus=0", BRIDGE + "domain=shop")
                .withPropertyValues(off)
                .run(
                        context ->
                                assertThat(context)
                                        .doesNotHaveBean(GossipBridgeAutoConfiguration.class));
    }

    @Test
    void aTestOpensOnlyThePortsThatAreZero() {
        runner.withPropertyValues(
                        "gossip.discovery.cluster=shop",
                        BRIDGE + "eureka=0.0.0.0:8761",
                        BRIDGE + "open[0]=eureka",
                        BRIDGE + "noProbe[0]=db",
                        BRIDGE + "prometheus=0")
                .withClassLoader(new FilteredClassLoader("io.micrometer.core"))
                .run(
                        context -> {
                            assertThat(bridge(context).addresses())
                                    .containsOnlyKeys(Api.PROMETHEUS);
                            assertThat(context).doesNotHaveBean(BridgeMeters.class);
                        });
    }

    @Test
    void aChildContextStartsNoSecondBridge() {
        ApplicationContextRunner both = runner.withPropertyValues(BRIDGE + "prometheus=0");
        both.run(
                parent ->
                        both.withParent(parent)
                                .run(child -> assertThat(bridge(child)).isSameAs(bridge(parent))));
    }

    @Test
    void theMetadataDescribesExactlyTheProperties() throws IOException {
        String json =
                Files.readString(
                        Path.of("src/main/resources/META-INF/spring-configuration-metadata.json"));

        assertThat(
                        Pattern.compile("\"name\": \"" + BRIDGE + "(.+)\"")
                                .matcher(json)
                                .results()
                                .map(it -> it.group(1)))
                .containsExactlyInAnyOrderElementsOf(TextSettings.NAMES);
    }
}
