package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.discovery.SingleNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

import java.util.List;
import java.util.Map;

/** Spring Boot Admin gets the instances whose health says something about the service. */
class AdminDiscoveryClientTest {
    private final InstanceFilter filter = instance -> !"hidden".equals(instance.getInstanceId());
    private final SingleNode single = new SingleNode();
    private final AdminDiscoveryClient client =
            new AdminDiscoveryClient(
                    new GossipDiscoveryClient(single.node, 0, List.of(filter)),
                    single.node,
                    new StaticListableBeanFactory(Map.of("filter", filter))
                            .getBeanProvider(InstanceFilter.class),
                    event -> {});

    @AfterEach
    void close() {
        client.close();
        single.close();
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
        assertThat(listedAfter("stock-1", InstanceStatus.STARTING))
                .containsExactly("stock-1 STARTING");
    }

    @Test
    void theFiltersOfTheApplicationApply() {
        assertThat(listedAfter("hidden", InstanceStatus.DOWN)).isEmpty();
    }

    @Test
    void aHeldInstanceIsMonitoredOnlyIfItHasAnActuator() {
        Instance old =
                Instance.of("old", "old-1", "127.0.0.1", 8081)
                        .withMetadata(Map.of("management.port", "8081"))
                        .withStatus(InstanceStatus.DOWN);
        single.node
                .discovery()
                .held()
                .hold(Instance.of("db", "db-1", "127.0.0.1", 5432), Holding.BESIDE);
        single.node.discovery().held().hold(old, Holding.ELSEWHERE);

        assertThat(listedAfter("stock-1", InstanceStatus.UP)).contains("old-1 DOWN");
        assertThat(PrometheusTargets.of(single.node.discovery()))
                .extracting(it -> it.get("targets"))
                .containsExactly(List.of("127.0.0.1:8080"), List.of("127.0.0.1:8081"));
    }

    /** Registers an instance, and then asks as Admin does. */
    private List<String> listedAfter(String id, InstanceStatus status) {
        Instance instance = Instance.of("stock", id, "127.0.0.1", 8080).withStatus(status);
        single.node.discovery().register(instance);
        await().atMost(SingleNode.LIMIT)
                .until(
                        () ->
                                single.node
                                        .discovery()
                                        .members()
                                        .get(0)
                                        .instances()
                                        .contains(instance));
        return client.getServices().stream()
                .flatMap(service -> client.getInstances(service).stream())
                .map(
                        it ->
                                it.getInstanceId()
                                        + " "
                                        + it.getMetadata().get(AdminDiscoveryClient.STATUS))
                .toList();
    }
}
