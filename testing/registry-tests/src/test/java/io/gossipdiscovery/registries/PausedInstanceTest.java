package io.gossipdiscovery.registries;

import static io.gossipdiscovery.registries.Servers.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The only instance of a service pauses under load, until Tomcat's accept queue is full and its port is silent. */
@Tag("release")
@Tag("registry")
class PausedInstanceTest {
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(25);
    private static final int CALLS = 400;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"EUREKA", "GOSSIP"})
    void noCallFails(Registry registry) throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Servers servers = new Servers();
                ChildProcess stock = startProcess(servers.arguments("stock", Set.of(registry)));
                ConfigurableApplicationContext shop = new SpringApplicationBuilder(Application.class)
                        .registerShutdownHook(false)
                        .run(servers.arguments("shop", Set.of(registry)))) {
            int port =
                    await().atMost(LIMIT).ignoreExceptions().until(() -> Application.call(shop, "stock"), it -> it > 0);
            List<CompletableFuture<Integer>> calls = new ArrayList<>();

            stock.freeze();
            await().atMost(LIMIT).pollInterval(BETWEEN_CALLS).until(() -> {
                calls.add(CompletableFuture.supplyAsync(() -> Application.call(shop, "stock"), threads));
                return calls.size() == CALLS;
            });
            shop.getBeanProvider(GossipNode.class)
                    .ifAvailable(node -> assertThat(node.catalog().all("stock"))
                            .singleElement()
                            .matches(it -> it.state() == InstanceState.UNREACHABLE));
            stock.resume();

            assertThat(calls).map(CompletableFuture::join).containsOnly(port);
        } finally {
            threads.shutdownNow();
        }
    }

    private ChildProcess startProcess(String[] settings) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-Xmx400m",
                "-cp",
                System.getProperty("java.class.path"),
                SpringApplication.class.getName(),
                "--spring.main.sources=" + Application.class.getName()));
        arguments.addAll(List.of(settings));
        return ChildProcess.start(ChildProcess.jvm(arguments), folder.resolve("stock.log"));
    }
}
