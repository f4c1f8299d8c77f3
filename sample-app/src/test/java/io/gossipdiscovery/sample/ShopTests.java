package io.gossipdiscovery.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.test.FakeInstance;
import io.gossipdiscovery.spring.test.GossipTest;
import io.gossipdiscovery.test.GossipTestCluster;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.ActiveProfiles;

/** Runs {@code shop} in a cluster in memory, whose two other nodes register {@code orders}. */
@SpringBootTest
@ActiveProfiles("shop")
@GossipTest(nodes = 2)
@FakeInstance(service = "orders", port = 8081) // on node 0
@FakeInstance(service = "orders", port = 8082) // on node 1
class ShopTests {
    @Autowired
    ShopController shop;

    @Autowired
    GossipTestCluster cluster;

    @Test
    void listsAllInstancesOfOrders() {
        assertThat(shop.instances()).extracting(URI::getPort).containsExactlyInAnyOrder(8081, 8082);
    }

    @Test
    void noLongerListsAKilledInstance() {
        cluster.kill(0);
        cluster.awaitConverged();

        assertThat(shop.instances()).extracting(URI::getPort).containsExactly(8082);
    }
}
