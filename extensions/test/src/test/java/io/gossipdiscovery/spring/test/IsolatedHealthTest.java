package io.gossipdiscovery.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.test.GossipTestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

/** Health of an application that loses the connection to all other nodes. */
@SpringBootTest(
        webEnvironment = WebEnvironment.NONE,
        properties = "gossip.discovery.health.isolated-status=OUT_OF_SERVICE ") // the space is ignored
@GossipTest(nodes = 3)
@Tag("slow")
@Tag("boot3")
class IsolatedHealthTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Autowired
    private GossipTestCluster cluster;

    @Autowired
    private GossipNode node;

    @Autowired
    private GossipHealthIndicator indicator;

    @Test
    void anIsolatedNodeHasTheConfiguredStatus() {
        // Nodes without instances have converged even before they know each other.
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> node.discovery().members().size() == 4);
        assertThat(status()).isEqualTo("UP");

        cluster.partition(0, 1, 2);
        await().atMost(LIMIT).until(() -> status().equals("OUT_OF_SERVICE"));

        cluster.heal();
        await().atMost(LIMIT).until(() -> status().equals("UP"));
    }

    private String status() {
        return indicator.health().getStatus().getCode();
    }
}
