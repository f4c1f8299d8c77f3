package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static io.gossipdiscovery.platform.shop.Route.GOSSIP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No pod gets calls by gossip that Kubernetes withholds from it. */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class ExcludedPodsIT {
    static final String BLUE = "app=payments,color=blue";
    static final String GREEN = "app=payments,color=green";

    /** The replicas of each color in {@code blue-green.yaml}. */
    static final int REPLICAS = 2;

    @Test
    void aPodThatIsNotReadyGetsNoCalls(Shop shop) {
        Namespace namespace = shop.namespace();
        Traffic traffic = shop.callOrders();
        List<String> orders = shop.awaitOrders();
        String sick = orders.get(0);

        namespace.get(sick, "/database?up=false");
        await("Kubernetes to list the pod as not ready")
                .until(() -> !namespace.pod(sick).isReady());
        int from = traffic.round() + Traffic.rounds(2);
        traffic.continueFor(7);
        int until = traffic.round();
        namespace.get(sick, "/database?up=true");
        traffic.awaitServedBy(orders);

        assertGetNoCalls(
                "the pod that is not ready",
                List.of(sick),
                traffic.stopAndAssertNoneFailed().from(from).before(until));
    }

    @Test
    @Tag("release")
    void aPromotionSurvivesRestartsAndCanBeTakenBack(Shop shop) {
        Namespace namespace = shop.namespace();
        shop.awaitOrders();
        namespace.apply("blue-green.yaml");
        List<String> blue = namespace.awaitReady(BLUE, REPLICAS);
        List<String> green = namespace.awaitReady(GREEN, REPLICAS);
        Traffic traffic = shop.call("payments").countOnceServedBy(blue);
        switchColors(namespace, traffic, BLUE, GREEN);

        // Both containers restart with the opposite of the label that their Deployment has.
        int demoted = traffic.round();
        namespace.crashAndAwaitRestart(blue.get(0));
        namespace.crashAndAwaitRestart(green.get(0));
        traffic.awaitServedBy(green);
        assertGetNoCalls("the pods out of service", blue, traffic.callsFrom(demoted));

        traffic.countOnceServedBy(green);
        switchColors(namespace, traffic, GREEN, BLUE);
        switchColors(namespace, traffic, BLUE, GREEN);
        // The third step in blue-green.yaml.
        String label = "{\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"gossip-status\":%s}}}}}";
        namespace.patch("payments-green", label.formatted("\"UP\""));
        namespace.patch("payments-blue", label.formatted("null"));
        namespace.awaitRollout("payments-green");
        namespace.awaitRollout("payments-blue");
        traffic.awaitServedBy(namespace.awaitReady(GREEN, REPLICAS));

        traffic.stopAndAssertNoneFailed();
        removePayments(namespace);
    }

    private static void switchColors(Namespace namespace, Traffic traffic, String from, String to) {
        namespace.kubectl("label", "pods", "--selector", to, "gossip-status=UP");
        traffic.awaitServedBy(Pod.names(namespace.pods("app=payments")));
        namespace.kubectl("label", "pods", "--selector", from, "gossip-status-");
        traffic.awaitServedBy(Pod.names(namespace.pods(to)));
    }

    static void assertGetNoCalls(String who, List<String> pods, Calls calls) {
        calls.answered().print("calls to " + who, all -> all.answeredBy(pods));
        assertThat(calls.on(GOSSIP).instances()).isNotEmpty().doesNotContainAnyElementsOf(pods);
    }

    static void removePayments(Namespace namespace) {
        namespace.kubectl(
                "delete",
                "--filename",
                Namespace.MANIFESTS.resolve("blue-green.yaml").toString());
        namespace.awaitReady("app=payments", 0);
    }
}
