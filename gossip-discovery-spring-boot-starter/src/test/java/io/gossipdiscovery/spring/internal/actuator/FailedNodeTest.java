package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.internal.node.NodeStarter;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

@Tag("slow")
@Tag("boot3")
class FailedNodeTest {
    private final Applications applications = new Applications();

    @AfterEach
    void stop() {
        applications.close();
    }

    @Test
    void healthIsDownUntilTheNodeHasStartedAgain() {
        var stock =
                applications.start("stock", small(Faults.class), "management.endpoints.web.exposure.include=gossip");
        GossipHealthIndicator health = stock.getBean(GossipHealthIndicator.class);
        GossipDiscovery node = stock.getBean(GossipNode.class).discovery();
        Faults faults = stock.getBean(Faults.class);
        faults.mayBind = false;

        node.messaging().publish("fail", new byte[0]);

        await().atMost(Duration.ofSeconds(30))
                .until(() -> health.health().getStatus().equals(Status.DOWN));
        assertThat(health.health().getDetails().get("reason")).asString().contains("OutOfMemoryError");
        assertThat(((ClusterDescriptor) stock.getBean(GossipEndpoint.class).report(null, null, null))
                        .self()
                        .failure())
                .isNotNull();
        faults.mayBind = true;
        await().atMost(Duration.ofSeconds(30))
                .until(() -> health.health().getStatus().equals(Status.UP));
    }

    static class Faults implements SwimListener, Network, NodeStarter {
        volatile boolean mayBind = true;

        @Override
        public Node start(NodeConfig config, SeedSource... seeds) {
            return Node.start(config, List.of(seeds), this, this);
        }

        @Override
        public void eventReceived(UserEvent event) {
            throw new OutOfMemoryError("a test");
        }

        @Override
        public Transport bind(EventLoopThread loop, InetAddress ip, int port) throws IOException {
            if (!mayBind) {
                throw new IOException("a test");
            }
            return Network.SOCKETS.bind(loop, ip, port);
        }
    }
}
