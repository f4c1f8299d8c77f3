package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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

    @Test
    void aBlueGreenSwitchOutlastsRestartsOfBothColors() {
        ApplicationJar.write(network.directory().resolve("orders.jar"), "orders", Set.of(STARTER));
        Machine machine = on("10.0.0.8");
        machine.run(guide.block("UP > blue.new"));
        String green = text("status-file");
        String blue = green.replace("green", "blue").replace("1.5", "1.4").replace("8082", "8081");
        machine.startApplication("shop", Set.of(STARTER), "management.endpoints.web.exposure.include: gossip");
        List<Server> colors = Stream.of(blue, green).map(machine::start).toList();
        awaitStates(machine, "UP", "OUT_OF_SERVICE");

        machine.run(guide.block("UP > green.new"));
        awaitStates(machine, "OUT_OF_SERVICE", "UP");

        colors.get(0).kill();
        colors.get(1).stop();
        Stream.of(blue, green).map(machine::start).toList().forEach(it -> it.awaitOutput(Application.RUNNER));
        awaitStates(machine, "OUT_OF_SERVICE", "UP");
    }

    private static void awaitStates(Machine machine, String blue, String green) {
        machine.awaitOutput(
                "curl -fsS localhost:8080/actuator/gossip/services/orders | jq -r '.instances | sort_by(.port) | map(.state) | @text'",
                "[\"%s\",\"%s\"]".formatted(blue, green));
    }
}
