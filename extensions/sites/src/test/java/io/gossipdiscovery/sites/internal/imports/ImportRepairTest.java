package io.gossipdiscovery.sites.internal.imports;

import static io.gossipdiscovery.bridge.internal.runtime.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.runtime.Nodes;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.model.SiteLink.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ImportRepairTest {
    private static final Instance ORDERS =
            Instance.of("orders", "1", "192.0.2.1", 80).withRemote(new Instance.Remote("us", true, false, 0));
    private static final long DELAY = ImportRepair.DELAY.toNanos();

    private final Nodes nodes = new Nodes();
    private final GossipDiscovery node = nodes.start();
    private final ImportRepair repair = new ImportRepair("us");

    @AfterEach
    void stop() {
        nodes.close();
    }

    private List<Instance.Key> due(long nowNanos, Instance... imports) {
        var view = new ImportRepair.View(
                node.catalog(),
                node.members(),
                key -> node.externalInstances().get(key).isPresent());
        return repair.due(imports.length == 0 ? Map.of() : Map.of(ORDERS.key(), imports[0]), view, nowNanos);
    }

    private List<Instance.Key> dueAtSecondAnswer(Instance... imports) {
        repair.changed(ORDERS.key());
        assertThat(due(0, imports)).isEmpty();
        return due(DELAY, imports);
    }

    private void announce(GossipDiscovery other, State state) {
        SiteLink link = new SiteLink("eu", "us", 0, state, Instant.EPOCH, Duration.ZERO, "");
        other.externalInstances().announce(link);
        // The repair also reads the members, which are updated a moment after the catalog.
        await().until(() -> node.members().stream().anyMatch(it -> it.links().contains(link)));
    }

    @Test
    void aLateAnswerDoesNotBringBackADeadInstance() {
        assertThat(due(0, ORDERS)).isEmpty();
        assertThat(due(DELAY - 1, ORDERS)).isEmpty();
        assertThat(due(DELAY)).isEmpty();

        assertThat(due(2 * DELAY, ORDERS)).isEmpty();
        assertThat(due(3 * DELAY, ORDERS)).containsExactly(ORDERS.key());
    }

    @Test
    void onlyANodeWithoutAWorkingLinkIsCorrected() {
        GossipDiscovery other = nodes.start();
        other.externalInstances().register(ORDERS, ExternalState.ELSEWHERE);
        announce(other, State.LINKED);

        assertThat(dueAtSecondAnswer()).isEmpty();
        assertThat(dueAtSecondAnswer(ORDERS.withVersion("2"))).isEmpty();
        assertThat(dueAtSecondAnswer(ORDERS)).as("takes an equal copy").hasSize(1);

        announce(other, State.DISCONNECTED);

        assertThat(dueAtSecondAnswer()).hasSize(1);
        assertThat(dueAtSecondAnswer(ORDERS.withVersion("2"))).hasSize(1);
    }
}
