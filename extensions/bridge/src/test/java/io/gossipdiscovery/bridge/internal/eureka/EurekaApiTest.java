package io.gossipdiscovery.bridge.internal.eureka;

import static io.gossipdiscovery.bridge.internal.eureka.Clients.body;
import static io.gossipdiscovery.bridge.internal.eureka.Clients.send;
import static io.gossipdiscovery.bridge.internal.eureka.Clients.spring;
import static io.gossipdiscovery.bridge.internal.registry.Nodes.await;
import static io.gossipdiscovery.bridge.internal.registry.Nodes.awaitIds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpServer;

import io.gossipdiscovery.bridge.internal.Bridge;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.eureka.Clients.Answer;
import io.gossipdiscovery.bridge.internal.registry.Nodes;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.test.internal.MemoryNetwork;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.xml.xpath.XPathFactory;

/** Bridges with real nodes and real ports. */
class EurekaApiTest {
    private static final BridgeConfig CONFIG = BridgeConfig.create().withPort(Api.EUREKA, "0");
    private static final JsonObject ONE = spring("orders", "one", "shop.example", 8080);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Nodes nodes = new Nodes();
    private final RunningNode node = nodes.start();
    private final List<AutoCloseable> closeables = new ArrayList<>();
    private volatile String authorization;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable it : closeables) {
            it.close();
        }
        nodes.close();
    }

    private Bridge start(RunningNode on, BridgeConfig config) {
        Bridge bridge = Bridge.start(on, config);
        closeables.add(bridge);
        return bridge;
    }

    /** Returns a bridge that has copied these instances. */
    private Bridge ready(BridgeConfig config, JsonObject... instances) throws IOException {
        Bridge bridge = start(node, config.withCopyFrom(List.of(oldServer(instances))));
        await().until(bridge::isReady);
        return bridge;
    }

    private URI oldServer(JsonObject... instances) throws IOException {
        String list =
                "{\"applications\":{\"application\":{\"instance\":" + List.of(instances) + "}}}";
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext(
                "/eureka/apps/",
                exchange -> {
                    authorization = exchange.getRequestHeaders().getFirst("Authorization");
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(list.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
        server.start();
        closeables.add(() -> server.stop(0));
        return URI.create(
                "http://me:secret@127.0.0.1:" + server.getAddress().getPort() + "/eureka");
    }

    private static int status(Bridge bridge, String request) {
        return send(bridge, request, "").status();
    }

    private static void awaitText(Bridge bridge, String request, String... parts) {
        await().untilAsserted(() -> assertThat(send(bridge, request, "").body()).contains(parts));
    }

    @Test
    void aClientRegistersIsReadByEachRouteAndCancels() throws IOException {
        Bridge bridge = ready(CONFIG);
        assertThat(status(bridge, "PUT apps/ORDERS/one")).isEqualTo(404);
        assertThat(send(bridge, "POST v2/apps/ORDERS/", body(ONE)).status()).isEqualTo(204);
        assertThat(status(bridge, "PUT apps/ORDERS/one?status=UP&lastDirtyTimestamp=1767225600000"))
                .isEqualTo(200);
        assertThat(status(bridge, "PUT apps/ORDERS/one?lastDirtyTimestamp=1767225600001"))
                .isEqualTo(404);
        for (String path :
                List.of(
                        "apps/",
                        "v2/apps",
                        "apps/orders",
                        "apps/ORDERS/one",
                        "instances/one",
                        "vips/orders",
                        "svips/orders")) {
            awaitText(bridge, "GET " + path, "\"instanceId\":\"one\"");
            assertThat(send(bridge, "GET " + path, "").body()).doesNotContain("_eureka");
        }
        assertThat(send(bridge, "GET instances/one", "").json("instance")).isEqualTo(ONE);
        assertThat(send(bridge, "GET vips/other", "").body()).contains("\"application\":[]");
        Answer zipped = send(bridge, "GET apps", "", "Accept-Encoding", "gzip, deflate");
        assertThat(zipped).isEqualTo(new Answer(200, send(bridge, "GET apps", "").body(), true));

        assertThat(status(bridge, "DELETE apps/ORDERS/one")).isEqualTo(200);
        assertThat(status(bridge, "DELETE apps/ORDERS/one")).isEqualTo(404);
        await().until(() -> status(bridge, "GET apps/ORDERS") == 404);
    }

    @Test
    void aMemberWhoseGossipFailsStaysUpUntilItEnds() throws IOException {
        MemoryNetwork network = new MemoryNetwork();
        NodeConfig config = NodeConfig.local().bind("127.0.0.1", 0);
        List<RunningNode> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            RunningNode member =
                    network.start(
                            config,
                            () -> List.of(Address.of("127.0.0.1", MemoryNetwork.FIRST_PORT)));
            member.register(Instance.of("stock", "stock-" + i, "127.0.0.1", 8080 + i));
            members.add(member);
            closeables.add(member);
        }
        RunningNode first = members.get(0);
        Bridge bridge = start(first, CONFIG.withCopyFrom(List.of(oldServer(ONE))));
        awaitText(bridge, "GET vips/stock", "\"UP_3_\"");

        network.partition(Set.of(members.get(2).self().address()));
        await().until(
                        () ->
                                first.catalog().all("stock").stream()
                                        .anyMatch(it -> !it.isRegistered()));
        awaitText(bridge, "GET vips/stock", "\"UP_3_\"");

        members.get(2).close();
        awaitText(bridge, "GET vips/stock", "\"UP_2_\"");
    }

    @Test
    void theDeltaNeverMatchesAndChangesWithTheList() throws IOException {
        Bridge bridge = ready(CONFIG, ONE);
        String before = send(bridge, "GET apps/delta", "").body();
        assertThat(before).contains("\"apps__hashcode\":\"FULL_", "ADDED");
        assertThat(send(bridge, "GET apps/delta", "").body()).isEqualTo(before);
        assertThat(send(bridge, "GET apps", "").body()).contains("\"UP_1_\"");
        assertThat(status(bridge, "PUT apps/ORDERS/one/metadata?colour=red&token=secret"))
                .isEqualTo(200);
        awaitText(
                bridge,
                "GET apps",
                "\"metadata\":{\"colour\":\"red\",\"management.port\":\"8080\"}");
        assertThat(send(bridge, "GET apps/delta", "").body()).contains("MODIFIED");

        assertThat(status(bridge, "DELETE apps/ORDERS/one")).isEqualTo(200);
        send(bridge, "POST apps/ORDERS", body(spring("orders", "successor", "shop.example", 8080)));
        await().untilAsserted(
                        () ->
                                assertThat(send(bridge, "GET apps/delta", "").body())
                                        .containsSubsequence(
                                                "\"one\"", "DELETED", "\"successor\"", "ADDED"));
    }

    @Test
    void callersWithTheStarterGetTheIpAddressOfAnOddHost() throws IOException {
        Bridge bridge =
                ready(
                        CONFIG,
                        spring("order_service", "a", "shop_web_1", 80),
                        spring("order_service", "b", "2852039166", 81));

        assertThat(node.select("order_service").instances())
                .extracting(Instance::host)
                .containsExactly("10.120.130.140", "10.120.130.140");
        assertThat(send(bridge, "GET apps", "").body())
                .contains("shop_web_1")
                .doesNotContain("2852039166");
    }

    @Test
    void xmlCannotReadFiles() throws IOException {
        String xml =
                "<!DOCTYPE i [<!ENTITY e SYSTEM 'pom.xml'>]><instance><app>orders</app><hostName>h</hostName><ipAddr>10.0.0.1</ipAddr><asgName>&e;</asgName></instance>";

        Answer answer =
                send(ready(CONFIG), "POST apps/ORDERS", xml, "Content-Type", "application/xml");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body()).contains("DOCTYPE");
    }

    @Test
    void anOldServerCannotFillTheHeap() throws IOException {
        JsonObject huge = ONE.deepCopy();
        huge.addProperty("padding", "x".repeat(1 << 20));

        assertThatThrownBy(new EurekaServerClient(oldServer(huge))::read)
                .hasMessageContaining("256 KiB");
    }

    @Test
    void anOverrideLastsUntilItIsDeleted() throws IOException {
        Bridge bridge = ready(CONFIG, ONE);
        assertThat(status(bridge, "PUT apps/ORDERS/one/status?value=OUT_OF_SERVICE"))
                .isEqualTo(200);
        send(bridge, "POST apps/ORDERS", body(ONE));
        assertThat(status(bridge, "PUT apps/ORDERS/one?status=UP")).isEqualTo(200);
        awaitText(bridge, "GET instances/one", "\"status\":\"OUT_OF_SERVICE\"");
        assertThat(status(bridge, "DELETE apps/ORDERS/one/status")).isEqualTo(200);
        assertThat(status(bridge, "PUT apps/ORDERS/one?status=UP")).isEqualTo(404);
        send(bridge, "POST apps/ORDERS", body(ONE));
        awaitText(
                bridge, "GET instances/one", "\"status\":\"UP\",\"overriddenStatus\":\"UNKNOWN\"");
    }

    @Test
    void membersAreUpOnlyIfTheyGetCallsAndAnyMetadataIsValidXml() throws Exception {
        Bridge bridge = ready(CONFIG);
        Map<String, String> metadata =
                Map.of(
                        "a/b:c_d",
                        "<&\uffff",
                        "management.port",
                        "81",
                        "management.context-path",
                        "/m");
        node.register(Instance.of("Stock", "up", "localhost", 80).withMetadata(metadata));
        node.register(Instance.of("Stock", "no-port", "127.0.0.1", 0));
        node.register(Instance.of("Stock", "ends", "::1", 80).withStatus(InstanceStatus.DRAINING));
        awaitText(
                bridge,
                "GET apps",
                "DOWN_1_OUT_OF_SERVICE_1_UP_1_",
                "\"hostName\":\"localhost\",\"app\":\"STOCK\",\"ipAddr\":\"127.0.0.1\"",
                "http://localhost:81/m/health",
                "http://[::1]:80/");

        InputSource xml =
                new InputSource(
                        new StringReader(send(bridge, "GET apps", "", "Accept", "*/*").body()));
        String path =
                "/applications/application/instance[status='UP'][port/@enabled='true']/metadata/a_.002fb_.003ac__d";
        assertThat(XPathFactory.newInstance().newXPath().evaluate(path, xml)).isEqualTo("<&\ufffd");
    }

    @Test
    void aClientCannotChangeAMember() throws IOException {
        Bridge bridge = ready(CONFIG);
        Instance own = Instance.of("orders", "one", "127.0.0.1", 80);
        node.register(own);
        awaitIds(node, "orders", "one");
        assertThat(status(bridge, "DELETE apps/ORDERS/one")).isEqualTo(403);
        assertThat(status(bridge, "PUT apps/ORDERS/one/status?value=DOWN")).isEqualTo(403);
        assertThat(status(bridge, "PUT apps/ORDERS/one/metadata?a=b")).isEqualTo(403);
        assertThat(send(bridge, "POST apps/ORDERS", body(ONE)).status()).isEqualTo(204);
        assertThat(status(bridge, "PUT apps/ORDERS/one")).isEqualTo(200);
        assertThat(node.externalInstances().all()).isEmpty();
        assertThat(status(bridge, "DELETE apps/ORDERS/one")).isEqualTo(200);
        assertThat(node.select("orders").instances()).containsExactly(own);
    }

    @Test
    void badInputIsRefusedCountedAndChangesNothing() throws IOException {
        Bridge bridge = ready(CONFIG, ONE);
        List<Instance> before = node.externalInstances().all();
        List<Answer> answers =
                List.of(
                        send(bridge, "POST apps/ORDERS", "{"),
                        send(bridge, "POST apps/ORDERS", "[".repeat(60_000)),
                        send(bridge, "POST apps/STOCK", body(ONE)),
                        send(bridge, "PUT apps/ORDERS/one/status?value=DRAINING", ""),
                        send(
                                bridge,
                                "PUT apps/ORDERS/one/metadata?management.address=169.254.169.254",
                                ""),
                        send(bridge, "PUT apps/ORDERS/one?lastDirtyTimestamp=x", ""),
                        send(bridge, "DELETE apps/ORDERS", ""),
                        send(bridge, "POST apps/ORDERS", "instance", "Content-Type", "text/plain"));
        assertThat(answers)
                .extracting(Answer::status)
                .containsExactly(400, 400, 400, 400, 400, 400, 405, 415);
        assertThat(answers).allMatch(it -> it.body().endsWith(".\n"));
        assertThat(bridge.counters()).containsEntry("http.invalid", 8L);
        assertThat(node.externalInstances().all()).isEqualTo(before);
    }

    @Test
    void aTokenWritesOnlyItsServices(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(folder.resolve("tokens"), "token-of-the-stock register stock*\n");
        Bridge bridge = ready(CONFIG.withTokenFile(file), ONE);
        String[] token = {"Authorization", "Bearer token-of-the-stock"};
        for (String request :
                List.of(
                        "POST apps/ORDERS",
                        "PUT apps/ORDERS/one",
                        "DELETE apps/ORDERS/one",
                        "PUT apps/ORDERS/one/status?value=DOWN",
                        "DELETE apps/ORDERS/one/status",
                        "PUT apps/ORDERS/one/metadata?a=b")) {
            assertThat(send(bridge, request, body(ONE), token).status()).as(request).isEqualTo(403);
        }
        assertThat(
                        send(bridge, "POST apps/STOCK", body(spring("stock", "s", "h", 1)), token)
                                .status())
                .isEqualTo(204);
        for (String field : List.of("vipAddress", "secureVipAddress")) {
            JsonObject thief = spring("stock", "s", "h", 1);
            thief.addProperty(field, "stock,orders");
            assertThat(send(bridge, "POST apps/STOCK", body(thief), token).status()).isEqualTo(403);
        }
    }

    @Test
    void anOperatorCannotChangeAMemberByTheIdOfItsEurekaClient() throws IOException {
        Bridge bridge = ready(CONFIG);
        node.register(Instance.of("orders", "member", "10.0.0.9", 8080));
        awaitIds(node, "orders", "member");
        send(bridge, "POST apps/ORDERS", body(spring("orders", "twin", "10.0.0.9", 8080)));

        assertThat(status(bridge, "PUT apps/ORDERS/twin/status?value=DOWN")).isEqualTo(403);
        assertThat(status(bridge, "PUT apps/ORDERS/twin/metadata?a=b")).isEqualTo(403);
        assertThat(status(bridge, "PUT apps/ORDERS/twin/status?value=DOWN&lastDirtyTimestamp=1"))
                .isEqualTo(200);
    }

    @Test
    void aBridgeThatKnowsNothingTakesRegistrationsButListsNothing() {
        Bridge bridge = start(node, CONFIG);
        assertThat(send(bridge, "POST apps/ORDERS", body(ONE)).status()).isEqualTo(204);
        for (String path : List.of("apps", "apps/delta", "apps/ORDERS", "vips/orders")) {
            Answer answer = send(bridge, "GET " + path, "");
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.body()).containsPattern("in \\d+ s");
        }
        assertThat(start(nodes.start(), BridgeConfig.create()).isReady()).isTrue();
    }

    @Test
    void aBridgeCopiesWhatItCanFromTheFirstRealServerThatAnswers() throws IOException {
        Bridge other = start(nodes.start(), CONFIG);
        URI server = oldServer(spring("order_service", "bad", "", 1), ONE);
        Bridge bridge = start(node, CONFIG.withCopyFrom(List.of(Clients.uri(other), server)));
        await().until(bridge::isReady);
        assertThat(send(bridge, "GET instances/one", "").json("instance")).isEqualTo(ONE);
        assertThat(authorization).isEqualTo("Basic bWU6c2VjcmV0");
        assertThat(new EurekaServerClient(server).toString()).doesNotContain("secret");
        assertThat(new EurekaServerClient(server).read().problems())
                .singleElement()
                .asString()
                .contains("ORDER_SERVICE");
    }

    @Test
    void eachNewBridgeHasTheClientsOfTheOneBeforeAlthoughTheOldServerIsGone() throws IOException {
        Bridge bridge = ready(CONFIG, ONE);
        RunningNode registrar = node;
        for (int i = 0; i < 2; i++) {
            RunningNode next = nodes.start();
            Bridge second =
                    start(
                            next,
                            CONFIG.withCopyFrom(List.of(URI.create("http://127.0.0.1:1/eureka"))));
            await().until(second::isReady);
            assertThat(send(second, "GET apps", "").body()).contains("UP_1_");
            bridge.close();
            registrar.leave(Duration.ofSeconds(5)).join();
            await().until(() -> next.externalInstances().all().size() == 1);
            bridge = second;
            registrar = next;
        }
    }
}
