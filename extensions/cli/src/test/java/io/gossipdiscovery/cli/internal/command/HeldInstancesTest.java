package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.Test;

class HeldInstancesTest {
    private static final Instance DB = Instance.of("db", "db-1", "127.0.0.9", 5432);

    @Test
    void theCommandsNameTheHolderAndRememberTheEnd() {
        try (TestCluster cluster = new TestCluster("")) {
            RunningNode holder = cluster.start("gateway", "");
            holder.held().hold(DB, Holding.ELSEWHERE);
            TestCluster.await(() -> !holder.catalog().all("db").isEmpty());

            assertThat(cluster.run("services", "db").out())
                    .contains("held by " + cluster.address(0));
            assertThat(cluster.run("members").out()).contains("gateway-1", "(holds 1)");
            Result explained = cluster.run("explain", "127.0.0.9:5432");
            assertThat(explained.code()).isZero();
            assertThat(explained.out()).contains("holder", cluster.address(0).toString());

            holder.held().withdraw(DB.key());
            TestCluster.await(() -> !holder.diagnostics().endedInstances().isEmpty());

            Result services = cluster.run("services");
            assertThat(services.code()).isEqualTo(1);
            assertThat(services.out()).contains("db: 0 up");
            assertThat(cluster.run("explain", "db-1").out()).contains("was deregistered");
        }
    }
}
