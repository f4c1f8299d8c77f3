package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static io.gossipdiscovery.platform.shop.Route.GOSSIP;
import static io.gossipdiscovery.platform.shop.Route.NEW_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Changes that an operator makes on purpose lose no call. */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class RolloutIT {
    @Test
    void aRollingUpdateLosesNoCallAndLogsNoWarning(Shop shop) {
        Traffic traffic = shop.callOrders();
        // Just after a cold start, DNS still says that no pod is ready, which causes a warning.
        String storefront = shop.awaitStorefront();
        await("ready pods in DNS")
                .until(
                        () -> shop.namespace().get(storefront, "/resolve?name=shop-gossip-ready"),
                        it -> !it.equals("[]"));
        List<String> earlierWarnings = shop.namespace().warnings(storefront);

        replacePods(shop, traffic, "rollout", "restart", "deployment/orders");

        shop.namespace().assertNoWarnings(shop.awaitOrders());
        assertThat(shop.namespace().warnings(storefront)).isEqualTo(earlierWarnings);
        assertThat(traffic.stopAndAssertNoneFailed()
                        .on(NEW_CONNECTIONS)
                        .failed()
                        .list())
                .as("failed calls through the Service")
                .isEmpty();
    }

    @Test
    @Tag("release")
    void aNewImageAndItsRollbackLoseNoCall(Shop shop) {
        Traffic traffic = shop.callOrders();

        replacePods(shop, traffic, "set", "image", "deployment/orders", "orders=example/orders:2");
        replacePods(shop, traffic, "rollout", "undo", "deployment/orders");

        traffic.stopAndAssertNoneFailed();
    }

    @Test
    @Tag("release")
    void afterScalingToZeroCallsWorkNoLaterThanThroughTheService(Shop shop) {
        Namespace namespace = shop.namespace();
        Traffic traffic = shop.callOrders();

        namespace.kubectl("scale", "deployment/orders", "--replicas=0");
        namespace.awaitReady(Shop.ORDERS, 0);
        int empty = traffic.round();
        namespace.kubectl("scale", "deployment/orders", "--replicas=" + Shop.REPLICAS);
        traffic.awaitServedBy(shop.awaitOrders());

        Calls calls = traffic.stop();
        calls.before(empty).print("failed while the pods stopped", Calls::failed);
        Calls back = calls.from(empty);
        assertThat(back.on(GOSSIP).failed().count())
                .isPositive()
                .isLessThanOrEqualTo(back.on(NEW_CONNECTIONS).failed().count());
    }

    /** Follows "Change the key" in docs/guide/production.md. */
    @Test
    @Tag("release")
    void changingTheKeyLosesNoCall(Shop shop) {
        String oldKey = shop.key();
        String newKey = Keys.NEXT;
        Traffic traffic = shop.callOrders();

        changeKeys(shop, oldKey, newKey);
        changeKeys(shop, newKey, oldKey);
        changeKeys(shop, newKey);
        // This pod has never had the old key.
        shop.namespace().kubectl("delete", "pod", shop.awaitOrders().get(0));
        traffic.awaitServedBy(shop.awaitOrders());

        traffic.stopAndAssertNoneFailed();
    }

    private static void replacePods(Shop shop, Traffic traffic, String... command) {
        List<String> before = shop.awaitOrders();
        shop.namespace().kubectl(command);
        List<String> after = shop.awaitOrders();
        assertThat(after).doesNotContainAnyElementsOf(before);
        traffic.awaitServedBy(after);
    }

    private static void changeKeys(Shop shop, String... keys) {
        Namespace namespace = shop.namespace();
        List<String> pods = Pod.names(namespace.pods("gossip-cluster=shop"));
        JsonNode before = gossipHealth(namespace, pods.get(0)).required("keys");

        shop.setKeys(keys);
        for (String pod : pods) {
            await("the new keys in " + pod).untilAsserted(() -> {
                // A change of the pod makes the kubelet update its files now, and
                // not a minute later.
                namespace.kubectl("annotate", "--overwrite", "pod", pod, "refresh=" + UUID.randomUUID());
                assertThat(gossipHealth(namespace, pod).required("keys"))
                        .hasSize(keys.length)
                        .isNotEqualTo(before);
            });
        }
        for (String pod : pods) {
            await(pod + " to see the new keys on all members")
                    .until(() -> gossipHealth(namespace, pod)
                            .required("membersWithoutLastKey")
                            .isEmpty());
        }
    }

    private static JsonNode gossipHealth(Namespace namespace, String pod) {
        return JsonMapper.shared()
                .readTree(namespace.get(pod, "/actuator/health/gossip"))
                .required("details");
    }
}
