package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import io.gossipdiscovery.network.GuidePage;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class TroubleshootingGuideIT extends GuideWalkthrough {

    TroubleshootingGuideIT() {
        super("troubleshooting.md");
    }

    @Test
    void aMisspelledNameAndALonelyNodeAreExplained() {
        Machine machine = on("10.0.0.8");
        String endpoints = new GuidePage("operate.md", OperateGuideIT.class)
                .block("exposure")
                .text();

        machine.startApplication("orders", Set.of(STARTER), endpoints, "calls: ordres")
                .awaitOutput("No instances available for ordres");

        machine.check(page.block("ordres"));
        machine.check(page.block("health/gossip"));
    }
}
