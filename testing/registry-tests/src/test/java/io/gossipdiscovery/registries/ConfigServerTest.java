package io.gossipdiscovery.registries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;

/** The Config Server is the seed, and its cluster has the default name. */
@Tag("registry")
class ConfigServerTest {
    private static final String GREETING = "from the Config Server";

    private final Servers servers = new Servers();
    private ConfigurableApplicationContext server;

    @BeforeEach
    void startServer() {
        server = new SpringApplicationBuilder(Application.class, Habits.ConfigServer.class)
                .registerShutdownHook(false)
                .run(arguments(
                        "configserver",
                        "",
                        "spring.profiles.active=native",
                        "spring.cloud.config.server.native.search-locations=classpath:/served/"));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void aTestDoesNotGetTheSettingsOfARunningServer() {
        String way = "spring.config.import=optional:configserver:";
        assertThat(greeting(serverAddress(), way)).isEqualTo(GREETING);

        new ApplicationContextRunner()
                .run(test -> assertThat(greeting(serverAddress(), way)).isNull());
    }

    @Test
    void aTestDoesNotNeedTheKeyOfTheClusterInItsConfigurationFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("application.yaml"), """
                spring.config.import: "optional:configserver:"
                gossip.discovery: {cluster: shop, security.key-file: missing.key}
                """);
        String way = "spring.config.additional-location=" + file;

        new ApplicationContextRunner()
                .run(test -> assertThat(greeting(serverAddress(), way)).isNull());
    }

    /** A refresh makes such a second bootstrap context. */
    @Test
    void aBootstrapContextAsksTheRunningNodeIfTheSeedIsGone() {
        String way = "spring.cloud.bootstrap.enabled=true";
        try (ConfigurableApplicationContext running = client(serverAddress(), way)) {
            await().atMost(Servers.LIMIT)
                    .until(() -> !running.getBean(DiscoveryClient.class)
                            .getInstances("configserver")
                            .isEmpty());

            assertThat(greeting("127.0.0.1:1", way)).isEqualTo(GREETING);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.config.import=configserver:", "spring.cloud.bootstrap.enabled=true"})
    void withGossipSwitchedOffTheServerIsFoundAtTheFallback(String way) {
        String fallback = "gossip.discovery.load-balancer.fallback=http://127.0.0.1:"
                + server.getEnvironment().getProperty("local.server.port");
        try (ConfigurableApplicationContext client = new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .run(servers.arguments(
                        "shop",
                        Set.of(),
                        way,
                        fallback,
                        "gossip.discovery.enabled=false",
                        "spring.cloud.config.enabled=true",
                        "spring.cloud.config.discovery.enabled=true"))) {
            assertThat(client.getEnvironment().getProperty("greeting")).isEqualTo(GREETING);
        }
    }

    /** Either the server or the application decrypts it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @ExtendWith(OutputCaptureExtension.class)
    void theKeyOfTheClusterCanBeAnEncryptedValue(boolean serverDecrypts, @TempDir Path directory, CapturedOutput output)
            throws IOException {
        String secret = new EncryptorFactory().create("password").encrypt(EncryptionKey.generate());
        Files.writeString(directory.resolve("shop.properties"), "gossip.discovery.security.key={cipher}" + secret);
        try (ConfigurableApplicationContext encrypting = new SpringApplicationBuilder(
                                Application.class, Habits.ConfigServer.class)
                        .registerShutdownHook(false)
                        .run(arguments(
                                "configserver",
                                "",
                                "spring.profiles.active=native",
                                "encrypt.key=password",
                                "spring.cloud.config.server.encrypt.enabled=" + serverDecrypts,
                                "spring.cloud.config.server.native.search-locations=" + directory.toUri()));
                ConfigurableApplicationContext client = new SpringApplicationBuilder(Application.class)
                        .registerShutdownHook(false)
                        .run(arguments(
                                "shop",
                                "",
                                "spring.cloud.config.enabled=true",
                                serverDecrypts ? "encrypt.fail-on-error=true" : "encrypt.key=password",
                                "spring.config.import=configserver:http://127.0.0.1:"
                                        + encrypting.getEnvironment().getProperty("local.server.port")))) {
            assertThat(client.getBean(NodeLifecycle.class)
                            .discovery()
                            .diagnostics()
                            .encryption()
                            .acceptsPlain())
                    .isFalse();

            client.getBean(ContextRefresher.class).refresh();

            assertThat(output).doesNotContain("take effect only");
        }
    }

    private String greeting(String seed, String way) {
        try (ConfigurableApplicationContext client = client(seed, way)) {
            return client.getEnvironment().getProperty("greeting");
        }
    }

    private ConfigurableApplicationContext client(String seed, String way) {
        return new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .run(arguments(
                        "shop",
                        seed,
                        way,
                        "spring.cloud.config.enabled=true",
                        "spring.cloud.config.discovery.enabled=true"));
    }

    private String serverAddress() {
        return server.getBean(GossipNode.class).discovery().self().address().toString();
    }

    private String[] arguments(String name, String seed, String... more) {
        List<String> all = new ArrayList<>(Arrays.asList(more));
        all.add("gossip.discovery.enabled=true");
        all.add("gossip.discovery.bind.port=0");
        all.add("gossip.discovery.shutdown.drain=0s");
        all.add("gossip.discovery.seeds=" + seed);
        return servers.arguments(name, Set.of(), all.toArray(String[]::new));
    }
}
