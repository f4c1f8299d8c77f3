package io.gossipdiscovery.spring.calls;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.RestClient;

/** The endpoint, the log, health and the meter show the same problems. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ProblemsTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final ConfigurableApplicationContext shop = applications.start(
            "shop",
            smallWithEndpoints(),
            "management.endpoints.web.exposure.include=gossip,health,prometheus",
            "management.endpoint.health.show-details=always",
            "logging.level." + Problem.class.getName() + "=info");
    private final GossipNode node = shop.getBean(GossipNode.class);
    private final LoadBalancerClient balancer = shop.getBean(LoadBalancerClient.class);

    @AfterEach
    void close() {
        applications.close();
    }

    /** Both instances of stock answer with 500, cart answers with 404, and vets has no instance. */
    @Test
    void allPlacesAgreeWhenCallsFailAndWhenTheyWorkAgain(CapturedOutput output) {
        balancer.choose("stock");
        shop.stop(); // the callers outlive the node
        shop.start();
        register("stock", 1);
        register("stock", 2);
        register("cart", 3);

        await().atMost(LIMIT).until(() -> {
            call("stock", HttpStatus.INTERNAL_SERVER_ERROR);
            call("cart", HttpStatus.NOT_FOUND);
            assertThatIllegalStateException().isThrownBy(() -> call("vets", HttpStatus.OK));
            return node.discovery().diagnostics().problems().size() >= 2;
        });

        assertShown("stock", "vets");
        assertThat(node.discovery().diagnostics().problems())
                .allMatch(Problem::affectsCalls)
                .map(Problem::detail)
                .satisfiesExactly(
                        it -> assertThat(it).matches("That is (\\S+) of \\1 in the last \\d+ s\\."),
                        it -> assertThat(it).contains(Symptom.NO_INSTANCE.text()));
        assertThat(count("stock", "error"))
                .isPositive()
                .isEqualTo(count("vets", "error"))
                .isEqualTo(count("cart", "client_error"));
        assertThat(count("cart", "error")).isZero();

        register("vets", 4);
        await().atMost(LIMIT).until(() -> {
            call("stock", HttpStatus.OK);
            call("vets", HttpStatus.OK);
            return node.discovery().diagnostics().problems().isEmpty();
        });

        assertShown();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(output.getOut().lines().filter(it -> it.contains("% of the")))
                        .map(it -> it.replaceAll(".*(WARN|INFO).*(Problem( ended)?): .* calls to (\\w+).*", "$1 $2 $4"))
                        .containsExactlyInAnyOrder(
                                "WARN Problem stock",
                                "WARN Problem vets",
                                "INFO Problem ended stock",
                                "INFO Problem ended vets"));
        assertThat(output.getOut()).doesNotContain("has been already registered");
    }

    private void assertShown(String... services) {
        List<String> onPage = JsonPath.read(get("gossip"), "$.problems[*].summary");
        String health = get("health");
        List<String> inHealth = JsonPath.read(health, "$.components.gossip.details.problems");
        for (List<String> texts : List.of(onPage, inHealth)) {
            assertThat(texts)
                    .map(it -> it.replaceAll("^100 % of the (?:recent )?calls to (\\w+) fail.*", "$1"))
                    .containsExactly(services);
        }
        assertThat(JsonPath.<String>read(health, "$.status")).isEqualTo("UP");
        assertThat(CallMetersTest.read(shop, "gossip_problems", "calls_fail")).isEqualTo(services.length);
    }

    private double count(String service, String outcome) {
        return CallMetersTest.calls(shop, service, outcome);
    }

    private void register(String service, int port) {
        node.discovery().register(Instance.of(service, "id-" + port, "127.0.0.1", port));
        await().atMost(LIMIT)
                .until(() -> !node.discovery().select(service).entries().isEmpty());
    }

    private void call(String service, HttpStatus status) throws IOException {
        balancer.execute(service, instance -> new ResponseData(status, null, null, null));
    }

    private String get(String endpoint) {
        return RestClient.create("http://127.0.0.1:" + Applications.port(shop))
                .get()
                .uri("/actuator/" + endpoint)
                .header("Accept", "application/json")
                .retrieve()
                .body(String.class);
    }
}
