package io.gossipdiscovery.bridge.internal.runtime;

import static io.gossipdiscovery.bridge.internal.runtime.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CatalogCompletenessTest {

    private final MemoryNetwork network = new MemoryNetwork();

    @Test
    void bridgesThatFindOnlyEachOtherHaveNotFoundTheCluster() {
        try (GossipDiscovery one = start(1, 2, 3);
                GossipDiscovery other = start(2, 1)) {
            await().until(() -> one.members().size() == 2 && other.members().size() == 2);
            CatalogCompleteness search = new CatalogCompleteness(one);
            assertThat(search.isComplete()).isFalse();
            assertThat(new CatalogCompleteness(other).isComplete())
                    .as("no seed is missing")
                    .isTrue();

            try (GossipDiscovery application = start(4, 1)) {
                application.register(Instance.of("stock", "stock-1", "10.0.0.4", 80));
                await().until(search::isComplete);
            }
        }
    }

    private GossipDiscovery start(int number, Integer... seeds) {
        NodeConfig config = NodeConfig.local()
                .bind("10.0.0." + number, 7946)
                .security(it -> it.withMode(SecurityMode.NONE))
                .seeds(List.of(seeds).stream()
                        .map(it -> "10.0.0." + it + ":7946")
                        .toList());
        return network.start(config);
    }
}
