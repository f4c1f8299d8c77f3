package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import org.junit.jupiter.api.Test;

import java.util.Set;

class SwapGuideIT extends GuideWalkthrough {

    SwapGuideIT() {
        super("migrate.md");
    }

    @Test
    void swappedApplicationsFindEachOtherAndNameALeftover() {
        on("10.0.0.1").run(page.block("openssl rand"));
        String gossip = page.block("seeds:").text();

        Server shop =
                on("10.0.0.10").startApplication("shop", Set.of(STARTER), gossip, "calls: orders");
        Server orders =
                on("10.0.0.9")
                        .startApplication(
                                "orders",
                                Set.of(STARTER),
                                gossip,
                                "eureka.instance.hostname: orders.example.com");

        shop.awaitAnswersFrom("http://10.0.0.9");
        orders.awaitOutput("eureka.instance.hostname -> registration.host");
    }
}
