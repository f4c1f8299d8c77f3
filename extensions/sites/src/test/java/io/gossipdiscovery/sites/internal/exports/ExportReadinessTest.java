package io.gossipdiscovery.sites.internal.exports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.sites.internal.link.ClusterNode;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a link node that starts while it cannot reach the applications of its site. */
@Tag("slow")
class ExportReadinessTest {

    private final MemoryNetwork network = new MemoryNetwork();

    @Test
    void aPeerThatKnowsNoExportProvesNothingWhileASeedIsMissing() {
        try (RunningNode fresh = start(2);
                RunningNode link = start(1, "10.0.0.2:7946", "10.0.0.3:7946")) {
            await().until(() -> link.diagnostics().joinStatus().hasView());
            ExportReadiness knowledge = new ExportReadiness(ClusterNode.of(link), List.of("stock"));

            assertThat(knowledge.isReady(0)).isFalse();

            fresh.register(Instance.of("stock", "stock-1", "10.0.0.2", 80));
            await().until(() -> knowledge.isReady(0));
        }
    }

    @Test
    void aPeerMayTurnOutToBeAnotherLinkNode() {
        SiteLink toEu = new SiteLink("us", "eu", 0, SiteLink.State.EXPORT_ONLY, Instant.EPOCH, Duration.ZERO, "");
        try (RunningNode fresh = start(2);
                RunningNode link = start(1, "10.0.0.2:7946")) {
            link.externalInstances().announce(toEu);
            ExportReadiness knowledge = new ExportReadiness(ClusterNode.of(link), List.of("stock"));
            await().until(() -> knowledge.isReady(0));

            fresh.externalInstances().announce(toEu);

            await().until(() -> !knowledge.isReady(0));
        }
    }

    private RunningNode start(int number, String... seeds) {
        NodeConfig config = NodeConfig.local()
                .bind("10.0.0." + number, 7946)
                .security(it -> it.withMode(SecurityMode.NONE))
                .seeds(seeds);
        return network.start(config);
    }
}
