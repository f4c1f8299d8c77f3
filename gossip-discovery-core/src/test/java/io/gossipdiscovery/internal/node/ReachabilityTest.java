package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReachabilityTest {
    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    @Tag("slow")
    void aWrongAdvertisedAddressIsNoticed() {
        GossipDiscovery one = nodes.start();
        GossipDiscovery two = nodes.startWith(config -> config.bind(it -> it.withAdvertisedAddress("127.0.0.3"))
                .seeds(one.self().address().toString()));

        await("it is unreached").until(() -> two.diagnostics().isUnreached());

        assertThat(two.diagnostics().counters()).containsEntry("probes.received", 0L);
        assertThat(one.diagnostics().isUnreached()).isFalse();
    }

    @Test
    void aNodeThatIsProbedIsReachable() {
        GossipDiscovery one = nodes.start();
        GossipDiscovery two = nodes.start(one);

        await("both are probed").until(() -> isProbed(one) && isProbed(two));

        assertThat(one.diagnostics().isUnreached()).isFalse();
        assertThat(two.diagnostics().isUnreached()).isFalse();
    }

    private static boolean isProbed(GossipDiscovery node) {
        return node.diagnostics().counters().get("probes.received") > 0;
    }
}
