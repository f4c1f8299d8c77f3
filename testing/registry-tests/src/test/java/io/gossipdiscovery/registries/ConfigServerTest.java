package io.gossipdiscovery.registries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** The Config Server is the seed, and its cluster has the default name. */
class ConfigServerTest {
    private static final String GREETING = "from the Config Server";

    private final Servers servers = new Servers();
    private ConfigurableApplicationContext server;

    @BeforeEach
    void startServer() {
        server =
                new SpringApplicationBuilder(Application.class, HabitsTest.ConfigServer.class)
                        .registerShutdownHook(false)
                        .run(
                                arguments(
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
    void aTestDoesNotNeedTheKeyOfTheClusterInItsConfigurationFile(@TempDir Path directory)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("application.yaml"),
                        """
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
                    .until(
                            () ->
                                    !running.getBean(DiscoveryClient.class)
                                            .getInstances("configserver")
                                            .isEmpty());

            assertThat(greeting("127.0.0.1:1", way)).isEqualTo(GREETING);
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
                .run(
                        arguments(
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
