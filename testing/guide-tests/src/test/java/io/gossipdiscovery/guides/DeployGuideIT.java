package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("guides")
class DeployGuideIT extends GuideWalkthrough {

    DeployGuideIT() {
        super("deploy.md");
    }

    @Test
    void applicationsOnTwoMachinesFindEachOther() {
        List<Machine> machines = List.of(on("10.0.0.8"), on("10.0.0.9"));
        machines.forEach(it -> it.allowOnly("udp dport 7946", "tcp dport { 7946, 8080 }"));
        machines.get(0).run(CREATE_KEY);
        ApplicationJar.write(network.directory().resolve("orders.jar"), "orders", Set.of(STARTER), "calls: orders");

        List<Server> orders =
                machines.stream().map(it -> it.start(page.block("java -jar"))).toList();

        machines.forEach(it -> it.check(page.block("readiness")));
        orders.get(0).awaitAnswersFrom("http://10.0.0.8", "http://10.0.0.9");
    }
}
