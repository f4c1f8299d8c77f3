package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OwnChangesTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void aNodeSeesEachOfItsChangesAtOnceAndAPeerSeesTheLast() {
        long seed = Long.getLong("sim.seed", 1);
        Random random = new Random(seed);
        GossipDiscovery node = nodes.start();
        GossipDiscovery peer = nodes.start(node);

        for (int step = 0; step < 1000; step++) {
            Instance instance = Nodes.instance("orders", "orders-" + random.nextInt(5));
            switch (random.nextInt(5)) {
                case 0 -> node.register(instance.withMetadata("step", "" + step));
                case 1 -> node.register(instance.withStatus(InstanceStatus.DOWN));
                case 2 -> node.deregister(instance);
                case 3 -> node.replace(List.of(instance.key()), List.of(Nodes.instance("orders", "orders-0")));
                default -> node.drain(Duration.ZERO);
            }
            assertThat(listed(node)).as("step %d of seed %d", step, seed).hasSameElementsAs(node.registered());
        }

        await("the peer agrees, seed " + seed).until(() -> listed(peer).equals(listed(node)));
    }

    private static Set<Instance> listed(GossipDiscovery node) {
        return node.catalog().all("orders").stream().map(CatalogEntry::instance).collect(Collectors.toSet());
    }
}
