package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.CALLS;
import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class CallsGuideIT extends GuideWalkthrough {

    @Test
    void theCommandShowsWhoCallsWhat() {
        Machine laptop = on("10.0.0.1");
        laptop.startApplication("shop", Set.of(STARTER, CALLS), text("load-balancer.enabled"), "calls: orders");
        laptop.startApplication("orders", Set.of(STARTER), "server.port: 8081");

        laptop.check(guide.block("gossip calls shop"));
        laptop.check(guide.block("--mermaid"));
    }
}
