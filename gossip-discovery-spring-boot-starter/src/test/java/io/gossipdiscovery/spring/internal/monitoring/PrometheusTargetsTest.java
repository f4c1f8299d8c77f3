package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.answers.PrometheusTargets;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.SingleNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrometheusTargetsTest {

    @Test
    void anUnhealthyInstanceIsATargetButOneWithoutAManagementPortIsNot() {
        try (SingleNode single = new SingleNode()) {
            Instance old = Instance.of("old", "old-1", "127.0.0.1", 8081)
                    .withMetadata(Map.of("management.port", "8081"))
                    .withStatus(InstanceStatus.DOWN);
            Instance db = Instance.of("db", "db-1", "127.0.0.1", 5432).withMetadata("management.port", "-1");
            single.node.discovery().register(db);
            single.node.discovery().register(old);
            single.await("old", entries -> !entries.isEmpty());

            assertThat(PrometheusTargets.of(
                            single.node.discovery().diagnostics().monitoredInstances(Instant.now())))
                    .extracting(it -> it.get("targets"))
                    .containsExactly(List.of("127.0.0.1:8081"));
        }
    }
}
