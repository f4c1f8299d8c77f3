package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class CallingServicesGuideIT extends GuideWalkthrough {

    @Test
    void eachClientReachesTheInstanceThatIsNoCanary() throws IOException {
        String endpoints = """
        @RestController
        record Calls(RestClient.Builder builder, RestTemplate template, OrdersClient client) {
            @GetMapping("/latest") String latest() { return "books"; }
            @GetMapping("/calls") String calls() {
                String url = "http://orders/latest";
                return String.join(" ", client.latest(), template.getForObject(url, String.class),
                        builder.build().get().uri(url).retrieve().body(String.class));
            }
        }
        """;
        ExampleCode.application(
                        text("RestClient.Builder", "RestTemplate", "@EventListener", "InstanceFilter"),
                        text("OrdersClient", "InstancesController") + endpoints)
                .build(
                        network,
                        "orders.jar",
                        Set.of(STARTER),
                        text("read-timeout"),
                        "spring.application.name: orders",
                        "gossip.discovery.services: [{name: orders, id: canary, port: 1, metadata: {track: canary}}]");
        Machine laptop = on("10.0.0.8");

        laptop.start("java -jar orders.jar").awaitOutput("orders has 1 instances");

        laptop.awaitOutput("curl -fsS localhost:8080/calls", "books books books");
        assertThat(laptop.run("curl -fsS localhost:8080/instances")).isEqualTo("[\"http://127.0.0.1:8080\"]");
    }
}
