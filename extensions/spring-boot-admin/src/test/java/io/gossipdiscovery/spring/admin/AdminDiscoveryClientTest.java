package io.gossipdiscovery.spring.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.internal.monitoring.NodeMonitoredInstances;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** Spring Boot Admin gets the instances whose health says something about the service. */
class AdminDiscoveryClientTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final InstanceFilter filter = instance -> !"hidden".equals(instance.getInstanceId());
    private final NodeLifecycle node = new NodeLifecycle(alone(), Duration.ofSeconds(1), Duration.ZERO, Node::start);
    private final AdminDiscoveryClient client = new AdminDiscoveryClient(
            new GossipDiscoveryClient(node, 0, List.of(filter)),
            new NodeMonitoredInstances(node),
            new StaticListableBeanFactory(Map.of("filter", filter)).getBeanProvider(InstanceFilter.class),
            event -> {});

    @BeforeEach
    void start() {
        node.start();
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    @Test
    void aStartAndAStopAreNotShown() {
        assertThat(listedAfter("stock-1", InstanceStatus.STARTING)).isEmpty();
        assertThat(listedAfter("stock-1", InstanceStatus.UP)).containsExactly("stock-1 null");
        assertThat(listedAfter("stock-1", InstanceStatus.DRAINING)).isEmpty();
    }

    @Test
    void aSickInstanceStaysAlsoWhileItStartsAgain() {
        assertThat(listedAfter("stock-1", InstanceStatus.DOWN)).containsExactly("stock-1 DOWN");
        assertThat(listedAfter("stock-1", InstanceStatus.STARTING)).containsExactly("stock-1 STARTING");
    }

    @Test
    void theFiltersOfTheApplicationApply() {
        assertThat(listedAfter("hidden", InstanceStatus.DOWN)).isEmpty();
    }

    @Test
    void aProgramOfAnAgentIsShownOnlyIfItHasAManagementPort() {
        Instance db = Instance.of("db", "db-1", "127.0.0.1", 5432).withMetadata(Map.of("management.port", "-1"));
        Instance old = Instance.of("old", "old-1", "127.0.0.1", 8081).withMetadata(Map.of("management.port", "8081"));
        node.discovery().replace(List.of(), List.of(db, old));
        assertThat(listedAfter("stock-1", InstanceStatus.UP)).containsExactlyInAnyOrder("old-1 null", "stock-1 null");

        node.discovery()
                .replace(List.of(), List.of(db.withStatus(InstanceStatus.DOWN), old.withStatus(InstanceStatus.DOWN)));
        assertThat(listedAfter("stock-1", InstanceStatus.DOWN)).containsExactlyInAnyOrder("old-1 DOWN", "stock-1 DOWN");
    }

    private static NodeConfig alone() {
        NodeConfig local = NodeConfig.local();
        return local.cluster("test-" + UUID.randomUUID())
                .seeds(List.of())
                .bind(local.bind().withPorts(0, 0));
    }

    /** Registers an instance, and then asks as Admin does. */
    private List<String> listedAfter(String id, InstanceStatus status) {
        Instance instance = Instance.of("stock", id, "127.0.0.1", 8080).withStatus(status);
        node.discovery().register(instance);
        await().atMost(LIMIT)
                .until(() -> node.discovery().members().get(0).instances().contains(instance));
        return client.getServices().stream()
                .flatMap(service -> client.getInstances(service).stream())
                .map(it -> it.getInstanceId() + " " + it.getMetadata().get(AdminDiscoveryClient.STATUS))
                .toList();
    }
}
