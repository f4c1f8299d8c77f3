package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static io.gossipdiscovery.platform.shop.Route.GOSSIP;
import static io.gossipdiscovery.platform.shop.Route.NEW_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Containers, nodes and whole clusters that fail. */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
@Tag("kubernetes")
class FailureIT {
    @Test
    void aKilledContainerLosesOnlyTheCallsThatItWasServing(Shop shop) {
        Traffic traffic = shop.callOrders();
        List<String> orders = shop.awaitOrders();

        shop.namespace().crashAndAwaitRestart(orders.get(0));
        traffic.awaitServedBy(orders);

        traffic.stop().on(GOSSIP).assertFailuresSpanAtMostOneSecond();
    }

    @Test
    void aLostNodeLosesFewerCallsThanThroughTheService(Shop shop) {
        Namespace namespace = shop.namespace();
        Command script = shop.cluster().script();
        Traffic traffic = shop.callOrders();
        String callersNode = namespace.pods("app=storefront").get(0).node();
        List<Pod> orders = namespace.pods(Shop.ORDERS);
        String lostNode = orders.stream()
                .map(Pod::node)
                .filter(node -> !node.equals(callersNode))
                .findFirst()
                .orElseThrow();
        List<String> survivors = Pod.names(
                orders.stream().filter(pod -> !pod.node().equals(lostNode)).toList());
        assertThat(survivors).as("pods of orders on the other nodes").isNotEmpty();

        script.run("disconnect", lostNode);
        try {
            await("Kubernetes to list the node's pods as not ready")
                    .untilAsserted(() -> assertThat(namespace.pods(Shop.ORDERS))
                            .filteredOn(Pod::isReady)
                            .extracting(Pod::name)
                            .isEqualTo(survivors));
            traffic.awaitServedBy(survivors);
        } finally {
            script.run("reconnect", lostNode);
        }
        traffic.awaitServedBy(shop.awaitOrders());

        // Whether the other control loses calls depends on where its few connections happen to
        // lead.
        Calls failed = traffic.stop().failed();
        assertThat(failed.on(GOSSIP).count())
                .isLessThan(failed.on(NEW_CONNECTIONS).count());
    }

    /** The new pods start while DNS still names the old ones, as seeds and as ready pods. */
    @Test
    void allPodsCanStartAtOnce(Shop shop) {
        Namespace namespace = shop.namespace();
        shop.awaitOrders();
        String storefront = shop.awaitStorefront();
        Stream.of("shop-gossip", "shop-gossip-ready")
                .forEach(name -> namespace.get(storefront, "/resolve?name=" + name));

        namespace.kubectl("delete", "pods", "--all", "--grace-period=1");
        List<String> orders = shop.awaitOrders();
        Traffic traffic = shop.call("orders");
        traffic.awaitServedBy(orders);

        traffic.stopAndAssertNoneFailed();
    }
}
