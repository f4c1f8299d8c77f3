package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_HELPERS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Visibility;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VisibilityTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @RegisterExtension
    final Nodes nodes = new Nodes();

    @Test
    void awaitVisibleReturnsWhenAllNodesListTheService() {
        GossipDiscovery[] all = three();
        all[1].register(instance("cart", "1"));
        assertThat(all[1].awaitVisible(1, LONG).join()).isEqualTo(new Visibility(2, 2));
        for (GossipDiscovery node : all) {
            awaitListed(node, "cart", "1");
        }
    }

    @Test
    void theTimeoutMayBeEndless() {
        GossipDiscovery[] all = three();
        all[1].register(instance("cart", "1"));

        assertThat(all[1].awaitVisible(1, ChronoUnit.FOREVER.getDuration()))
                .succeedsWithin(LONG)
                .isEqualTo(new Visibility(2, 2));
    }

    @Test
    void aNodeWithoutPeersDoesNotWait() {
        GossipDiscovery one = nodes.start();
        one.register(instance("cart", "1"));
        assertThat(one.awaitVisible(1, LONG).join()).isEqualTo(new Visibility(0, 0));
    }

    @Test
    void drainWaitsForAllNodesAndKeepsTheInstancesListed() {
        GossipDiscovery[] all = three();
        Instance cart = instance("cart", "1");
        Instance stock = instance("stock", "1");
        all[1].register(cart);
        all[1].register(stock);
        awaitListed(all[0], "stock", "1");
        assertThat(all[1].drain(LONG).join()).isEqualTo(new Visibility(2, 2));
        assertThat(all[1].registered())
                .containsExactly(cart.withStatus(InstanceStatus.DRAINING), stock.withStatus(InstanceStatus.DRAINING));
        for (GossipDiscovery node : all) {
            awaitListed(node, "cart", "1");
            assertThat(node.catalog().all("cart")).allMatch(CatalogEntry::isDraining);
        }
    }

    @Test
    void awaitVisibleReturnsAPartialResultOnTimeout() {
        GossipDiscovery[] all = three();
        all[1].register(instance("cart", "1"));
        Visibility reached = all[1].awaitVisible(1, Duration.ZERO).join();
        assertThat(reached.members()).isEqualTo(2);
    }

    @Test
    void closeEndsAllWaits() {
        GossipDiscovery gone = nodes.start();
        // With such slow probes, the closed node stays a member, so the wait cannot end by itself.

        GossipDiscovery node =
                nodes.startWith(config -> config.seeds(gone.self().address().toString())
                        .with(PROBE_INTERVAL, LONG)
                        .with(PROBE_TIMEOUT, LONG.dividedBy(2))
                        .with(PROBE_ATTEMPTS, 2)
                        .with(PROBE_HELPERS, 0)
                        .with(HEALTH_CEILING, 1)
                        .with(LIFELINES, 0));
        awaitAllKnown(gone, node);
        gone.close();
        node.register(instance("cart", "1"));
        CompletableFuture<Visibility> wait = node.awaitVisible(1, LONG);
        node.close();
        assertThatThrownBy(wait::join).hasCauseInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> node.drain(LONG).join()).hasCauseInstanceOf(CancellationException.class);
    }

    @Test
    void aFractionIsBetweenZeroAndOne() {
        GossipDiscovery one = nodes.start();
        for (double wrong : new double[] {-0.1, 1.1, Double.NaN}) {
            assertThatThrownBy(() -> one.awaitVisible(wrong, LONG)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private GossipDiscovery[] three() {
        GossipDiscovery one = nodes.start();
        GossipDiscovery two = nodes.start(one);
        GossipDiscovery three = nodes.start(one);
        awaitAllKnown(one, two, three);
        return new GossipDiscovery[] {one, two, three};
    }

    @Test
    void anInstanceThatIsNotUpDoesNotBecomeCallableAtShutdown() {
        GossipDiscovery one = nodes.start();
        for (InstanceStatus status : List.of(
                InstanceStatus.UP, InstanceStatus.OUT_OF_SERVICE, InstanceStatus.DOWN, InstanceStatus.STARTING)) {
            one.register(Nodes.instance("cart", status.name()).withStatus(status));
        }

        one.drain(Duration.ZERO).join();

        await("it drains").until(() -> one.select("cart").entries().stream().anyMatch(CatalogEntry::isDraining));
        assertThat(one.select("cart").entries())
                .extracting(it -> it.instance().id())
                .containsExactly("UP");
    }
}
