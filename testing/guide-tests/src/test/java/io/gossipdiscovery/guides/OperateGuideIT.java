package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Set;

@Tag("release")
class OperateGuideIT extends GuideWalkthrough {

    OperateGuideIT() {
        super("operate.md");
    }

    @Test
    void anOperatorInspectsAnInstanceAndTakesItOutOfService() {
        Machine machine = on("10.0.0.8");
        machine.startApplication("orders", Set.of(STARTER), text("exposure"));
        machine.start("gossip agent --dns 8600");

        machine.check(page.block("gossip/services/orders"));
        machine.check(page.block("health/gossip"));
        machine.check(page.block("calls=true"));

        machine.run(page.block("OUT_OF_SERVICE"));
        machine.awaitOutput(text("gossip/services/orders"), "NOT_CALLABLE");
        machine.run(page.block("CANCEL_OVERRIDE"));
        machine.check(page.block("gossip/services/orders"));
    }
}
