package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guides")
class ReadmeIT extends GuideWalkthrough {

    @Test
    void twoInstancesFindAndCallEachOther() throws IOException {
        ExampleCode.file(text("class OrdersApplication"))
                .build(network, "orders.jar", Set.of(STARTER), text("spring.application.name"));
        Machine laptop = on("10.0.0.8");

        text("java -jar").lines().forEach(laptop::start);

        laptop.awaitOutput(text("curl"), "orders has 2 instances", "\"status\":\"UP\"", "\"port\":8081");
        // The second instance has only the application.yaml, as it would be deployed.
        laptop.awaitOutput("curl -s localhost:8081/actuator/gossip", "\"status\":404");
    }
}
