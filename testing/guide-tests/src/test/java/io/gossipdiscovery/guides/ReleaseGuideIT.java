package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class ReleaseGuideIT extends GuideWalkthrough {

    @Test
    void aDeploymentWaitsForTheNewVersion() {
        ApplicationJar.write(network.directory().resolve("orders.jar"), "orders", Set.of(STARTER));
        Machine machine = on("10.0.0.8");
        machine.start("java -jar orders.jar --spring.application.version=1.4").awaitOutput("Started Application");
        assertThat(machine.attempt(text("gossip wait").strip() + " --timeout 1").exitCode())
                .isOne();

        machine.start(guide.block("SPRING_APPLICATION_VERSION"));

        machine.check(guide.block("gossip wait"));
    }
}
