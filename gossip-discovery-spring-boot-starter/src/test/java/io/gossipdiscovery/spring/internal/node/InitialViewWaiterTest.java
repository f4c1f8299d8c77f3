package io.gossipdiscovery.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.join.JoinMonitor;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.Lifecycles;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Lookups of a node whose seed does not answer yet. */
@ExtendWith(OutputCaptureExtension.class)
class InitialViewWaiterTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(10);
    private static final List<Address> SILENT_SEED = List.of(Address.parse("127.0.0.1:1"));

    private final NodeConfig config = Settings.config("bind.port=0", "seeds=", "cluster=test-" + UUID.randomUUID());
    private final AtomicReference<List<Address>> seeds = new AtomicReference<>(SILENT_SEED);
    private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
    private NodeLifecycle node;

    /** Other tests may have changed the level of the root logger. */
    @BeforeEach
    void showInfo() {
        logging.setLogLevel("io.gossipdiscovery", LogLevel.INFO);
    }

    @AfterEach
    void close() {
        logging.setLogLevel("io.gossipdiscovery", LogLevel.WARN); // as in logback-test.xml
        node.close();
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    @Tag("boot3-release")
    void lookUpsWaitForASeedThatAnswersLateWithinTheJoinTimeout(CapturedOutput output) {
        GossipDiscoveryClient client = client(LONG_TIMEOUT);
        FutureTask<List<ServiceInstance>> blocking = new FutureTask<>(() -> client.getInstances("stock"));
        new Thread(blocking).start();
        CompletableFuture<List<ServiceInstance>> reactive = new GossipReactiveDiscoveryClient(client)
                .getInstances("stock")
                .collectList()
                .subscribeOn(Schedulers.single())
                .toFuture();
        await().atMost(LIMIT)
                .until(() -> node.isRunning()
                        && !node.discovery().diagnostics().joinStatus().isJoining());

        assertThat(Mono.just("free").publishOn(Schedulers.single()).block(LIMIT))
                .isEqualTo("free");
        assertThat(blocking).isNotDone();
        assertThat(reactive).isNotDone();

        try (GossipDiscovery seed = Node.start(config)) {
            seed.register(Instance.of("stock", "stock-1", "127.0.0.1", 8080));
            await().atMost(LIMIT).until(() -> !seed.catalog().all("stock").isEmpty());
            seeds.set(List.of(seed.self().address()));

            assertThat(blocking).succeedsWithin(LIMIT).matches(found -> found.size() == 1);
            assertThat(reactive).succeedsWithin(LIMIT).matches(found -> found.size() == 1);
        }
        assertThat(output).doesNotContain("A lookup was");
    }

    @Test
    void anAnswerWithoutAViewIsLoggedOnce(CapturedOutput output) {
        GossipDiscoveryClient client = client(Duration.ZERO);

        assertThat(client.getInstances("stock")).isEmpty();
        assertThat(node.isCatalogReady()).isTrue();
        assertThat(client.getInstances("stock")).isEmpty();

        assertThat(output).containsOnlyOnce("A lookup was answered");
    }

    @Test
    void theBlockingClientDoesNotBlockAnEventLoop(CapturedOutput output) {
        GossipDiscoveryClient client = client(LONG_TIMEOUT);
        node.start();

        assertThat(Mono.fromSupplier(() -> client.getInstances("stock"))
                        .subscribeOn(Schedulers.parallel())
                        .block(LIMIT))
                .isEmpty();

        assertThat(node.isCatalogReady()).isFalse();
        assertThat(output).contains("A lookup was answered", "ReactiveDiscoveryClient");
    }

    @Test
    void aNodeWithoutSeedsKnowsThatItIsAlone(CapturedOutput output) {
        seeds.set(List.of());
        GossipDiscoveryClient client = client(Duration.ZERO);
        await().atMost(LIMIT)
                .until(() -> node.discovery().diagnostics().joinStatus().hasView());

        assertThat(node.isCatalogReady()).isTrue();
        assertThat(client.getInstances("stock")).isEmpty();

        assertThat(output).doesNotContain("A lookup was");
    }

    @Test
    @Tag("slow")
    void aNodeWhoseSeedsNameOnlyItselfSaysThatItIsTheFirst(CapturedOutput output) {
        client(Duration.ZERO);
        seeds.set(List.of(node.discovery().self().address()));

        await().atMost(LIMIT).until(() -> output.getAll().contains("of cluster '" + config.cluster()));

        assertThat(output).containsPattern("INFO.*This node is the first of cluster");
    }

    @Test
    void withoutATimeoutALookupDoesNotWaitForASeedThatRefuses() {
        node = Lifecycles.of(config.seeds(SILENT_SEED.get(0).toString()), Duration.ZERO);
        JoinMonitor join = node.discovery().join();

        waiter(Duration.ZERO).await();

        assertThat(join.maySeedAnswer()).isFalse();
        assertThat(waiter(LONG_TIMEOUT).isReady()).isFalse();
    }

    private InitialViewWaiter waiter(Duration joinTimeout) {
        return new InitialViewWaiter(node.discovery().join(), node::isRunning, joinTimeout);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSecondNodeOnAMachineFindsTheFirstIfItHasTheSameCluster(boolean isSame, CapturedOutput output) {
        try (GossipDiscovery first = Node.start(isSame ? config : config.cluster("other"))) {
            first.register(Instance.of("stock", "stock-1", "127.0.0.1", 8080));
            List<String> local = List.of(
                    SILENT_SEED.get(0).toString(), first.self().address().toString());
            node = Lifecycles.of(config.seeds(local), Duration.ZERO);

            // Without a timeout, the join would have only five seconds.
            Duration joinTimeout = isSame ? LIMIT : Duration.ZERO;
            waiter(joinTimeout).await();

            assertThat(node.catalog().all("stock")).hasSize(isSame ? 1 : 0);
            assertThat(output.getAll().contains("A lookup was")).isNotEqualTo(isSame);
        }
    }

    private GossipDiscoveryClient client(Duration joinTimeout) {
        node = new NodeLifecycle(config, Duration.ZERO, joinTimeout, it -> NodeStarter.SOCKETS.start(it, seeds::get));
        return new GossipDiscoveryClient(node, 0, List.of());
    }
}
