package io.gossipdiscovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;

class JoinedTest {
    @RepeatedTest(5)
    void theCatalogIsCompleteWhenANodeHasJoined() throws Exception {
        GossipConfig.Builder config =
                GossipConfig.builder().cluster(UUID.randomUUID().toString());
        try (GossipDiscovery seed = GossipDiscovery.start(config.build())) {
            // This does not fit into the packet from which the new node learns of its seed.
            Instance large = Instance.of("orders", "orders-1", "127.0.0.1", 80)
                    .withMetadata(Map.of("description", "x".repeat(4000)));
            seed.register(large);
            seed.awaitVisible(1, Duration.ofMinutes(1)).join();

            config.seeds(seed.self().address().toString());
            try (GossipDiscovery node = GossipDiscovery.start(config.build())) {
                node.joined().get(1, TimeUnit.MINUTES);

                assertThat(node.select("orders").instances()).containsExactly(large);
            }
        }
    }
}
