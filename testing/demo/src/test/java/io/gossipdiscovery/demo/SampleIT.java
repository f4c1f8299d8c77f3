package io.gossipdiscovery.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the sample from end to end, with real processes. */
class SampleIT {
    private static final String PORT = "--gossip.discovery.bind.port=";
    private static final String SEEDS = "--gossip.discovery.seeds=";

    /** A node of another test may get the port of a killed process, and must not join. */
    private static final String CLUSTER = "--gossip.discovery.cluster=test-" + UUID.randomUUID();

    // On a busy machine, a new JVM may need longer than the sample's own timeouts allow.
    static final String CONNECT_TIMEOUT = "--spring.http.clients.connect-timeout=1m";
    static final String READ_TIMEOUT = "--spring.http.clients.read-timeout=1m";
    private static final String GRACE = "--gossip.discovery.shutdown.grace=30s";

    @AutoClose
    private final SampleSystem system =
            new SampleSystem(List.of(), PORT + 0, SEEDS, CLUSTER, CONNECT_TIMEOUT, READ_TIMEOUT);

    private final SampleProcess shop = system.shop();
    private int calls;

    @Test
    void shopBalancesItsCallsAndSurvivesAKill() {
        system.startOrders(2, PORT + 0, SEEDS + address(shop), CLUSTER);
        assertBothClientsReach("orders-1", "orders-2");
        assertActuatorShowsHealthAndCalls();
        assertNoWarning(shop);
        system.orders().forEach(SampleIT::assertNoWarning);

        killTheSecondInstance();

        // The keys of the demonstration must not wait for a process that the user has killed.
        system.newest().kill();
        assertThat(system.orders()).isEmpty();
    }

    @Test
    @Tag("slow")
    @Tag("release")
    void shopKeepsAnsweringWhileInstancesOfOrdersComeAndGo() {
        String seeds = SEEDS + address(shop);
        system.startOrders(2, PORT + 0, seeds, CLUSTER);
        String address = address(system.newest());
        killTheSecondInstance();

        system.startOrders(1, PORT + address.split(":")[1], seeds, CLUSTER, GRACE);
        assertBothClientsReach("orders-1", "orders-3");
        awaitStatus(address, "ALIVE");

        system.endNewest(SampleProcess::stop);
        assertBothClientsReach("orders-1");
        awaitStatus(address, "LEFT");
    }

    private void killTheSecondInstance() {
        system.endNewest(SampleProcess::kill);
        assertBothClientsReach("orders-1");
    }

    /** Calls until each instance has answered. A failed call fails the test at once. */
    private void assertBothClientsReach(String... instances) {
        for (String path : List.of("/", "/rest-template")) {
            Set<String> answered = new HashSet<>();
            SampleSystem.await(path).untilAsserted(() -> {
                for (int i = 0; i < 4; i++) {
                    answered.add(shop.get(path).get("servedBy").asString());
                    calls++;
                }
                assertThat(answered).containsExactlyInAnyOrder(instances);
            });
        }
    }

    private void assertActuatorShowsHealthAndCalls() {
        assertThat(shop.get("/actuator/health").at("/components/gossip/status").asString())
                .isEqualTo("UP");
        assertThat(shop.get("/actuator/metrics/http.client.requests")
                        .at("/measurements/0/value")
                        .asInt())
                .isEqualTo(calls);
        assertThatThrownBy(() -> shop.get("/actuator/env")).hasMessageContaining(" 404");
    }

    private static void assertNoWarning(SampleProcess process) {
        // Netty warns on a machine without a network card.
        assertThat(process.log().lines())
                .filteredOn(line -> !line.contains("MacAddressUtil"))
                .noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
    }

    private void awaitStatus(String address, String status) {
        SampleSystem.await(address + " is " + status)
                .untilAsserted(() -> assertThat(statusesAt(address)).containsExactly(status));
    }

    private List<String> statusesAt(String address) {
        return shop.get("/actuator/gossip")
                .get("members")
                .valueStream()
                .filter(member -> member.get("address").asString().equals(address))
                .map(member -> member.get("status").asString())
                .toList();
    }

    /** Returns the gossip address, from a member id such as {@code 127.0.0.1:7946#mf3k2a}. */
    private static String address(SampleProcess process) {
        return process.get("/actuator/gossip").at("/self/id").asString().split("#")[0];
    }
}
