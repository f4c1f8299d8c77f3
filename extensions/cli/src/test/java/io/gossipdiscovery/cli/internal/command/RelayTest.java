package io.gossipdiscovery.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.cli.internal.command.TestCluster.Result;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A relay passes the connections for one address to a node with another one. */
class RelayTest {
    @Test
    void onlyASeedMayAnswerUnderAnotherAddress() throws IOException {
        try (TestCluster cluster = new TestCluster("")) {
            cluster.start("orders", "");
            Address node = cluster.address(0);
            try (Relay relay = new Relay(node)) {
                String relayed = relay.address();

                Result diff = cluster.run("diff", node.toString(), relayed);

                assertThat(diff.code()).isNotZero();
                assertThat(diff.err()).contains("Asked " + relayed + ", but the node " + node + " answered");
                assertThat(cluster.run("wait", "orders", "--seed", relayed).code())
                        .isZero();
            }
        }
    }
}
