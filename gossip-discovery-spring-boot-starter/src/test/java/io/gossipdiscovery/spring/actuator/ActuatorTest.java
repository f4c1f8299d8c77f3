package io.gossipdiscovery.spring.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.PathNotFoundException;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;

/**
 * The endpoints of the actuator over HTTP. Two applications, {@code shop} and {@code stock}, run
 * for all tests.
 */
class ActuatorTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Applications APPLICATIONS = new Applications();

    private static ConfigurableApplicationContext shop;
    private static ConfigurableApplicationContext stock;

    @BeforeAll
    static void start() {
        shop = start("shop", "gossip.discovery.zone=n1", "gossip.discovery.metadata.colour=red");
        stock = start("stock");
        await().atMost(LIMIT).until(() -> serves(shop, "stock") && serves(stock, "shop"));
        // The nodes can know each other before the first probe is answered.
        await().atMost(LIMIT).until(() -> get(shop, "gossip").contains("\"lastReply\""));
    }

    @AfterAll
    static void close() {
        APPLICATIONS.close();
    }

    @Test
    void theEndpointShowsMembersAndInstances() {
        String json = get(shop, "gossip");

        NodeId self = shop.getBean(GossipNode.class).discovery().self();
        assertThat(JsonPath.<Map<String, Object>>read(json, "$"))
                .containsOnlyKeys(
                        "time",
                        "version",
                        "cluster",
                        "self",
                        "problems",
                        "members",
                        "services",
                        "absent",
                        "ended",
                        "events",
                        "calls",
                        "counters");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.self"))
                .containsOnlyKeys(
                        "name",
                        "address",
                        "id",
                        "started",
                        "localHealth",
                        "lastReply",
                        "unreached",
                        "unreachableInstances",
                        "encryption",
                        "detection",
                        "seeds",
                        "rejections",
                        "minutes")
                .containsEntry("id", self.toString())
                .containsEntry("encryption", "ON")
                .containsEntry(
                        "detection", Map.of("preset", "LOCAL", "suspectAfterMillis", 950, "removedAfterMillis", 2450));
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.members[0]"))
                .containsOnlyKeys("name", "address", "id", "status", "started", "since", "labels", "services")
                .containsEntry("address", self.address().toString())
                .containsEntry("status", "ALIVE")
                .containsEntry("labels", Map.of("zone", "n1"))
                .containsEntry("services", List.of("shop"));
        assertThat(JsonPath.<List<String>>read(json, "$.members[*].services[*]"))
                .contains("shop", "stock");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.services.shop[0]"))
                .containsOnlyKeys(
                        "id", "host", "port", "secure", "version", "metadata", "node", "state", "since", "callable")
                .containsEntry("host", "127.0.0.1")
                .containsEntry("port", Applications.port(shop))
                .containsEntry("node", self.address().toString())
                .containsEntry("state", "UP")
                .containsEntry("callable", true);
        assertThat(JsonPath.<String>read(json, "$.services.shop[0].metadata.colour"))
                .isEqualTo("red");
        assertThat(JsonPath.<List<String>>read(json, "$.events[*].kind")).containsSubsequence("STARTED", "JOINED");
    }

    @Test
    void theAnswerIsShortIfNothingHasChanged() {
        await().atMost(LIMIT).untilAsserted(() -> {
            String version = JsonPath.read(get(shop, "gossip"), "$.version");
            String json = get(shop, "gossip?version=" + version);
            assertThat(JsonPath.<Map<String, Object>>read(json, "$"))
                    .containsOnlyKeys("time", "version", "cluster", "self", "problems", "calls")
                    .containsEntry("version", version);
        });
        assertThat(get(shop, "gossip?version=another")).contains("\"members\"");
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    void theEndpointExplainsWhyAMemberIsDead() {
        ConfigurableApplicationContext other = start("cart", "gossip.discovery.instance-id=cart-7");
        await().atMost(LIMIT).until(() -> serves(shop, "cart"));
        NodeId dead = other.getBean(GossipNode.class).discovery().self();

        other.getBean(NodeLifecycle.class).close();
        await().atMost(LIMIT).until(() -> get(shop, "gossip/members/cart-7"), it -> it.contains("\"DEAD\""));
        other.close(); // as long as its port is open, it is a last resort
        await().atMost(LIMIT).until(() -> !serves(shop, "cart"));

        String json = get(shop, "gossip/members/cart-7");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$"))
                .containsEntry("name", "cart-7")
                .containsEntry("address", dead.address().toString())
                .containsEntry("id", dead.toString())
                .containsEntry("status", "DEAD");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.steps[-1]"))
                .containsOnlyKeys("at", "kind", "text", "localHealth", "earlier", "by", "evidence", "reporters")
                .containsEntry("kind", "DECLARED_DEAD");
        assertThat(JsonPath.<String>read(get(shop, "gossip/members/" + dead.address()), "$.status"))
                .isEqualTo("DEAD");

        String report = get(shop, "gossip");
        assertThat(JsonPath.<Map<String, Object>>read(report, "$.services.cart[0]"))
                .containsEntry("state", "DEAD")
                .containsEntry("callable", false);
        assertThat(JsonPath.<List<Object>>read(report, "$.events[?(@.kind == 'DIED')].member"))
                .contains("cart-7");
    }

    @Test
    void theEndpointComparesTheSettingsOfAllMembers() {
        // The endpoint answers without the members that have not replied within two seconds.
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreException(PathNotFoundException.class)
                .untilAsserted(ActuatorTest::assertSettingsAreCompared);
    }

    private static void assertSettingsAreCompared() {
        Map<String, Object> settings = JsonPath.read(get(shop, "gossip?settings=true"), "$.settings");
        assertThat(settings).containsOnlyKeys("members", "missing", "common", "differences");
        assertThat(settings)
                .extractingByKey("common", MAP)
                .containsEntry("spring-boot", SpringBootVersion.getVersion())
                .containsEntry("probe.interval", "0.5s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"members/127.0.0.9:1", "members/nonsense", "services/nonsense", "shop", "shop/more"})
    void anUnknownNameIsNotFound(String path) {
        assertThat(client(shop)
                        .get()
                        .uri("gossip/" + path)
                        .retrieve()
                        .onStatus(HttpStatusCode::isError, (request, response) -> {})
                        .toBodilessEntity()
                        .getStatusCode()
                        .value())
                .isEqualTo(404);
    }

    @Test
    void healthShowsTheNode() {
        String json = get(shop, "health");

        assertThat(JsonPath.<String>read(json, "$.components.gossip.status")).isEqualTo("UP");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.components.gossip.details"))
                .containsOnlyKeys(
                        "problems",
                        "self",
                        "cluster",
                        "peers",
                        "members",
                        "localHealth",
                        "isolated",
                        "unreached",
                        "seeds",
                        "failingSeeds",
                        "encryption",
                        "keys",
                        "membersWithoutLastKey")
                .containsEntry("isolated", false)
                .containsEntry("encryption", "on")
                .extractingByKey("members", MAP)
                .containsKey("ALIVE");
    }

    @Test
    void healthIsUpWithoutRegistration() {
        ConfigurableApplicationContext context = start("client", "gossip.discovery.registration.enabled=false");

        assertThat(JsonPath.<String>read(
                        get(context, "health"),
                        "$.components.discoveryComposite.components" + ".discoveryClient.status"))
                .isEqualTo("UP");
    }

    @Test
    void theServiceRegistryEndpointOverridesTheStatusUntilCancelled() {
        RestClient client = client(shop);
        assertThat(ownInstances()).singleElement(MAP).doesNotContainKey("override");

        assertThat(setStatus(client, "out_of_service").getStatusCode().is2xxSuccessful())
                .isTrue();
        assertThat(get(shop, "serviceregistry")).isEqualTo("OUT_OF_SERVICE");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(ownInstances())
                        .singleElement(MAP)
                        .containsEntry("override", "OUT_OF_SERVICE")
                        .containsEntry("state", "OUT_OF_SERVICE"));
        await().atMost(LIMIT).until(() -> !serves(stock, "shop"));

        setStatus(client, "CANCEL_OVERRIDE");
        assertThat(ownInstances()).singleElement(MAP).doesNotContainKey("override");
        await().atMost(LIMIT).until(() -> serves(stock, "shop"));
    }

    @Test
    void infoShowsIdAndCluster() {
        Map<String, Object> gossip = JsonPath.read(get(shop, "info"), "$.gossip");

        GossipNode node = shop.getBean(GossipNode.class);
        NodeId self = node.discovery().self();
        assertThat(gossip)
                .isEqualTo(Map.of(
                        "id", self.toString(),
                        "cluster", node.cluster()));
    }

    private static ConfigurableApplicationContext start(String name, String... properties) {
        String[] all = Arrays.copyOf(properties, properties.length + 2);
        all[properties.length] = "management.endpoints.web.exposure.include=*";
        all[properties.length + 1] = "management.endpoint.health.show-details=always";
        return APPLICATIONS.start(name, all);
    }

    private static boolean serves(ConfigurableApplicationContext context, String service) {
        return !context.getBean(GossipNode.class)
                .discovery()
                .select(service)
                .entries()
                .isEmpty();
    }

    private static String get(ConfigurableApplicationContext context, String path) {
        return client(context).get().uri(path).retrieve().body(String.class);
    }

    private static List<Map<String, Object>> ownInstances() {
        return JsonPath.read(get(shop, "gossip"), "$.services.shop[*]");
    }

    private static ResponseEntity<Void> setStatus(RestClient client, String status) {
        return client.post()
                .uri("serviceregistry")
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"status\":\"" + status + "\"}")
                .retrieve()
                .onStatus(HttpStatusCode::isError, (request, response) -> {})
                .toBodilessEntity();
    }

    private static RestClient client(ConfigurableApplicationContext context) {
        String port = context.getEnvironment()
                .getProperty("local.management.port", Integer.toString(Applications.port(context)));
        return RestClient.create("http://127.0.0.1:" + port + "/actuator/");
    }
}
