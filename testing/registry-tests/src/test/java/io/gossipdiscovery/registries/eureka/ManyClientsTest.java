package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.network.Ports.freePort;
import static io.gossipdiscovery.registries.eureka.Company.await;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.registries.eureka.Company.Agent;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

@Tag("release")
class ManyClientsTest {
    private static final int CLIENTS = 2000;

    @Test
    void noInstanceIsEverMissingIfOneOfTwoBridgesIsKilled() {
        try (Company company = new Company()) {
            Agent survivor = company.firstBridge(0);
            int port = freePort();
            ChildProcess victim = company.bridgeProcess(port);
            await().until(() -> !Http.get(port, "/eureka/apps").isEmpty());
            int served = company.answering("hello");
            for (int i = 0; i < CLIENTS; i++) {
                String request = "POST /eureka/apps/SERVICE-" + i % 100;
                int bridge = i % 10 == 0 ? survivor.port() : port;
                assertThat(
                                Http.send(
                                                bridge,
                                                request,
                                                Http.JSON,
                                                Company.registration(i, served))
                                        .status())
                        .isEqualTo(204);
            }
            Set<Long> counts = ConcurrentHashMap.newKeySet();
            for (GossipDiscovery node : List.of(company.observer, survivor.node())) {
                await().until(() -> count(node.catalog()) == CLIENTS);
                node.watch(catalog -> counts.add(count(catalog)));
            }
            await().until(() -> isComplete(survivor));

            victim.kill();
            await().untilAsserted(
                            () -> {
                                counts.add(isComplete(survivor) ? CLIENTS : -1L);
                                assertThat(company.observer.catalog().services())
                                        .flatMap(company.observer.catalog()::all)
                                        .allMatch(it -> it.node().equals(survivor.node().self()));
                            });
            assertThat(isComplete(company.bridge(port).awaitReady())).as("its successor").isTrue();
            assertThat(counts).containsExactly((long) CLIENTS);
        }
    }

    private static boolean isComplete(Agent agent) {
        return Http.get(agent.port(), "/eureka/apps").contains("\"UP_" + CLIENTS + "_\"");
    }

    private static long count(Catalog catalog) {
        return catalog.services().stream().mapToLong(it -> catalog.all(it).size()).sum();
    }
}
