package io.gossipdiscovery.bridge.internal.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.http.Response;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.bridge.internal.runtime.Waiting;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.MonitoredInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PrometheusApiTest {
    private final ServedNode bridge = new ServedNode();

    @BeforeEach
    void start() {
        bridge.serve(new PrometheusApi(
                bridge.node, bridge.isReady::get, any -> CompletableFuture.completedFuture(Response.text(204, ""))));
        Waiting.await().until(() -> bridge.node.diagnostics().joinStatus().isWholeCluster());
    }

    @AfterEach
    void stop() {
        bridge.close();
    }

    @Test
    void anInstanceOfAnyStatusIsATargetUnlessItHasNoManagementPort() {
        bridge.register(
                Instance.of("db", "db", "127.0.0.2", 5432).withMetadata(Map.of("management.port", "-1")),
                Instance.of("old", "a", "::1", 80)
                        .withStatus(InstanceStatus.DOWN)
                        .withMetadata(Map.of("management.port", "81")));

        assertThat(JsonParser.parseString(bridge.get("/prometheus").body())).isEqualTo(JsonParser.parseString("""
                        [{targets: ['[::1]:81'], labels: {service: old,
                          __meta_gossip_service: old, __meta_gossip_id: a, __meta_gossip_version: '',
                          __meta_gossip_zone: '', __meta_gossip_status: DOWN,
                          __meta_gossip_metadata_management_port: '81'}}]"""));
    }

    @Test
    void aSecretOfTheMetadataIsMasked() {
        bridge.register(Instance.of("orders", "a", "127.0.0.1", 80).withMetadata(Map.of("user.password", "hunter2")));

        assertThat(bridge.get("/prometheus").body())
                .contains("\"__meta_gossip_metadata_user_password\":\"******\"")
                .doesNotContain("hunter2");
    }

    @Test
    void aCrashedInstanceStaysForAWhileIfAnotherOneRuns() {
        try (Node other = Node.start(
                bridge.node.config().seeds(bridge.node.self().address().toString()))) {
            other.register(Instance.of("orders", "a", "127.0.0.1", 80));
            bridge.await(() -> bridge.node.catalog().all("orders").size() == 1);
        }
        bridge.await(() -> bridge.node.catalog().all("orders").isEmpty());
        // The end of an instance is recorded a moment after the catalog has changed.
        Waiting.await().until(() -> !bridge.node.history().terminatedInstances().isEmpty());
        Instant later = Instant.now().plus(Duration.ofMinutes(16));
        assertThat(bridge.node.diagnostics().monitoredInstances(later))
                .extracting(MonitoredInstance::status)
                .containsExactly("DEAD");

        bridge.register(Instance.of("orders", "b", "127.0.0.1", 81));

        assertThat(bridge.node.diagnostics().monitoredInstances(Instant.now()))
                .extracting(MonitoredInstance::status)
                .containsExactly("UP", "DEAD");
        assertThat(bridge.node.diagnostics().monitoredInstances(later))
                .extracting(MonitoredInstance::status)
                .containsExactly("UP");
    }

    @Test
    void anAgentThatWaitsForASeedHasNoListEvenIfItServesItsOwnInstances() {
        try (Node stranger = Node.start(bridge.node.config().cluster("other"));
                Node agent = Node.start(
                        bridge.node.config().seeds(stranger.self().address().toString()))) {
            agent.register(Instance.of("orders", "a", "127.0.0.1", 80));
            Waiting.await().until(() -> !agent.diagnostics().joinStatus().isJoining());
            bridge.serve(new PrometheusApi(agent, () -> true, any -> new CompletableFuture<>()));

            assertThat(bridge.get("/prometheus").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void otherRequestsGetNoList() {
        assertThat(bridge.get("/other").statusCode()).isEqualTo(204);
        assertThat(bridge.get("/prometheus?service=orders").statusCode()).isEqualTo(400);
        assertThat(bridge.send("POST", "/prometheus").join().statusCode()).isEqualTo(405);
        bridge.isReady.set(false);
        assertThat(bridge.get("/prometheus").statusCode()).isEqualTo(503);
    }
}
