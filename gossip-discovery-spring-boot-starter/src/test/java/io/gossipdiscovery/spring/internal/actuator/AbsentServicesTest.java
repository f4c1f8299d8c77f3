package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** The endpoint answers for services, also if they have no instance. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class AbsentServicesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();
    private final List<GossipDiscovery> nodes = new ArrayList<>();
    private ConfigurableApplicationContext gateway;

    @BeforeAll
    void start() {
        gateway = applications.start(
                "gateway",
                smallWithEndpoints(),
                "management.endpoints.web.exposure.include=gossip",
                "spring.cloud.discovery.client.simple.instances.legacy[0].uri=http://127.0.0.1:1");
    }

    @AfterAll
    void close() {
        nodes.forEach(GossipDiscovery::close);
        applications.close();
    }

    @Test
    void aServiceStaysListedAfterAnOrderlyStop() {
        GossipDiscovery visits = startNode("visits", 8081, 0);

        visits.leave(LIMIT).join();

        awaitField("/services/visits", "$.state", "NO_INSTANCE");
        awaitField("/services/visits", "$.ended[0].cause", "LEFT");
        awaitField("", "$.services.visits", List.of());
        awaitField("", "$.absent[?(@.name == 'visits')].state", List.of("NO_INSTANCE"));
        awaitField("/members/visits-1", "$.status", "LEFT");
    }

    @Test
    void aDeadInstanceIsExplainedAfterAnotherServiceTookItsAddress() {
        GossipDiscovery vets = startNode("vets", 8082, 0);
        Address address = vets.self().address();
        vets.close();
        awaitField("/members/vets-1", "$.status", "DEAD");

        startNode("owners", 8083, address.port());

        String explanation = get("/members/vets-1");
        assertThat(JsonPath.<String>read(explanation, "$.id"))
                .isEqualTo(vets.self().toString());
        assertThat(JsonPath.<String>read(explanation, "$.status")).isEqualTo("DEAD");
        assertThat(JsonPath.<List<String>>read(explanation, "$.steps[*].kind"))
                .contains("DECLARED_DEAD")
                .doesNotContain("RESTARTED");
        awaitField("", "$.services.vets[*].state", List.of("DEAD"));
        awaitField("/services/VETS", "$.state", "NO_INSTANCE");
    }

    @Test
    void onlyTheMostRecentDeparturesAreListed() {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < ClusterDescriber.MAX_DEPARTED + 5; i++) {
            GossipDiscovery job = startNode("jobs", 9000 + i, 0);
            ids.add(job.self().toString());
            job.leave(LIMIT).join();
        }
        awaitField("/services/jobs", "$.state", "NO_INSTANCE");

        assertThat(JsonPath.<List<String>>read(get(""), "$.members[?(@.status == 'LEFT')].id"))
                .hasSize(ClusterDescriber.MAX_DEPARTED)
                .contains(ids.get(ids.size() - 1))
                .doesNotContain(ids.get(0));
    }

    @Test
    void aServiceMayBeCalledTargets() {
        startNode("targets", 8089, 0);

        awaitField("/services/targets", "$.state", "CALLABLE");
    }

    @Test
    void aRestartInPlaceLeavesNoDeadInstance() {
        GossipDiscovery first = startNode("carts", 8084, 0);
        first.close();
        awaitField("/services/carts", "$.instances[*].state", List.of("DEAD"));

        startNode("carts", 8085, first.self().address().port());

        awaitField("/services/carts", "$.instances[*].port", List.of(8085));
    }

    @Test
    void aServiceSaysWhyItsInstancesGetNoCalls() {
        GossipDiscovery stock = startNode("stock", 8086, 0);

        stock.register(stock.registered().get(0).withStatus(InstanceStatus.DOWN));

        awaitField("/services/stock", "$.state", "NOT_CALLABLE");
        awaitField("/services/stock", "$.instances[*].reason", List.of("DOWN"));
    }

    @Test
    void aCalledNameThatNeverExistedIsListedWithSimilarNames() {
        String version = JsonPath.read(get(""), "$.version");

        assertThatThrownBy(() -> Applications.call(gateway, "gatewai")).hasMessageContaining("gatewai");

        String report = get("?version=" + version);
        assertThat(JsonPath.<List<Object>>read(report, "$.services.gatewai")).isEmpty();
        awaitField("/services/gatewai", "$.state", "UNKNOWN");
        awaitField("/services/gatewai", "$.similar", List.of("gateway"));
    }

    @Test
    void aServiceOfAnotherRegistryIsNoOutage() throws IOException {
        gateway.getBean(LoadBalancerClient.class).execute("legacy", instance -> "answer");

        awaitField("/services/legacy", "$.state", "OTHER_REGISTRY");

        GossipDiscovery migrated = startNode("legacy", 8087, 0);
        migrated.register(migrated.registered().get(0).withStatus(InstanceStatus.DOWN));
        awaitField("/services/legacy", "$.instances[*].state", List.of("DOWN"));
        awaitField("", "$.absent[?(@.name == 'legacy')].state", List.of("OTHER_REGISTRY"));
    }

    /** Starts a node with one instance, and waits until the gateway can call it. */
    private GossipDiscovery startNode(String service, int port, int gossipPort) {
        GossipNode seed = gateway.getBean(GossipNode.class);
        GossipDiscovery node = Node.start(Settings.config(
                "bind.port=" + gossipPort, "seeds=" + seed.discovery().self().address(), "cluster=" + seed.cluster()));
        nodes.add(node);
        node.register(Instance.of(service, service + "-1", "127.0.0.1", port));
        awaitField("/services/" + service, "$.instances[?(@.callable == true)].port", List.of(port));
        return node;
    }

    private void awaitField(String path, String field, Object expected) {
        await().atMost(LIMIT)
                .ignoreExceptions() // status 404 until the name is known
                .untilAsserted(() ->
                        assertThat(JsonPath.<Object>read(get(path), field)).isEqualTo(expected));
    }

    private String get(String path) {
        return RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + Applications.port(gateway) + "/actuator/gossip" + path)
                .accept(MediaType.APPLICATION_JSON)
                .retrieve()
                .body(String.class);
    }
}
