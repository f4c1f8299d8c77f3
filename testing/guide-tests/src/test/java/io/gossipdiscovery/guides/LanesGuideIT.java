package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.STARTER;

import io.gossipdiscovery.network.GuidePage;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Set;

@Tag("release")
class LanesGuideIT extends GuideWalkthrough {

    private final GuidePage start = new GuidePage("start.md", StartGuideIT.class);

    LanesGuideIT() {
        super("lanes.md");
    }

    @Test
    void onOneMachineTheNameIsTheMark() throws IOException {
        build();
        Machine laptop = on("10.0.0.8");
        laptop.start("java -jar orders.jar --server.port=8081");
        laptop.start("java -jar shop.jar");
        laptop.start(text("changed-orders.jar"));

        laptop.start(text("lane-services=orders"));
        laptop.check(page.block("localhost:8084"));
        laptop.check(page.block("Gossip-Lane: pr-42"));
    }

    @Test
    void inASharedEnvironmentTheCommandLineSignsTheMark() throws IOException {
        build();
        Machine laptop = on("10.0.0.20");
        laptop.run(CREATE_KEY);
        String cluster =
                " --gossip.discovery.cluster=shop --gossip.discovery.bind.address=0.0.0.0 --gossip.discovery.seeds=10.0.0.8:7946 --gossip.discovery.security.key-file=cluster.key";
        on("10.0.0.8").start("java -jar shop.jar" + cluster);
        on("10.0.0.9").start("java -jar orders.jar" + cluster);
        laptop.start(text("changed-orders.jar").strip() + cluster);

        laptop.check(page.block("gossip wait"));
        laptop.awaitOutput("curl -sS -H 'Gossip-Lane: pr-42' 10.0.0.8:8080", "is not valid");
    }

    private void build() throws IOException {
        String orders = start.block("class OrdersApplication").text();
        String name = start.block("name: orders").text();
        ExampleCode.file(orders).build(network, "orders.jar", Set.of(STARTER), name);
        ExampleCode.file(orders.replace("two", "three"))
                .build(network, "changed-orders.jar", Set.of(STARTER), name);
        ExampleCode.file(start.block("class ShopApplication").text())
                .build(network, "shop.jar", Set.of(STARTER), start.block("name: shop").text());
    }
}
