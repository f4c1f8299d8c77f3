package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class EventsGuideIT extends GuideWalkthrough {

    @Test
    void anEventAQueryAndARefreshReachBothInstances() throws IOException {
        ExampleCode.application("", text("PricesController", "StockConfiguration", "StockController"))
                .build(
                        network,
                        "shop.jar",
                        Set.of(STARTER, Dependency.BUS),
                        text("event-types"),
                        "spring.application.name: shop",
                        "management.endpoints.web.exposure.include: busrefresh");
        Machine laptop = on("10.0.0.8");
        List<Server> shops =
                List.of(laptop.start("java -jar shop.jar"), laptop.start("java -jar shop.jar --server.port=8081"));
        shops.forEach(it -> it.awaitOutput("Started Main"));

        laptop.awaitOutput("curl -fsS localhost:8080/stock/shoes", "[7,7]");
        laptop.run("curl -fsS -X POST localhost:8080/prices/shoes");
        laptop.run(guide.block("busrefresh"));

        shops.forEach(it -> it.awaitOutput("New price for shoes").awaitOutput("Keys refreshed"));
    }
}
