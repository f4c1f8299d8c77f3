package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.platform.shop.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Switches gossip off and on in a cluster of its own, in which checkout calls stock. The load comes
 * from outside, through the Service of checkout. The control is a plain rolling update of both.
 */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
@Tag("kubernetes")
class SwitchOffIT {

    private static final String NAMESPACE = "shop-team";
    private static final String OFF = "ENABLED=false";
    private static final String ON = "ENABLED-";
    private static final String FIRST_ON = "READYSEEDS=";

    private final GuideBlocks guide = new GuideBlocks(SwitchOffIT.class);

    @TempDir
    Path manifests;

    @Test
    void aCallerAndThenTheWholeNamespaceGoOffAndOn(Shop shop) throws IOException {
        try (Namespace team = Namespace.create(shop.cluster(), NAMESPACE, shop.key())) {
            deploy(team);
            String storefront = shop.awaitStorefront();
            Traffic traffic =
                    new Traffic(path -> shop.namespace().get(storefront, path), "orders", "checkout." + NAMESPACE);
            await("calls through checkout")
                    .until(
                            () -> traffic.callsFrom(traffic.round() - Traffic.rounds(2))
                                    .on(Route.NEW_CONNECTIONS),
                            it -> it.count() > 0 && it.failed().count() == 0);

            int first = traffic.round();
            run(shop, OFF, "checkout");
            assertThat(team.kubectl("logs", checkout(team)))
                    .contains("Gossip is switched off")
                    .doesNotContain("started in cluster");
            run(shop, ON, "checkout");
            int allOff = settle(traffic);

            run(shop, OFF, "checkout");
            run(shop, OFF, "stock");
            int control = settle(traffic);

            for (String it : List.of("checkout", "stock")) {
                team.kubectl("rollout", "restart", "deployment/" + it);
                team.awaitRollout(it);
            }
            int allOn = settle(traffic);

            run(shop, FIRST_ON, "stock");
            run(shop, ON, "checkout");
            int end = settle(traffic);

            assertThat(team.stateOf("stock", checkout(team))).isEqualTo("CALLABLE");
            Calls calls = traffic.stop().on(Route.NEW_CONNECTIONS);
            int ofControl = failures("the control", calls.from(control).before(allOn));
            assertThat(List.of(
                            failures("a caller off and on", calls.from(first).before(allOff)),
                            failures("all off", calls.from(allOff).before(control)),
                            failures("all on", calls.from(allOn).before(end))))
                    .as("failed calls, of which the control had %s", ofControl)
                    .allMatch(it -> it <= ofControl);
        }
        guide.assertAllBlocksUsed();
    }

    private void deploy(Namespace team) throws IOException {
        team.apply("cluster.yaml");
        team.kubectl(
                "patch",
                "configmap",
                "shop-gossip",
                "--patch",
                "data: {CLUSTER: team, SEEDS: 'dns:shop-gossip', JOIN_READYSEEDS: 'dns:shop-gossip-ready'}");
        Files.writeString(
                manifests.resolve("existing.yaml"),
                Files.readString(Path.of("src/test/resources/existing.yaml"))
                        .replace("example/without-gossip:1", "example/checkout:1")
                        .replace("{UPSTREAM_URL:", "{UPSTREAM_BALANCED: 'true', UPSTREAM_URL:"));
        FileSystemUtils.copyRecursively(Namespace.MANIFESTS.resolve("gossip"), manifests.resolve("gossip"));
        Files.writeString(
                manifests.resolve("kustomization.yaml"), "resources: [existing.yaml]\ncomponents: [gossip]\n");
        team.kubectl("apply", "--kustomize", manifests.toString());
        team.awaitRollout("stock");
        team.awaitRollout("checkout");
    }

    private void run(Shop shop, String block, String deployment) {
        String commands = guide.block(block)
                .text()
                .replace("namespace shop", "namespace " + NAMESPACE)
                .replace("checkout", deployment);
        shop.cluster()
                .shell(
                        manifests,
                        commands.replace(
                                "rollout status", "rollout status --timeout=" + Waiting.LIMIT.toSeconds() + "s"));
    }

    private static String checkout(Namespace team) {
        return team.awaitReady("app=checkout", 1).get(0);
    }

    /**
     * Lets the old pods stop, which they do after a rollout is complete, and returns the next round
     * of calls.
     */
    private static int settle(Traffic traffic) {
        traffic.continueFor(8);
        return traffic.round();
    }

    private static int failures(String title, Calls calls) {
        System.out.printf(
                "    %s: %d of %d calls failed%n", title, calls.failed().count(), calls.count());
        assertThat(calls.answered().list()).as(title).isNotEmpty();
        return calls.failed().count();
    }
}
