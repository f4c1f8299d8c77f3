package io.gossipdiscovery.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.actuator.GossipMeters;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import reactor.core.scheduler.Schedulers;

/** Tests the starter with addresses that this machine lacks, and that exist only in memory. */
class BeyondLoopbackTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(10);
    private static final String METADATA_ADDRESS = "169.254.169.254";

    private final MemoryNetwork network = new MemoryNetwork();
    private final NodeConfig plain = NodeConfig.local().security(it -> it.withMode(SecurityMode.NONE));
    private NodeLifecycle node;

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aPeerThatHasJustStartedTooDoesNotProveThatAServiceIsAbsent() {
        SeedSource both = () -> List.of(Address.parse("10.0.0.2:7946"), Address.parse("10.0.0.3:7946"));
        node = new NodeLifecycle(
                plain.bind("10.0.0.1", 7946), Duration.ZERO, LONG_TIMEOUT, it -> network.start(it, both));
        FutureTask<Catalog> lookUp = new FutureTask<>(() -> node.awaitCatalog());
        Thread thread = new Thread(lookUp);

        try (GossipDiscovery fresh = network.start(plain.bind("10.0.0.2", 7946))) {
            await().atMost(LIMIT)
                    .until(() -> node.discovery().diagnostics().joinStatus().hasView());
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> fresh.members().size() == 2);
            var reactive = new GossipReactiveDiscoveryClient(new GossipDiscoveryClient(node, 0, List.of()));
            var services = reactive.getServices()
                    .collectList()
                    .subscribeOn(Schedulers.single())
                    .toFuture();
            var instances = reactive.getInstances("stock")
                    .count()
                    .subscribeOn(Schedulers.single())
                    .toFuture();
            assertThat(node.isCatalogReady()).isFalse();
            thread.start();
            await().atMost(LIMIT).until(() -> thread.getState() == Thread.State.TIMED_WAITING);

            try (GossipDiscovery late = network.start(plain.bind("10.0.0.4", 7946), both)) {
                late.register(Instance.of("stock", "stock-1", "10.0.0.4", 8080));
                assertThat(lookUp)
                        .succeedsWithin(LIMIT)
                        .matches(it -> it.all("stock").size() == 1);
                assertThat(services).succeedsWithin(LIMIT).isEqualTo(List.of("stock"));
                assertThat(instances).succeedsWithin(LIMIT).isEqualTo(1L);
            }
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anInstanceAtTheMetadataAddressOfACloudIsHiddenCountedAndNamedOnce(CapturedOutput output) {
        node = new NodeLifecycle(plain, Duration.ZERO, Duration.ZERO, network::start);
        DiscoveryClient client = new GossipDiscoveryClient(node, 0, List.of());
        MeterRegistry meters = new SimpleMeterRegistry();
        new GossipMeters(node, "shop").bindTo(meters);
        Address seed = node.discovery().self().address();

        // A node can register a link-local address only if that is its own.
        try (GossipDiscovery other = network.start(plain.bind(METADATA_ADDRESS, 7946), () -> List.of(seed))) {
            for (String service : List.of("cart", "stock")) {
                other.register(Instance.of("secrets", "for-" + service, METADATA_ADDRESS, 80));
                other.register(Instance.of(service, "1", "192.0.2.1", 80));
                await().atMost(LIMIT).until(() -> !client.getInstances(service).isEmpty());
            }

            assertThat(client.getServices()).contains("cart").doesNotContain("secrets");
        }
        assertThat(meters.get("gossip.rejected")
                        .tag("reason", "invalid_instance")
                        .functionCounter()
                        .count())
                .isGreaterThanOrEqualTo(2);
        node.close();
        String warning = "the host of secrets is '169.254.169.254'";
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(output.getAll()).containsOnlyOnce(warning));
    }
}
