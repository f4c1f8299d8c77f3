package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import org.junit.jupiter.api.Test;

class ExternalInstancesTest {
    private static final Instance DB = Instance.of("db", "db-1", "127.0.0.9", 5432);

    @Test
    void theCommandsNameTheRegistrarAndRememberTheEnd() {
        try (TestCluster cluster = new TestCluster("")) {
            RunningNode registrar = cluster.start("gateway", "");
            registrar.externalInstances().register(DB, ExternalState.ELSEWHERE);
            TestCluster.await(() -> !registrar.catalog().all("db").isEmpty());

            assertThat(cluster.run("services", "db").out()).contains("registered by " + cluster.address(0));
            assertThat(cluster.run("members").out()).contains("gateway-1", "(1 external)");
            Result explained = cluster.run("explain", "127.0.0.9:5432");
            assertThat(explained.code()).isZero();
            assertThat(explained.out())
                    .contains("REGISTERED BY", cluster.address(0).toString());

            registrar.externalInstances().deregister(DB.key());
            TestCluster.await(
                    () -> !registrar.diagnostics().terminatedInstances().isEmpty());

            Result services = cluster.run("services");
            assertThat(services.code()).isEqualTo(1);
            assertThat(services.out()).contains("db has no instance");
            assertThat(cluster.run("explain", "db-1").out()).contains("was deregistered");
        }
    }
}
