package io.gossipdiscovery.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The manifests fit the layout and the rules of a real cluster. */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class ManifestsIT {
    @Test
    @Tag("release")
    void theManifestInASecondNamespaceJoinsTheFirst(Shop shop) {
        Traffic traffic = shop.callOrders();
        List<String> orders = shop.awaitOrders();

        try (Namespace team = Namespace.create(shop.cluster(), "shop-team", shop.key())) {
            team.apply("cluster.yaml");
            team.apply("kubernetes.yaml");
            List<String> both = new ArrayList<>(orders);
            both.addAll(team.awaitReady(Shop.ORDERS, Shop.REPLICAS));
            traffic.awaitServedBy(both);
        }
        traffic.awaitServedBy(orders);

        traffic.stopAndAssertNoneFailed();
    }

    /** A misspelled setting stops the start, and the log names it. */
    @Test
    void theApplicationKnowsEachSettingOfTheManifest(Shop shop) {
        String log = shop.namespace().kubectl("logs", shop.awaitOrders().get(0));

        assertThat(log).contains("Registered orders").doesNotContain("is ignored");
    }
}
