package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.CONSUL;
import static io.gossipdiscovery.guides.Dependency.MIGRATION;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks.Block;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("registry")
@Tag("release")
class FromConsulGuideIT extends GuideWalkthrough {

    FromConsulGuideIT() {
        super("consul");
    }

    /** {@code FromConsulIT} takes the same steps, and the way back, under load. */
    @Test
    void theChecksShowTheProgressFromConsul() {
        Machine machine = on("10.0.0.8");
        Block progress = guide.block("only-consul");
        String[] settings = {
            guide.block("seeds:").text(),
            guide.block("exposure").text(),
            guide.block("health-group").text()
        };
        machine.run(guide.block("openssl rand"));
        machine.start("consul agent -dev -log-level warn");
        eventually(() -> machine.run("consul services register -name stock"));
        eventually(() -> assertThat(machine.run(progress.text())).isEqualTo("1 stock only-consul"));
        machine.run("consul services deregister -id stock");

        Server both = machine.startApplication("orders", Set.of(CONSUL, STARTER, MIGRATION), settings);
        Server gossipOnly = on("10.0.0.9").startApplication("orders", Set.of(STARTER), settings);
        machine.check(progress);
        gossipOnly.awaitOutput("Started Application");
        eventually(() -> assertThat(on("10.0.0.1").run(guide.block("gossip services --")))
                .containsPattern("10.0.0.8:8080 +up")
                .containsPattern("10.0.0.9:8080 +up"));

        both.stop();
        eventually(() -> assertThat(machine.run(progress.text())).isEmpty());
    }
}
