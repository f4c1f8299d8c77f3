package io.gossipdiscovery.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a bridge announces about itself. */
@Tag("slow")
class BridgeProblemsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Node node = Node.start(NodeConfig.local().bind("127.0.0.1", 0));

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aPortThatOtherMachinesCanUseWithoutATokenIsAProblem() {
        BridgeConfig config = BridgeConfigs.of(
                "--prometheus=0.0.0.0:0", "--dns=0.0.0.0:0", "--consul=0", "--open=prometheus,dns,consul");

        Bridge bridge = Bridge.start(node, config);
        try (bridge) {
            awaitKinds(ProblemKind.BRIDGE_OPEN);
            assertThat(announced().get(0).detail()).contains("for prometheus.");
        }
    }

    private void awaitKinds(ProblemKind... kinds) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(announced()).map(NodeProblem::kind).containsExactly(kinds));
    }

    private List<NodeProblem> announced() {
        return node.members().get(0).problems();
    }
}
