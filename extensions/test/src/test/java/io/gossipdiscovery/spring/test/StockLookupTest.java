package io.gossipdiscovery.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.test.GossipTestCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** The example of docs/guide/start.md. */
@SpringBootTest(properties = "spring.application.name=cart")
@GossipTest(nodes = 2)
@FakeInstance(service = "stock", port = 8081) // on node 0
@FakeInstance(service = "stock", port = 8082) // on node 1
class StockLookupTest {

    @Autowired
    DiscoveryClient client;

    @Autowired
    GossipTestCluster cluster;

    @Test
    void aKilledInstanceDisappears() {
        cluster.kill(0);
        cluster.awaitConverged();

        assertThat(client.getInstances("stock"))
                .extracting(ServiceInstance::getPort)
                .containsExactly(8082);
    }
}
