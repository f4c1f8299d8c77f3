package io.gossipdiscovery.bridge.internal.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.consul.ConsulTags;
import io.gossipdiscovery.bridge.internal.registry.Nodes;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests what a token may do at a real bridge, and what an operator sees of it. */
@ExtendWith(OutputCaptureExtension.class)
class TenantsTest {

    private static final String STOCK = "stock-0123456789abcdef";
    private static final String ORDERS = "orders-0123456789abcdef";

    private final Nodes nodes = new Nodes();
    private final RunningNode node = nodes.start();
    private Path tokens;
    private Bridge bridge;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        tokens =
                Files.write(
                        folder.resolve("tokens"),
                        List.of(
                                STOCK + " register stock",
                                ORDERS + " register orders,stock tags",
                                "p@ss register legacy",
                                "other read"));
        bridge =
                Bridge.start(
                        node,
                        BridgeConfig.create().withPort(Api.EUREKA, "0").withTokenFile(tokens));
        await().until(() -> !node.diagnostics().joinStatus().isJoining());
    }

    @AfterEach
    void close() {
        bridge.close();
        nodes.close();
    }

    @Test
    void aNewBridgeIsHealthyWithoutATokenBeforeItListsAnything() {
        assertThat(send("", "GET /actuator/health", "").body())
                .contains("\"UP\"", "\"listsServices\":false");
        assertThat(send("", "GET /health", "").status()).isEqualTo(200);
        assertThat(send("", "GET /metrics", "").status()).isEqualTo(401);
    }

    @Test
    void onlyATokenWithThatRightSetsTags() {
        register(STOCK, "stock", 1);
        register(ORDERS, "orders", 2);
        send(STOCK, "PUT apps/stock/id-1/metadata?tag.1=x", "");

        assertThat(node.externalInstances().all())
                .extracting(ConsulTags::of)
                .containsExactly(List.of("traefik.enable=true"), List.of());
    }

    @Test
    void removingATokenEndsItsRegistrationsUnlessTheyHaveMovedToAnother() throws IOException {
        register(STOCK, "stock", 1);
        register(STOCK, "stock", 2);
        assertThat(send(ORDERS, "PUT apps/stock/id-2", "").status()).isEqualTo(200);
        Nodes.awaitIds(node, "stock", "id-1", "id-2");

        Files.writeString(tokens, ORDERS + " register orders,stock");

        Nodes.awaitIds(node, "stock", "id-2");
    }

    @Test
    void aReplacedPasswordAndARevokedRightEndRegistrationsToo() throws IOException {
        register("p@ss", "legacy", 1);
        register(ORDERS, "orders", 2);
        register(STOCK, "stock", 3);
        assertThat(node.externalInstances().all()).hasSize(3);

        Files.write(
                tokens,
                List.of(
                        STOCK + " register stock",
                        ORDERS + " register orders",
                        "new register legacy"));

        await().untilAsserted(
                        () ->
                                assertThat(node.externalInstances().all())
                                        .extracting(Instance::service)
                                        .containsExactly("stock"));
    }

    @Test
    void theFirstRefusalIsLoggedAndAllAreCounted(CapturedOutput output) {
        register(STOCK, "stock", 1);
        assertThat(List.of(register(STOCK, "billing", 2), register(STOCK, "billing", 3)))
                .containsOnly(403);
        BackgroundLog.flush();

        assertThat(output)
                .containsOnlyOnce("refused a registration of billing")
                .doesNotContain(STOCK, "p@ss");
        assertThat(send("other", "GET /metrics", "").body())
                .containsPattern("gossip_bridge_eureka_refused_total\\{.*} 2\n")
                .containsPattern("gossip_bridge_capacity_used\\{.*tenant=\"token-\\w{8}\"} 1.0\n");
    }

    private int register(String token, String app, int port) {
        JsonObject instance = Clients.spring(app, "id-" + port, "shop.example", port);
        instance.getAsJsonObject("metadata").addProperty("tag.0", "traefik.enable=true");
        return send(token, "POST apps/" + app, Clients.body(instance)).status();
    }

    private Clients.Answer send(String token, String request, String body) {
        return Clients.send(bridge, request, body, "X-Consul-Token", token);
    }
}
