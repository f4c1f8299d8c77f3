package io.gossipdiscovery.bridge.internal.eureka;

import static io.gossipdiscovery.bridge.internal.eureka.Clients.body;
import static io.gossipdiscovery.bridge.internal.eureka.Clients.send;
import static io.gossipdiscovery.bridge.internal.eureka.Clients.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.registry.ClusterRegistrations;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.bridge.internal.runtime.TwoSites;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class EurekaSitesTest {
    private final ServedNode served = TwoSites.start();
    private HttpServer oldServer;
    private Bridge bridge;

    /** The old server has a client here, and one that has the name of an import. */
    @BeforeEach
    void start() throws IOException {
        TwoSites.endOrdersHere(served);
        JsonObject local = spring("orders", "one", "127.0.0.2", 80);
        local.addProperty("vipAddress", "shop");
        String list =
                "{\"applications\":{\"application\":{\"instance\":"
                        + List.of(local, spring("ledger--us", "forged", "127.0.0.3", 80))
                        + "}}}";
        oldServer = HttpServer.create(ServedNode.ANY_PORT, 0);
        oldServer.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(list.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
        oldServer.start();
        URI old = URI.create("http://127.0.0.1:" + oldServer.getAddress().getPort() + "/eureka");
        bridge =
                Bridge.start(
                        served.node,
                        BridgeConfig.create().withPort(Api.EUREKA, "0").withCopyFrom(List.of(old)));
        await().atMost(Duration.ofSeconds(30)).until(bridge::isReady);
    }

    @AfterEach
    void close() {
        bridge.close();
        oldServer.stop(0);
        served.close();
    }

    @Test
    void aNameChoosesTheSite() {
        assertThat(list("apps")).containsExactly("LEDGER--US ledger ledger--us", "ORDERS one shop");
        assertThat(list("vips/orders--us")).containsExactly("ORDERS--US far orders--us");
        assertThat(list("vips/orders--eu")).containsExactly("ORDERS--EU one orders--eu");
        assertThat(list("vips/theirs")).isEmpty();
        assertThat(send(bridge, "GET apps/ORDERS--US", "").body())
                .contains("\"zone\":\"a--us\"")
                .doesNotContain("_eureka");
    }

    @Test
    void remoteInstancesTakeTheVipOfTheLastLocalOne() {
        assertThat(list("vips/shop")).containsExactly("ORDERS one shop");

        send(bridge, "DELETE apps/ORDERS/one", "");

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(list("vips/shop")).containsExactly("ORDERS far--us shop"));
        assertThat(send(bridge, "GET apps/ORDERS--EU", "").status()).isEqualTo(404);
    }

    @Test
    void noClientCanBeOrChangeAnImport() {
        JsonObject vip = spring("cart", "a", "127.0.0.4", 80);
        vip.addProperty("vipAddress", "cart,ledger--us");
        JsonObject metadata = spring("cart", "a", "127.0.0.4", 80);
        metadata.getAsJsonObject("metadata").addProperty("gossip.site", "us");

        assertThat(
                        List.of(
                                send(
                                        bridge,
                                        "POST apps/ORDERS--US",
                                        body(spring("orders--us", "a", "127.0.0.4", 80))),
                                send(
                                        bridge,
                                        "POST apps/ORDERS--EU",
                                        body(spring("orders--eu", "a", "127.0.0.4", 80))),
                                send(bridge, "POST apps/CART", body(vip)),
                                send(bridge, "POST apps/CART", body(metadata)),
                                send(bridge, "PUT apps/ORDERS/one/metadata?gossip.site=us", ""),
                                send(bridge, "PUT apps/LEDGER--US/ledger", ""),
                                send(bridge, "PUT apps/LEDGER--US/ledger/status?value=DOWN", ""),
                                send(bridge, "DELETE apps/LEDGER--US/ledger", "")))
                .allMatch(it -> it.status() == 403);
        assertThat(
                        send(bridge, "POST apps/A--B", body(spring("a--b", "a", "127.0.0.4", 80)))
                                .status())
                .isEqualTo(204);
        assertThat(ClusterRegistrations.clients(served.node.catalog()))
                .noneMatch(it -> it.instance().service().endsWith("--us"));
    }

    private List<String> list(String path) {
        List<String> all = new ArrayList<>();
        for (JsonElement application :
                send(bridge, "GET " + path, "")
                        .json("applications")
                        .getAsJsonArray("application")) {
            for (JsonElement it : application.getAsJsonObject().getAsJsonArray("instance")) {
                all.add(
                        Stream.of("app", "instanceId", "vipAddress")
                                .map(name -> it.getAsJsonObject().get(name).getAsString())
                                .collect(Collectors.joining(" ")));
            }
        }
        return all;
    }
}
