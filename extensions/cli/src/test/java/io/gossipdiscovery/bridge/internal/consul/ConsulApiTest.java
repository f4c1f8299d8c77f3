package io.gossipdiscovery.bridge.internal.consul;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.cli.internal.node.BridgeConfigs;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ConsulApiTest {
    private static ServedNode bridge;

    @BeforeAll
    static void start() {
        bridge = new ServedNode();
        bridge.serve(new ConsulApi(bridge.context, bridge.isReady::get));
        bridge.register(
                Instance.of("orders", "a", "127.0.0.2", 80)
                        .withSecure(true)
                        .withVersion("1.2")
                        .withMetadata(Map.of("tag.10", "Last", "tag.2", "x,y", "zone", "eu")),
                Instance.of("orders", "b", "::1", 80).withMetadata(Map.of("tag.0", "last")),
                Instance.of("orders", "c", "127.0.0.2", 81).withStatus(InstanceStatus.DRAINING),
                Instance.of("stock", "a", "127.0.0.2", 80));
    }

    @AfterAll
    static void stop() {
        bridge.close();
    }

    private static JsonElement get(String path) {
        HttpResponse<String> response = bridge.get("/v1/" + path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonParser.parseString(response.body());
    }

    /** Returns a field of each element, such as {@code Service.ID}. */
    private static List<String> each(String path, String field) {
        return get(path).getAsJsonArray().asList().stream()
                .map(it -> {
                    for (String name : field.split("\\.")) {
                        it = it.getAsJsonObject().get(name);
                    }
                    return it.getAsString();
                })
                .toList();
    }

    @Test
    void anInstanceHasItsTagsInNumericOrderAndTellsSpringThatItIsSecure() {
        JsonObject service = get("health/service/ORDERS")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("Service");

        assertThat(service.get("Tags")).hasToString("[\"x,y\",\"Last\"]");
        assertThat(service.get("Meta")).isEqualTo(JsonParser.parseString("{version:'1.2',zone:'eu',secure:'true'}"));
    }

    @Test
    void anInstancePassesIfItGetsCalls() {
        assertThat(each("health/checks/orders", "Status")).containsExactly("passing", "passing", "critical");
        assertThat(each("health/state/critical", "Output"))
                .containsExactly("Gets no calls: it is about to stop or to go out of service");
        assertThat(each("health/state/any", "ServiceID")).hasSize(4);
        assertThat(each("health/state/warning", "ServiceID")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'',abc",
        "passing,ab",
        "passing=1,ab",
        "passing=false,abc",
        "tag=LAST,ab",
        "tag=last&tag=x%2Cy,a",
        "tag=eu,''",
        "tag=,abc"
    })
    void parametersChooseInstances(String query, String ids) {
        assertThat(String.join("", each("health/service/orders?" + query, "Service.ID")))
                .isEqualTo(ids);
    }

    @Test
    void instancesWithOneHostOrOneIdStayApart() {
        assertThat(each("health/service/orders", "Node.Node")).containsExactly("127.0.0.2", "::1", "127.0.0.2");
        assertThat(each("catalog/nodes", "ID")).hasSize(2).doesNotHaveDuplicates();
        assertThat(each("catalog/service/orders?tag=last", "ServiceAddress")).containsExactly("127.0.0.2", "::1");
        assertThat(get("agent/services").getAsJsonObject().keySet()).hasSize(4);
    }

    @Test
    void theListOfServicesHasTheTagsOfAllInstances() {
        assertThat(get("catalog/services"))
                .isEqualTo(JsonParser.parseString("{orders:['Last','last','x,y'],stock:[]}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stale=&consistent&cached&pretty&token=",
                "dc=DC1",
                "near=_agent",
                "dc=&filter=&near=&ns=&index=&wait=",
                "index=18446744073709551615"
            })
    void harmlessParametersChangeNothing(String query) {
        assertThat(get("health/service/orders?" + query)).isEqualTo(get("health/service/orders"));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, health/service/orders?filter=a, 400, filter",
        "GET, health/service/orders?filter=&filter=a, 400, filter",
        "GET, health/service/orders?node-meta=a:b, 400, node-meta",
        "GET, health/service/orders?ns=a, 400, ns",
        "GET, health/service/orders?passing=x, 400, passing",
        "GET, health/service/orders?index=x, 400, index",
        "GET, health/service/orders?wait=5, 400, wait",
        "GET, health/service/, 400, missing",
        "GET, health/state/good, 400, state",
        "GET, health/service/orders?dc=us, 500, No path to datacenter",
        "PUT, agent/service/register, 501, gossip agent --service",
        "PUT, agent/service/deregister/a, 501, gossip agent --service",
        "PUT, catalog/register, 501, gossip agent --service",
        "GET, kv/config/orders/?recurse, 501, /v1/kv",
        "PUT, session/create, 501, /v1/session",
        "GET, query/a/execute, 501, /v1/query",
        "GET, acl/token/self, 501, /v1/acl",
        "GET, health/connect/orders, 501, route",
        "GET, nothing, 404, /v1"
    })
    void whatWouldChangeTheAnswerIsNotIgnored(String method, String path, int status, String word) {
        HttpResponse<String> response = bridge.send(method, "/v1/" + path).join();

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains(word).hasLineCount(1);
    }

    @Test
    void theBridgeHasOneDatacenterWhoseNameCanBeSet() {
        assertThat(get("catalog/datacenters")).hasToString("[\"dc1\"]");

        try (ServedNode paris = new ServedNode()) {
            BridgeConfig config = BridgeConfigs.of("--consul=0", "--datacenter=Paris");
            BridgeContext context =
                    new BridgeContext(paris.node, config, paris.context.loop(), paris.context.counters());
            paris.serve(new ConsulApi(context, () -> true));
            paris.register(Instance.of("orders", "a", "127.0.0.2", 80));

            assertThat(paris.get("/v1/catalog/datacenters").body()).isEqualTo("[\"paris\"]");
            assertThat(paris.get("/v1/health/service/orders?dc=paris").body()).contains("\"Datacenter\":\"paris\"");
            assertThat(paris.get("/v1/health/service/orders?dc=dc1").statusCode())
                    .isEqualTo(500);
        }
    }

    @Test
    void aNamespaceInAHeaderIsRefused() {
        assertThat(bridge.send("GET", "/v1/catalog/services", "X-Consul-Namespace", "a")
                        .join()
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void aBridgeThatIsNotReadyListsNothing() {
        bridge.isReady.set(false);
        try {
            assertThat(List.of("catalog/services", "health/service/none", "status/leader"))
                    .allMatch(path -> bridge.get("/v1/" + path).statusCode() == 503);
        } finally {
            bridge.isReady.set(true);
        }
    }

    @ParameterizedTest
    @CsvSource({"2s,PT2S", "120000ms,PT2M", "1m30.5s,PT90.5S", "0s,PT5M", "999999999999999999h,PT10M"})
    void theWaitIsWrittenAsInGo(String text, Duration expected) {
        assertThat(ConsulQuery.maxWait(text)).isEqualTo(expected);
    }
}
