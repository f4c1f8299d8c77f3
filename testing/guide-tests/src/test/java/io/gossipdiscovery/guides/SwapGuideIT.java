package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guides")
class SwapGuideIT extends GuideWalkthrough {

    @Test
    void swappedApplicationsFindEachOtherAndNameALeftover() {
        on("10.0.0.1").run(guide.block("openssl rand"));
        String gossip = guide.block("seeds:").text();

        Server shop = on("10.0.0.10").startApplication("shop", Set.of(STARTER), gossip, "calls: orders");
        Server orders = on("10.0.0.9")
                .startApplication(
                        "orders",
                        Set.of(STARTER),
                        gossip,
                        "gossip.discovery.bind.port: 7947", // as after a replacement
                        "eureka.instance.hostname: orders.example.com");

        shop.awaitAnswersFrom("http://10.0.0.9");
        orders.awaitOutput("eureka.instance.hostname -> registration.host");
        on("10.0.0.1")
                .awaitOutput(
                        "gossip members --cluster shop --seed 10.0.0.8,10.0.0.9 --key-file cluster.key",
                        "10.0.0.9:7947");

        // The other seed is absent, and gossip does not know this service.
        on("10.0.0.10").run("curl -fsS localhost:8080/call/legacy");
        shop.awaitOutput("legacy");
        assertThat(shop.output()).doesNotContain("'legacy' was answered before");
    }
}
