package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class DeployGuideIT extends GuideWalkthrough {

    @Test
    void onePortIsEnoughForApplicationsWithAnAddressEach() {
        List<Machine> machines = List.of(on("10.0.0.8"), on("10.0.0.9"));
        machines.forEach(it -> it.allowOnly("udp dport 7946", "tcp dport { 7946, 8080 }"));
        machines.get(0).run(CREATE_KEY);

        List<Server> orders = machines.stream()
                .map(it -> it.startApplication("orders", Set.of(STARTER), text("seeds:"), "calls: orders"))
                .toList();

        orders.get(0).awaitAnswersFrom("http://10.0.0.8", "http://10.0.0.9");
    }
}
