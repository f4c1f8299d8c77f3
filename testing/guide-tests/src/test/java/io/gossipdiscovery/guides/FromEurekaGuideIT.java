package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Dependency.EUREKA_CLIENT;
import static io.gossipdiscovery.guides.Dependency.EUREKA_SERVER;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static io.gossipdiscovery.guides.Network.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage.Block;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

@Tag("release")
class FromEurekaGuideIT extends GuideWalkthrough {
    private static final String OLD_ORDERS = "http://10.0.0.11";
    private static final String NEW_ORDERS = "http://10.0.0.12";

    private static final String SERVER_SETTINGS =
            """
            server.port: 8761
            eureka.instance.hostname: localhost
            eureka.client: {register-with-eureka: false, fetch-registry: false}
            eureka.server.response-cache-update-interval-ms: 1000
            """;

    /** With such short caches, a list that is wrong for a second makes calls fail. */
    private static final String CLIENT_SETTINGS =
            """
            eureka.client.service-url.defaultZone: http://eureka.example.com:8761/eureka/
            eureka.client.registry-fetch-interval-seconds: 1
            eureka.instance.lease-renewal-interval-in-seconds: 3
            eureka.instance.prefer-ip-address: true
            spring.cloud.loadbalancer.cache.ttl: 500ms
            spring.cloud.loadbalancer.retry.enabled: false
            management.endpoints.web.exposure.include: serviceregistry
            """;

    FromEurekaGuideIT() {
        super("migrate.md");
    }

    @Test
    void noCallFailsOnTheWayFromEurekaAndBack() {
        admin().run(page.block("openssl rand"));
        ApplicationJar.write(
                network.directory().resolve("eureka-server.jar"),
                "eureka",
                Set.of(EUREKA_SERVER, EUREKA_CLIENT),
                SERVER_SETTINGS);
        pointClientsAt("10.0.0.2");
        Server eureka = on("10.0.0.2").start("java -jar eureka-server.jar");
        Server orders = startOldOrders();
        Server shop =
                on("10.0.0.10")
                        .startApplication(
                                "shop", Set.of(EUREKA_CLIENT), CLIENT_SETTINGS, "calls: orders");
        shop.awaitAnswersFrom(OLD_ORDERS);
        eventually(
                () ->
                        assertThat(
                                        admin().run(
                                                        "curl -fsS --compressed -H 'Accept: application/json' 10.0.0.2:8761/eureka/apps"))
                                .contains("UP_2_"));

        List<Server> bridges = replaceServer(eureka);
        moveOrdersAndBack(orders, shop);
        restoreServer(bridges);

        shop.awaitAnswersFrom(OLD_ORDERS);
        shop.assertNoCallFailed();
    }

    private List<Server> replaceServer(Server eureka) {
        List<Machine> machines = List.of(on("10.0.0.8"), on("10.0.0.9"));
        Block agent = page.block("gossip agent");
        List<Server> copying = machines.stream().map(it -> it.start(agent)).toList();
        admin().checkOutput(page.block("gossip members"));
        admin().check(page.block("for host in"));

        pointClientsAt("10.0.0.8");
        eureka.stop();
        admin().check(page.block("8761/health"));

        List<Server> bridges = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            copying.get(i).stop();
            bridges.add(machine.start(agent.text().replaceAll("--copy-from \\S+", "")));
            eventually(
                    () ->
                            assertThat(machine.run("curl -fsS localhost:8761/health"))
                                    .contains("\"listsServices\":true"));
        }
        return bridges;
    }

    private void moveOrdersAndBack(Server oldOrders, Server shop) {
        Server newOrders =
                on("10.0.0.12")
                        .startApplication(
                                "orders",
                                Set.of(STARTER),
                                page.block("seeds:").text(),
                                page.block("gossip,serviceregistry").text(),
                                "calls: shop");
        shop.awaitAnswersFrom(OLD_ORDERS, NEW_ORDERS);
        admin().check(page.block("gossip services orders"));
        admin().run("curl -fsS 10.0.0.12:8080/actuator/gossip");
        on("10.0.0.11").run(page.block("OUT_OF_SERVICE"));
        shop.awaitAnswersFrom(NEW_ORDERS);
        oldOrders.stop();

        startOldOrders();
        shop.awaitAnswersFrom(OLD_ORDERS, NEW_ORDERS);
        on("10.0.0.12").run(page.block("OUT_OF_SERVICE"));
        shop.awaitAnswersFrom(OLD_ORDERS);
        newOrders.assertNoCallFailed();
        newOrders.stop();
    }

    private void restoreServer(List<Server> bridges) {
        on("10.0.0.10").run(page.block("OUT_OF_SERVICE"));
        awaitShopIsOutOfServiceAt("10.0.0.8");

        on("10.0.0.2").start(page.block("eureka-server.jar"));
        admin().check(page.block("for host in"));
        awaitShopIsOutOfServiceAt("10.0.0.2");
        pointClientsAt("10.0.0.2");
        bridges.forEach(Server::stop);

        // Only the server knows this service, so a caller that finds it has the server's list.
        admin().run(
                        """
                curl -fsS -H 'Content-Type: application/json' 10.0.0.2:8761/eureka/apps/NEWS -d '{"instance": {
                  "app": "NEWS", "vipAddress": "news", "hostName": "10.0.0.11", "ipAddr": "10.0.0.11", "status": "UP",
                  "port": {"$": 8080, "@enabled": true},
                  "dataCenterInfo": {"@class": "com.netflix.appinfo.MyDataCenterInfo", "name": "MyOwn"}}}'
                """);
        eventually(
                () ->
                        assertThat(admin().run("curl -fsS 10.0.0.10:8080/call/news"))
                                .isEqualTo(OLD_ORDERS));
    }

    private void awaitShopIsOutOfServiceAt(String registry) {
        String status =
                "curl -fsS -H 'Accept: application/json' %s:8761/eureka/apps/SHOP | jq -r '.application.instance[].status'"
                        .formatted(registry);
        eventually(() -> assertThat(admin().run(status)).isEqualTo("OUT_OF_SERVICE"));
    }

    private Server startOldOrders() {
        return on("10.0.0.11").startApplication("orders", Set.of(EUREKA_CLIENT), CLIENT_SETTINGS);
    }

    private void pointClientsAt(String address) {
        network.resolve("eureka.example.com", 8761, address);
    }

    private Machine admin() {
        return on("10.0.0.1");
    }
}
