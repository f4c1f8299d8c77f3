package io.gossipdiscovery.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.ServiceInstancesChangedEvent;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.test.GossipTestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** An application loses its gossip with the only node of a service. */
@SpringBootTest(classes = CartApplication.class, properties = "spring.application.name=cart")
@GossipTest(nodes = 1)
@Tag("slow")
@Tag("boot3")
class LastResortTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void clientAndEventsKeepALostServiceUntilItsNodeStops(
            @Autowired GossipTestCluster cluster,
            @Autowired GossipNode node,
            @Autowired DiscoveryClient client,
            @Autowired ConfigurableApplicationContext context) {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        context.addApplicationListener(ApplicationListener.forPayload(payload -> {
            if (payload instanceof ServiceInstancesChangedEvent event
                    && event.service().equals("prices")) {
                sizes.add(event.after().size());
            }
        }));
        cluster.register(0, Instance.of("prices", "prices-1", "127.0.0.1", 8081));
        await().atMost(LIMIT).until(() -> sizes.equals(List.of(1)));

        cluster.partition(0);

        await().atMost(LIMIT).until(() -> node.catalog().all("prices").stream().noneMatch(CatalogEntry::isRegistered));
        assertThat(client.getInstances("prices")).hasSize(1);
        assertThat(client.getServices()).contains("prices");
        assertThat(sizes).containsExactly(1);

        cluster.kill(0);

        await().atMost(LIMIT).until(() -> sizes.equals(List.of(1, 0)));
        assertThat(client.getInstances("prices")).isEmpty();
        await().atMost(LIMIT).until(() -> !client.getServices().contains("prices"));
    }
}
