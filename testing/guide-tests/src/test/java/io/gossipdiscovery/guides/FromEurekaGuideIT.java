package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.EUREKA_CLIENT;
import static io.gossipdiscovery.guides.Dependency.EUREKA_SERVER;
import static io.gossipdiscovery.guides.Dependency.MIGRATION;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("registry")
class FromEurekaGuideIT extends GuideWalkthrough {
    private static final Set<Dependency> OLD = Set.of(EUREKA_CLIENT);
    private static final Set<Dependency> BOTH = Set.of(EUREKA_CLIENT, STARTER, MIGRATION);
    private static final Set<Dependency> NEW = Set.of(STARTER);

    private static final String SERVER_SETTINGS = """
            server.port: 8761
            eureka.instance.hostname: localhost
            eureka.client: {register-with-eureka: false, fetch-registry: false}
            eureka.server.response-cache-update-interval-ms: 1000
            """;

    /** With such short caches, a list that is wrong for a second makes calls fail. */
    private static final String CLIENT_SETTINGS = """
            eureka.client.service-url.defaultZone: http://eureka.example.com:8761/eureka/
            eureka.client.registry-fetch-interval-seconds: 1
            eureka.instance.lease-renewal-interval-in-seconds: 3
            eureka.instance.prefer-ip-address: true
            spring.cloud.loadbalancer.cache.ttl: 500ms
            spring.cloud.loadbalancer.retry.enabled: false
            """;

    /** {@code FromEurekaTest} also takes the way back, and compares each step with Eureka alone. */
    @Test
    void noCallFailsOnTheWayFromEureka() {
        admin().run(guide.block("openssl rand"));
        Block progress = guide.block("only-eureka");
        Block drain = guide.block("OUT_OF_SERVICE");
        Server eureka = startEureka();
        Server oldOrders = start("10.0.0.11", "orders", OLD);
        Server oldShop = start("10.0.0.10", "shop", OLD);
        oldShop.awaitAnswersFrom("http://10.0.0.11");

        Server ordersWithBoth = start("10.0.0.8", "orders", BOTH);
        oldShop.awaitAnswersFrom("http://10.0.0.11", "http://10.0.0.8");
        admin().run(drain);
        oldShop.awaitAnswersFrom("http://10.0.0.8");
        oldOrders.stop();
        admin().check(progress);

        Server shopWithBoth = start("10.0.0.9", "shop", BOTH);
        shopWithBoth.awaitAnswersFrom("http://10.0.0.8");
        oldShop.assertNoCallFailed();
        oldShop.stop();
        awaitUpInGossip("10.0.0.8", "10.0.0.9");

        start("10.0.0.12", "orders", NEW);
        shopWithBoth.awaitAnswersFrom("http://10.0.0.8", "http://10.0.0.12");
        ordersWithBoth.stop();
        Server newShop = start("10.0.0.8", "shop", NEW);
        newShop.awaitAnswersFrom("http://10.0.0.12");
        shopWithBoth.assertNoCallFailed();
        shopWithBoth.stop();
        eventually(() -> assertThat(admin().run(progress.text())).isEmpty());
        awaitUpInGossip("10.0.0.8", "10.0.0.12");

        eureka.stop();
        newShop.awaitAnswersFrom("http://10.0.0.12");
        newShop.assertNoCallFailed();
    }

    private Server startEureka() {
        ApplicationJar.write(
                network.directory().resolve("eureka-server.jar"),
                "eureka",
                Set.of(EUREKA_SERVER, EUREKA_CLIENT),
                SERVER_SETTINGS);
        network.resolve("eureka.example.com", 8761, "10.0.0.2");
        return on("10.0.0.2").start("java -jar eureka-server.jar");
    }

    private Server start(String address, String name, Set<Dependency> dependencies) {
        List<String> settings = new ArrayList<>();
        if (dependencies.contains(EUREKA_CLIENT)) {
            settings.add(CLIENT_SETTINGS);
        }
        if (dependencies.contains(STARTER)) {
            settings.add(text("seeds:", "exposure"));
        }
        if (name.equals("shop")) {
            settings.add("calls: orders");
        }
        return on(address).startApplication(name, dependencies, settings.toArray(String[]::new));
    }

    private void awaitUpInGossip(String first, String second) {
        eventually(() -> assertThat(admin().run(guide.block("gossip services --")))
                .containsPattern(first + ":8080 +up")
                .containsPattern(second + ":8080 +up"));
    }

    private Machine admin() {
        return on("10.0.0.1");
    }
}
