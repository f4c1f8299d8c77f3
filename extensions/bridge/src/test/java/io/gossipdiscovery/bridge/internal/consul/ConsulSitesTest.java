package io.gossipdiscovery.bridge.internal.consul;

import static io.gossipdiscovery.bridge.internal.runtime.TwoSites.ORDERS_HERE;
import static io.gossipdiscovery.bridge.internal.runtime.TwoSites.ORDERS_IN_US;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.prometheus.PrometheusApi;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.ServedNode;
import io.gossipdiscovery.bridge.internal.runtime.TwoSites;
import io.gossipdiscovery.model.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ConsulSitesTest {
    private final ServedNode bridge = TwoSites.start();

    @BeforeEach
    void serve() {
        serve(BridgeConfig.create());
    }

    private void serve(BridgeConfig config) {
        BridgeContext it = bridge.context;
        ConsulApi api = new ConsulApi(new BridgeContext(it.node(), config, it.loop(), it.counters()), () -> true);
        api.watch();
        bridge.serve(new PrometheusApi(bridge.node, () -> true, api));
    }

    @AfterEach
    void close() {
        bridge.close();
    }

    @Test
    void aNameOrADatacenterChoosesTheSite() {
        assertThat(health("orders")).containsExactly("eu orders near [web]");
        assertThat(health("orders?dc=eu")).containsExactly("eu orders near [web]");
        assertThat(health("orders?dc=dc1")).containsExactly("eu orders near [web]");
        assertThat(health("orders--eu")).containsExactly("eu orders--eu near [web]");
        assertThat(health("orders?dc=US")).containsExactly("us orders far []");
        assertThat(health("orders--us")).containsExactly("us orders--us far []");
        assertThat(health("ledger?dc=us")).containsExactly("us ledger ledger []");
        assertThat(health("ledger")).isEmpty();
        assertThat(health("ledger--us?dc=eu")).isEmpty();
        assertThat(bridge.get("/v1/health/service/orders?dc=ap").statusCode()).isEqualTo(500);
    }

    @Test
    void eachDatacenterListsItsOwnServices() {
        assertThat(get("catalog/datacenters")).isEqualTo("['eu','us']");
        assertThat(get("catalog/services")).isEqualTo("{'ledger--us':[],'orders':['web']}");
        assertThat(get("catalog/services?dc=eu")).isEqualTo("{'orders':['web']}");
        assertThat(get("catalog/services?dc=us")).isEqualTo("{'ledger':[],'orders':[]}");
        assertThat(get("health/state/any")).contains("near").doesNotContain("far");
        assertThat(get("catalog/nodes?dc=us")).contains("127.0.1.1").doesNotContain("127.0.0.2");
    }

    @Test
    void aDatacenterThatIsSetStaysValid() {
        serve(BridgeConfig.create().withDatacenter("paris"));

        assertThat(get("catalog/datacenters")).isEqualTo("['paris','us']");
        assertThat(health("orders?dc=paris")).containsExactly("paris orders near [web]");
        assertThat(health("orders?dc=eu")).containsExactly("paris orders near [web]");
    }

    @Test
    void remoteInstancesBorrowTheTagsThatAllLocalOnesHad() {
        Instance canary =
                ORDERS_HERE.withId("canary").withPort(81).withMetadata(Map.of("tag.0", "canary", "tag.1", "web"));
        bridge.register(canary);
        assertThat(health("orders")).hasSize(2);
        bridge.node.externalInstances().deregister(canary.key());
        bridge.await(() -> bridge.node.catalog().all("orders").size() == 1);
        assertThat(health("orders")).hasSize(1);

        TwoSites.endOrdersHere(bridge);

        assertThat(health("orders?tag=web&passing")).containsExactly("us orders far--us [web]");
        assertThat(get("health/service/orders")).contains("'zone':'a--us'", "'gossip.site':'us'");
        assertThat(get("catalog/services")).contains("'orders':['web']");
        assertThat(health("orders?dc=eu")).isEmpty();
        assertThat(health("orders--eu")).isEmpty();
        assertThat(bridge.get("/prometheus").body()).isEqualTo("[]");
    }

    @Test
    void aChangeWakesOnlyTheQueriesThatListIt() {
        List<String> woken =
                List.of("health/service/orders?dc=us", "health/service/orders--us?stale", "catalog/services?dc=us");
        List<String> others =
                List.of("health/service/orders?stale", "health/state/any?stale", "catalog/services?dc=eu");
        List<Long> before = others.stream().map(this::index).toList();
        var waiting = woken.stream()
                .map(it -> bridge.send("GET", "/v1/" + it + "&index=" + index(it)))
                .toList();

        bridge.register(ORDERS_IN_US.withPort(81));

        assertThat(waiting.get(0).join().body()).contains("\"Port\":81");
        assertThat(waiting).allMatch(it -> it.join().statusCode() == 200);
        assertThat(others.stream().map(this::index)).isEqualTo(before);
    }

    private long index(String path) {
        return bridge.get("/v1/" + path)
                .headers()
                .firstValueAsLong("X-Consul-Index")
                .orElseThrow();
    }

    private String get(String path) {
        return bridge.get("/v1/" + path).body().replace('"', '\'');
    }

    private List<String> health(String name) {
        List<String> all = new ArrayList<>();
        for (JsonElement it : JsonParser.parseString(
                        bridge.get("/v1/health/service/" + name).body())
                .getAsJsonArray()) {
            JsonObject service = it.getAsJsonObject().getAsJsonObject("Service");
            all.add(Stream.of(
                            it.getAsJsonObject().getAsJsonObject("Node").get("Datacenter"),
                            service.get("Service"),
                            service.get("ID"),
                            service.get("Tags"))
                    .map(part -> part.toString().replace("\"", ""))
                    .collect(Collectors.joining(" ")));
        }
        return all;
    }
}
