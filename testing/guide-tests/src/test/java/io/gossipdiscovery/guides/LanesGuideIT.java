package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.RESILIENCE4J;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class LanesGuideIT extends GuideWalkthrough {

    private static final String CALLS_ON_OTHER_THREADS = """
            @GetMapping("/limiter")
            @TimeLimiter(name = "orders")
            public CompletableFuture<String> limiter() {
                return CompletableFuture.supplyAsync(this::index);
            }

            @GetMapping("/bulkhead")
            @Bulkhead(name = "orders", type = Bulkhead.Type.THREADPOOL)
            public CompletableFuture<String> bulkhead() {
                return CompletableFuture.completedFuture(index());
            }
            """;

    private final GuidePage start = new GuidePage("start.md", StartGuideIT.class);

    LanesGuideIT() {
        super("lanes.md");
    }

    @Test
    void onOneMachineTheNameIsTheLaneHeader() throws IOException {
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
    void inASharedEnvironmentTheCommandLineSignsTheLaneHeader() throws IOException {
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

    @Test
    void aLostLaneHeaderFailsTheCheckUntilTheCallerRunsInTheLane() throws IOException {
        build();
        buildResilientShop();
        Machine laptop = on("10.0.0.8");
        laptop.start("java -jar orders.jar --server.port=8081");
        laptop.start("java -jar shop.jar");
        laptop.start(text("changed-orders.jar"));
        laptop.start(text("lane-services=orders"));
        String inLane = "curl -fsS -H 'Gossip-Lane: pr-42:orders' localhost:8080";
        String link = "curl -fsS localhost:8084";
        laptop.awaitOutput("curl -fsS localhost:8080", "two books");
        // A lane call before this point would fail, and could count for the first run.
        laptop.awaitOutput("gossip wait shop --lane pr-42; gossip wait orders --lane pr-42", "orders");
        assertThat(laptop.run(inLane)).contains("three books");

        // Each run begins right after a call that has reached the lane.
        for (String path : List.of("/limiter", "/bulkhead")) {
            String check = "gossip lane pr-42 orders --called-since " + Instant.now();
            assertThat(laptop.run(inLane + path)).contains("two books");
            var lost = laptop.attempt(check);
            assertThat(lost.exitCode()).as(lost.output()).isOne();
            assertThat(lost.output()).contains("Run the direct caller in the lane too");

            assertThat(laptop.run(link + path)).contains("three books");
            assertThat(laptop.run(check)).contains("orders@pr-42: 0 of");
        }
    }

    /** Replaces the shop by one that uses Resilience4j, and propagates as the guide says. */
    private void buildResilientShop() throws IOException {
        String imports = """
                import io.github.resilience4j.bulkhead.annotation.Bulkhead;
                import io.github.resilience4j.timelimiter.annotation.TimeLimiter;
                import java.util.concurrent.CompletableFuture;
                """;
        String shop = start.block("class ShopApplication").text();
        ExampleCode.file(imports + shop.replace("@GetMapping", CALLS_ON_OTHER_THREADS + "@GetMapping"))
                .build(
                        network,
                        "shop.jar",
                        Set.of(STARTER, RESILIENCE4J),
                        "spring.application.name: shop",
                        text("propagate-context"),
                        "resilience4j.timelimiter.configs.default.timeout-duration: 60s");
    }

    private void build() throws IOException {
        String orders = start.block("class OrdersApplication").text();
        String name = start.block("name: orders").text();
        ExampleCode.file(orders).build(network, "orders.jar", Set.of(STARTER), name);
        ExampleCode.file(orders.replace("two", "three")).build(network, "changed-orders.jar", Set.of(STARTER), name);
        ExampleCode.file(start.block("class ShopApplication").text())
                .build(
                        network,
                        "shop.jar",
                        Set.of(STARTER),
                        start.block("name: shop").text());
    }
}
