package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the agent's Dockerfile, and runs it with bridge.yaml and command-line.yaml as the guides
 * describe.
 */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
@Tag("kubernetes")
class AgentImageIT {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    @Test
    void theBridgesListThePodsOfAnApplication(Shop shop, @TempDir Path directory) throws IOException {
        Namespace namespace = shop.namespace();
        String archive = directory.resolve("agent.tar").toString();
        Lab.script("build-agent-image").run(Image.archive().join(), archive);
        shop.cluster().script().run("load", archive);
        shop.awaitOrders();
        String storefront = shop.awaitStorefront();
        GuideBlocks.Block reach = new GuideBlocks(AgentImageIT.class).block("command-line.yaml");
        reach.assertSampleIsIn(shop.cluster().shell(Namespace.MANIFESTS, reach.text()));

        Files.writeString(directory.resolve("tokens"), TOKEN + "\n");
        Path manifest = Files.copy(Namespace.MANIFESTS.resolve("bridge.yaml"), directory.resolve("bridge.yaml"));

        shop.cluster()
                .shell(
                        directory,
                        new GuideBlocks(AgentImageIT.class).block("bridge.yaml").text());
        namespace.awaitReady("app=shop-bridge", 2);

        String[] addresses = namespace
                .kubectl("get", "pods", "--selector", Shop.ORDERS, "-ojsonpath={.items[*].status.podIP}")
                .split(" ");
        String path = "/fetch?url=http://shop-bridge:8500/v1/health/service/orders?token=" + TOKEN;
        await("orders in Consul's API")
                .untilAsserted(() -> assertThat(namespace.get(storefront, path)).contains(addresses));
        namespace.kubectl("delete", "--filename", manifest.toString());
        namespace.awaitReady("app=shop-bridge", 0);
    }
}
