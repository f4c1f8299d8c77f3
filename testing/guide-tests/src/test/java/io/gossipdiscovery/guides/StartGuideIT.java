package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guides")
class StartGuideIT extends GuideWalkthrough {

    @Test
    void theShopCallsOrdersAndSurvivesAKill() throws IOException {
        ExampleCode.file(text("class OrdersApplication"))
                .build(network, "orders.jar", Set.of(STARTER), text("name: orders"));
        ExampleCode.file(text("class ShopApplication")).build(network, "shop.jar", Set.of(STARTER), text("name: shop"));
        assertThat(text("name: shop")).as("the file that gets deployed").doesNotContain("exposure");
        Machine laptop = on("10.0.0.8");

        List<Server> servers = text("java -jar").lines().map(laptop::start).toList();
        laptop.awaitOutput(
                "curl -fsS localhost:8080/actuator/gossip/services/orders | jq -c '[.instances[].state]'",
                "[\"UP\",\"UP\"]");
        laptop.run(guide.block("curl"));

        servers.get(0).kill();
        servers.get(2).awaitOutput("orders at 127.0.0.1:8081 was declared dead");
        laptop.run(guide.block("curl"));
    }
}
