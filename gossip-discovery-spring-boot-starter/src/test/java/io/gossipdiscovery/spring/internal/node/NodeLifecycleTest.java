package io.gossipdiscovery.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.Lifecycles;
import io.gossipdiscovery.spring.Settings;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeLifecycleTest {
    private final NodeLifecycle node = Lifecycles.of(
            Settings.config("bind.port=0", "seeds=", "cluster=test-" + UUID.randomUUID()), Duration.ofSeconds(1));

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aNodeThatWasNeverStartedHasAnEmptyCatalog() {
        assertThat(node.isRunning()).isFalse();
        assertThat(node.running()).isEmpty();
        assertThat(node.catalog().services()).isEmpty();
    }

    @Test
    void aBeanThatNeedsTheNodeEarlyStartsItButNotAfterAStop() {
        assertThat(node.discovery().isRunning()).isTrue();

        node.stop();
        assertThatIllegalStateException().isThrownBy(node::discovery);
    }

    @Test
    void eachStartCreatesANewNode() {
        node.start();
        GossipDiscovery first = node.discovery();
        node.stop();
        assertThat(first.isRunning()).isFalse();
        assertThat(node.running()).isEmpty();

        node.start();

        assertThat(node.discovery()).isNotSameAs(first);
        assertThat(node.discovery().isRunning()).isTrue();
    }

    @Test
    void aSecondStartDoesNothing() {
        node.start();
        GossipDiscovery first = node.discovery();
        node.start();

        assertThat(node.discovery()).isSameAs(first);
    }

    @Test
    void theLastCatalogStaysReadable() {
        node.start();
        node.discovery().register(Instance.of("cart", "cart-1", "127.0.0.1", 8080));
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> node.catalog().all("cart").size() == 1);

        node.close();

        assertThat(node.catalog().all("cart")).hasSize(1);
        assertThat(node.isRunning()).isFalse();
    }

    @Test
    void closingAndStoppingAgainIsHarmless() {
        node.start();
        node.stop();
        node.stop();
        node.close();
        node.close();

        assertThat(node.isRunning()).isFalse();
    }

    @Test
    void anEarlyLookupStartsTheNodeAndEndsIfNoSeedAnswers() {
        NodeConfig config = NodeConfig.local().seeds("127.0.0.1:1");
        try (NodeLifecycle alone = Lifecycles.of(config, Duration.ZERO)) {
            assertThat(alone.isCatalogReady()).isFalse();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> alone.awaitCatalog().services().isEmpty());

            assertThat(alone.isRunning()).isTrue();
            assertThat(alone.isCatalogReady()).isTrue();
        }
    }

    @Test
    void aLookupDoesNotStartAClosedNode() {
        NodeLifecycle closed = Lifecycles.of(NodeConfig.local(), Duration.ZERO);
        closed.close();

        assertThat(closed.awaitCatalog().services()).isEmpty();
        assertThat(closed.isRunning()).isFalse();
    }
}
