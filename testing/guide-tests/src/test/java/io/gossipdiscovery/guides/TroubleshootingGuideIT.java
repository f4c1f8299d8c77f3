package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class TroubleshootingGuideIT extends GuideWalkthrough {

    @Test
    void aMisspelledNameAndALonelyNodeAreExplained() {
        Machine machine = on("10.0.0.8");
        machine.startApplication("orders", Set.of(STARTER), text("exposure"), "calls: ordres")
                .awaitOutput("No instances available for ordres");

        machine.check(guide.block("ordres"));
        machine.check(guide.block("health/gossip"));
    }

    @Test
    void aWrongKeyIsNamedOnBothSidesUntilTheFileIsCorrected() {
        Machine machine = on("10.0.0.9");
        // These keys are fixed, because two random ones can have the same id.
        machine.run("printf %032d 1 | base64 > cluster.key; printf %032d 2 | base64 > wrong.key");
        Server shop = on("10.0.0.8").startApplication("shop", Set.of(STARTER), text("seeds:"), "calls: orders");
        machine.startApplication(
                "orders",
                Set.of(STARTER),
                text("seeds:"),
                "{gossip.discovery.security.key-file: wrong.key, logging.file.name: orders.log}");

        machine.check(guide.block("Cannot exchange"));
        shop.awaitOutput("Cannot exchange packets with 10.0.0.9: it encrypts with another key");

        machine.run("cat cluster.key > wrong.key");
        shop.awaitAnswersFrom("http://10.0.0.9");
    }

    @Test
    void aNodeThatRequiresTheJoinDoesNotStartAlone() {
        Machine seed = on("10.0.0.8");
        seed.run(CREATE_KEY);

        seed.startApplication(
                        "orders", Set.of(STARTER), text("seeds:", "join.required"), "gossip.discovery.join.timeout: 1s")
                .awaitOutput("APPLICATION FAILED TO START")
                .awaitOutput("gossip.discovery.join.required");
    }
}
