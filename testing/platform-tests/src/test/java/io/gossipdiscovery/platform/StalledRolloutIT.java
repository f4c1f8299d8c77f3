package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A rollout whose pods cannot join the cluster stalls, and the old pods keep serving. */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class StalledRolloutIT {
    /** Longer than every timeout of a starting application. The longest one is 40 seconds. */
    private static final int STALL_SECONDS = 45;

    private static final String GOSSIP_PORT = "7946";

    @Test
    @Tag("release")
    void withAnotherKeyOnePodAtATime(Shop shop) {
        stallsWithAnotherKey(shop, 1);
    }

    /** The new pods find each other, which must not count as having joined. */
    @Test
    void withAnotherKeyTwoPodsAtATime(Shop shop) {
        stallsWithAnotherKey(shop, 2);
    }

    @Test
    @Tag("release")
    void behindAPolicyOnePodAtATime(Shop shop) {
        stallsBehindAPolicy(shop, 1);
    }

    @Test
    @Tag("release")
    void behindAPolicyTwoPodsAtATime(Shop shop) {
        stallsBehindAPolicy(shop, 2);
    }

    private static void stallsWithAnotherKey(Shop shop, int podsAtATime) {
        Namespace namespace = shop.namespace();
        Traffic traffic = shop.callOrders();
        List<String> oldPods = prepareRollout(shop, podsAtATime);

        namespace.setKeys("another-key", Keys.FOREIGN);
        namespace.patch("orders", """
                spec: {template: {spec: {volumes: [{name: gossip-key, secret: {secretName: another-key}}]}}}
                """);
        assertStalls(namespace, traffic, oldPods, podsAtATime);

        namespace.kubectl("rollout", "undo", "deployment/orders");
        assertThat(shop.awaitOrders()).isEqualTo(oldPods);
        traffic.stopAndAssertNoneFailed();
        setPodsAtATime(namespace, "25%");
    }

    private static void stallsBehindAPolicy(Shop shop, int podsAtATime) {
        Namespace namespace = shop.namespace();
        Command script = shop.cluster().script();
        Traffic traffic = shop.callOrders();
        List<String> oldPods = prepareRollout(shop, podsAtATime);

        namespace.kubectl(
                "patch", "networkpolicy/shop-gossip", "--patch", "spec: {ingress: [{ports: [{port: 8080}]}]}");
        // A cluster that does not enforce policies, such as the lab, imitates this one.
        script.run("close-port", GOSSIP_PORT);
        try {
            namespace.kubectl("rollout", "restart", "deployment/orders");
            assertStalls(namespace, traffic, oldPods, podsAtATime);
        } finally {
            script.run("open-port", GOSSIP_PORT);
        }

        // With the policy of the manifest back, the rollout completes by itself.
        namespace.apply("network-policy.yaml");
        List<String> newPods = shop.awaitOrders();
        assertThat(newPods).doesNotContainAnyElementsOf(oldPods);
        traffic.awaitServedBy(newPods);
        traffic.stopAndAssertNoneFailed();
        setPodsAtATime(namespace, "25%");
    }

    /** Returns the names of the pods that the rollout would replace. */
    private static List<String> prepareRollout(Shop shop, int podsAtATime) {
        setPodsAtATime(shop.namespace(), String.valueOf(podsAtATime));
        // Just after a cold start, DNS may still answer from its cache that no pod is ready.
        String storefront = shop.awaitStorefront();
        await("the ready pods in DNS")
                .until(() -> !shop.namespace()
                        .get(storefront, "/resolve?name=shop-gossip-ready")
                        .equals("[]"));
        return shop.awaitOrders();
    }

    private static void setPodsAtATime(Namespace namespace, String surge) {
        namespace.patch("orders", "spec: {strategy: {rollingUpdate: {maxSurge: " + surge + "}}}");
    }

    private static void assertStalls(Namespace namespace, Traffic traffic, List<String> oldPods, int podsAtATime) {
        await("the new pods to start")
                .until(() -> newPods(namespace, oldPods).stream()
                                .filter(Pod::isStarted)
                                .count()
                        >= podsAtATime);
        traffic.continueFor(STALL_SECONDS);

        assertThat(namespace.pods(Shop.ORDERS))
                .filteredOn(Pod::isReady)
                .extracting(Pod::name)
                .as("ready pods")
                .isEqualTo(oldPods);
        assertThat(newPods(namespace, oldPods)).hasSize(podsAtATime).allSatisfy(pod -> {
            assertThat(pod.restarts()).as("restarts").isZero();
            assertThat(namespace.kubectl("logs", pod.name())).contains("ready-seeds");
        });
    }

    private static List<Pod> newPods(Namespace namespace, List<String> oldPods) {
        return namespace.pods(Shop.ORDERS).stream()
                .filter(pod -> !oldPods.contains(pod.name()))
                .toList();
    }
}
