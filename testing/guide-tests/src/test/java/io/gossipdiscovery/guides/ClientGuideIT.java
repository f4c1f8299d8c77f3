package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Application.FAILED;
import static io.gossipdiscovery.guides.Application.RUNNER;
import static io.gossipdiscovery.guides.Dependency.CALLS;
import static io.gossipdiscovery.guides.Dependency.EUREKA_CLIENT;
import static io.gossipdiscovery.guides.Dependency.EUREKA_SERVER;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications in client mode, which nobody can connect to. */
@Tag("release")
@Tag("guides")
class ClientGuideIT extends GuideWalkthrough {
    private static final String KEY = "A".repeat(43) + "=";
    private static final String MEMBER = """
            gossip.discovery: {cluster: shop, bind.address: 0.0.0.0, seeds: '10.0.0.8, 10.0.0.9', security.key: '%s'}
            management.endpoint.health.show-details: always
            """.formatted(KEY);
    private static final String CALLER = """
            {calls: orders, calls-per-second: 20, spring.http.clients.read-timeout: 2s}
            """;
    private static final String EUREKA = """
            eureka.client: {service-url.defaultZone: 'http://10.0.0.2:8761/eureka/', registry-fetch-interval-seconds: 1}
            eureka.instance.prefer-ip-address: true
            spring.cloud.loadbalancer.cache.ttl: 500ms
            """;

    @BeforeEach
    void createKey() {
        on("10.0.0.8").run("umask 077; echo " + EncryptionKey.readOnlyText(KEY) + " > read-only.key");
    }

    @Test
    void behindNatOrAFirewallAllCallsWorkAsWithEureka() {
        ApplicationJar.write(
                network.directory().resolve("eureka.jar"),
                "eureka",
                Set.of(EUREKA_SERVER, EUREKA_CLIENT),
                "{server.port: 8761, eureka.instance.hostname: localhost,  eureka.client: {register-with-eureka: false, fetch-registry: false}, eureka.server.use-read-only-response-cache: false}");
        on("10.0.0.2").start("java -jar eureka.jar").awaitOutput("Started Eureka Server");
        on("10.0.0.10").startApplication("orders", Set.of(EUREKA_CLIENT), EUREKA);
        List<Server> members = List.of(member("gateway", "10.0.0.8"), member("orders", "10.0.0.9"));
        members.forEach(it -> it.awaitOutput(RUNNER));
        on("10.0.0.3").run("""
                ip address add 192.168.1.1/24 dev eth0
                echo 1 > /proc/sys/net/ipv4/ip_forward; echo 0 | tee /proc/sys/net/ipv4/conf/*/send_redirects
                nft 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; add rule ip nat out ip saddr 192.168.1.0/24 masquerade'
                """);
        // All machines share one switch, on which the others would otherwise find the private addresses.
        Stream.of(2, 8, 9, 10).forEach(it -> on("10.0.0." + it).run("ip route add 192.168.0.0/16 via 10.0.0.254"));
        on("10.0.0.23").allowOnly("tcp dport 8080");

        Server control = behindNat(20)
                .startApplication(
                        "laptop", Set.of(EUREKA_CLIENT), EUREKA, CALLER, "eureka.client.register-with-eureka: false");
        List<Server> clients = List.of(client(behindNat(21)), client(on("10.0.0.23")));

        control.awaitAnswersFrom("http://10.0.0.10");
        clients.forEach(it -> it.awaitCalls(400));
        control.assertNoCallFailed();
        assertThat(clients).allSatisfy(it -> assertThat(it.calls()).containsOnly("http://10.0.0.9"));
        assertThat(on("10.0.0.23").run("ss -Hlntu")).hasLineCount(1).contains(":8080");
        assertThat(members).allSatisfy(it -> assertThat(it.output()).doesNotContain("WARN", "192.168", "10.0.0.23"));
        on("10.0.0.8").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "\"peers\":1", "\"problems\":[]");
        behindNat(22)
                .startApplication("laptop", Set.of(STARTER), MEMBER, "gossip.discovery.registration.enabled: false")
                .awaitOutput("gossip.discovery.mode=client");
    }

    @Test
    void aStopCostsNoCallAndTheCallsLeaveAKilledOrFrozenInstance() {
        member("gateway", "10.0.0.8").awaitOutput(RUNNER);
        List<Server> orders = Stream.of(10, 11, 12)
                .map(it -> member("orders", "10.0.0." + it))
                .toList();
        orders.forEach(it -> it.awaitOutput(RUNNER));
        List<Server> callers = List.of(client(on("10.0.0.20")), member("shop", "10.0.0.21", CALLER));
        callers.forEach(it -> it.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.11", "http://10.0.0.12"));

        measure("a freeze of 10 s", callers, () -> {
            orders.get(0).pause(Duration.ofSeconds(10));
            callers.forEach(it -> it.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.11", "http://10.0.0.12"));
        });
        assertThat(measure("a stop", callers, orders.get(0)::stop)).containsOnly(0L);
        member("orders", "10.0.0.10").awaitOutput(RUNNER);
        measure("a kill", callers, () -> {
            orders.get(1).kill();
            callers.forEach(it -> it.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.12"));
        });
    }

    @Test
    void noFaultOfItsSeedsMakesACallOfAClientFail() {
        Server seed = member("gateway", "10.0.0.8").awaitOutput(RUNNER);
        member("orders", "10.0.0.10").awaitOutput(RUNNER);
        Server client = client(on("10.0.0.20"));
        client.awaitAnswersFrom("http://10.0.0.10");

        seed.pause(Duration.ofSeconds(12));
        client.awaitOutput("keeps its last list").awaitOutput("current now");
        seed.stop();
        seed = member("gateway", "10.0.0.8").awaitOutput(RUNNER);
        seed.kill();
        on("10.0.0.8").cutOff("10.0.0.10");
        member("gateway", "10.0.0.8").awaitOutput(RUNNER);
        on("10.0.0.20")
                .awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "has not joined the known members");
        client.awaitCalls(100);
        on("10.0.0.8").heal();
        on("10.0.0.20").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "\"problems\":[]");

        member("gateway", "10.0.0.9").awaitOutput(RUNNER);
        on("10.0.0.8").cutOff("{ 10.0.0.9, 10.0.0.10, 10.0.0.11 }");
        on("10.0.0.20").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "10.0.0.9:7946");
        member("orders", "10.0.0.11");
        client.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.11");
        client.assertNoCallFailed();
    }

    /** Each instance serves at most 20 calls a second, so one alone cannot take the calls of both callers. */
    @Test
    void aSeedThatIsCutOffTakesNoInstanceAwayAsWithAFixedList() {
        String busy = "work-millis: 50";
        Stream.of(8, 10, 11)
                .map(it -> member("orders", "10.0.0." + it, busy))
                .toList()
                .forEach(it -> it.awaitOutput(RUNNER));
        String[] all = {"http://10.0.0.8", "http://10.0.0.10", "http://10.0.0.11"};
        Server control = on("10.0.0.21")
                .startApplication(
                        "laptop",
                        Set.of(STARTER),
                        CALLER,
                        "gossip.discovery.enabled: false",
                        Stream.of(all)
                                .map(it -> "{uri: '" + it + ":8080'}")
                                .collect(Collectors.joining(
                                        ", ", "spring.cloud.discovery.client.simple.instances.orders: [", "]")));
        List<Server> callers = List.of(client(on("10.0.0.20")), control);
        callers.forEach(it -> it.awaitAnswersFrom(all));

        assertThat(measure("a cut of the seed", callers, () -> {
                    on("10.0.0.8").cutOff("{ 10.0.0.10, 10.0.0.11 }");
                    on("10.0.0.20").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "is cut off");
                    callers.get(0).awaitCalls(600);
                    callers.get(0).awaitAnswersFrom(all);
                    on("10.0.0.8").heal();
                    on("10.0.0.20").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "\"problems\":[]");
                }))
                .containsOnly(0L);
    }

    @Test
    void anExtensionThatNeedsANodeStopsTheStart() {
        on("10.0.0.20")
                .startApplication("laptop", Set.of(STARTER, CALLS), text("mode: client"))
                .awaitOutput("Remove the dependency gossip-discovery-calls, or set gossip.discovery.mode to member");
    }

    /** Returns how many calls of the client and of the other caller fail because of a fault, and prints that. */
    private static List<Long> measure(String name, List<Server> callers, Runnable fault) {
        List<Long> before = callers.stream().map(ClientGuideIT::failures).toList();
        fault.run();
        callers.forEach(it -> it.awaitCalls(60));
        List<Long> failed = Stream.of(0, 1)
                .map(i -> failures(callers.get(i)) - before.get(i))
                .toList();
        System.out.printf("Failed calls after %s: client %d, other caller %d%n", name, failed.get(0), failed.get(1));
        return failed;
    }

    private static long failures(Server caller) {
        return caller.calls().stream().filter(it -> it.startsWith(FAILED)).count();
    }

    private Machine behindNat(int number) {
        Machine machine = on("10.0.0." + number);
        machine.run(
                "ip address flush dev eth0; ip address add 192.168.1.%d/24 dev eth0; ip route replace default via 192.168.1.1"
                        .formatted(number));
        return machine;
    }

    private Server client(Machine machine) {
        return machine.startApplication(
                "laptop",
                Set.of(STARTER),
                text("mode: client"),
                CALLER,
                "management.endpoint.health.show-details: always");
    }

    private Server member(String name, String address, String... settings) {
        return on(address)
                .startApplication(
                        name,
                        Set.of(STARTER),
                        Stream.concat(Stream.of(MEMBER), Stream.of(settings)).toArray(String[]::new));
    }
}
