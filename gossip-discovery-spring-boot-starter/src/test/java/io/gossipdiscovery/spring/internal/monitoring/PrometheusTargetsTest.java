package io.gossipdiscovery.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.report.answers.PrometheusTargets;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.discovery.SingleNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrometheusTargetsTest {

    @Test
    void anExternalInstanceIsATargetOnlyIfItHasAnActuator() {
        try (SingleNode single = new SingleNode()) {
            Instance old = Instance.of("old", "old-1", "127.0.0.1", 8081)
                    .withMetadata(Map.of("management.port", "8081"))
                    .withStatus(InstanceStatus.DOWN);
            single.node
                    .discovery()
                    .externalInstances()
                    .register(Instance.of("db", "db-1", "127.0.0.1", 5432), ExternalState.BESIDE);
            single.node.discovery().externalInstances().register(old, ExternalState.ELSEWHERE);
            single.node.discovery().register(Instance.of("stock", "stock-1", "127.0.0.1", 8080));
            single.await("stock", entries -> !entries.isEmpty());

            assertThat(PrometheusTargets.of(
                            single.node.discovery().diagnostics().monitoredInstances(Instant.now())))
                    .extracting(it -> it.get("targets"))
                    .containsExactly(List.of("127.0.0.1:8080"), List.of("127.0.0.1:8081"));
        }
    }
}
