package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class ConfigureGuideIT extends GuideWalkthrough {

    @Test
    void otherMachinesSeeWhatTheApplicationRegisters() throws IOException {
        ExampleCode.application(text("SeedSource", "RegistrationCustomizer", "ServiceRegistry"), "")
                .build(
                        network,
                        "orders.jar",
                        Set.of(STARTER),
                        "spring.application.name: orders",
                        text("cluster: shop", "track:", "orders-admin"));
        on("10.0.0.8").run(CREATE_KEY);

        Server orders = on("10.0.0.8").start("java -jar orders.jar");
        // This agent has no seeds, so only the SeedSource leads to it.
        on("10.0.0.10").start("gossip agent --cluster shop --bind 0.0.0.0 --key-file cluster.key");
        on("10.0.0.9")
                .startApplication(
                        "shop",
                        Set.of(STARTER),
                        text("cluster: shop"),
                        "management.endpoints.web.exposure.include: gossip");

        on("10.0.0.9")
                .awaitOutput(
                        "curl -fsS localhost:8080/actuator/gossip",
                        "10.0.0.8:7946",
                        "10.0.0.10:7946",
                        "\"track\":\"stable\"",
                        "\"2.4.0\"",
                        "orders-admin",
                        "reports-1");
        orders.awaitOutput("Node 10.0.0.8:7946 started in cluster 'shop'")
                .awaitOutput("Node 10.0.0.8:7946 joined cluster 'shop' and knows ");
    }

    @Test
    void onePortIsEnoughForApplicationsWithAnAddressEach() {
        List<Machine> machines = List.of(on("10.0.0.8"), on("10.0.0.9"));
        machines.forEach(it -> it.allowOnly("udp dport 7946", "tcp dport { 7946, 8080 }"));
        machines.get(0).run(CREATE_KEY);

        List<Server> orders = machines.stream()
                .map(it -> it.startApplication("orders", Set.of(STARTER), text("cluster: shop"), "calls: orders"))
                .toList();

        orders.get(0).awaitAnswersFrom("http://10.0.0.8", "http://10.0.0.9");
    }
}
