package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static io.gossipdiscovery.platform.shop.Route.GOSSIP;
import static io.gossipdiscovery.platform.shop.Route.NEW_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Service takes the calls when gossip fails, but not when calls are withheld on purpose. */
@ExtendWith(KubernetesExtension.class)
@StorefrontWithCalls
@Tag("kubernetes")
class FallbackIT {
    private static final String PROBLEM = "Calls to orders go to the fallback address.";

    @Test
    @Tag("release")
    void aCallerWhoseGossipIsBlockedSurvivesARolloutAndReportsTheProblem(Shop shop) {
        rollOutWhileTheCallerIsBlocked(shop, shop.callOrders());
    }

    @Test
    @Tag("release")
    void aPodThatIsNotReadyDoesNotRuleTheServiceOut(Shop shop) {
        Namespace namespace = shop.namespace();
        Traffic traffic = shop.callOrders();
        String storefront = shop.awaitStorefront();

        namespace.get(shop.awaitOrders().get(0), "/refuse");
        await("the end of the pod's grace period")
                .until(() -> namespace
                        .get(storefront, "/actuator/gossip/services/orders")
                        .contains("\"state\":\"DOWN\""));

        rollOutWhileTheCallerIsBlocked(shop, traffic);
    }

    private static void rollOutWhileTheCallerIsBlocked(Shop shop, Traffic traffic) {
        Namespace namespace = shop.namespace();
        String storefront = shop.awaitStorefront();
        String address = namespace.kubectl("get", "pod", storefront, "-ojsonpath={.status.podIP}");

        shop.cluster().script().run("block-gossip", address);
        try {
            namespace.kubectl("rollout", "restart", "deployment/orders");
            List<String> replacements = shop.awaitOrders();
            int replaced = traffic.round();
            traffic.continueFor(3);
            assertThat(traffic.callsFrom(replaced).on(GOSSIP).instances())
                    .isNotEmpty()
                    .isSubsetOf(replacements);
            await("the problem")
                    .until(() -> namespace.get(storefront, "/actuator/gossip").contains(PROBLEM));
            assertThat(namespace.kubectl("logs", storefront)).contains(PROBLEM);
        } finally {
            shop.cluster().script().run("unblock-gossip", address);
        }

        await("the end of the problem")
                .until(() -> !namespace.get(storefront, "/actuator/gossip").contains(PROBLEM));
        traffic.awaitServedBy(shop.awaitOrders());
        assertThat(traffic.stop().on(GOSSIP).failed().list()).hasSizeLessThanOrEqualTo(Shop.REPLICAS);
    }

    @Test
    void whileAllInstancesAreOutOfServiceNoCallGoesThroughTheService(Shop shop) {
        Namespace namespace = shop.namespace();
        Traffic traffic = shop.callOrders();
        String storefront = shop.awaitStorefront();
        List<String> orders = shop.awaitOrders();

        orders.forEach(pod -> namespace.get(pod, "/status?value=OUT_OF_SERVICE"));
        await("the status").until(() -> !namespace.stateOf("orders", storefront).equals("CALLABLE"));
        int from = traffic.round();
        traffic.continueFor(3);
        Calls excluded = traffic.stop().from(from);
        orders.forEach(pod -> namespace.get(pod, "/status?value=UP"));

        excluded.print("answered while out of service", Calls::answered);
        assertThat(excluded.on(GOSSIP).answered().list()).isEmpty();
        assertThat(excluded.on(NEW_CONNECTIONS).answered().list()).isNotEmpty();
    }
}
