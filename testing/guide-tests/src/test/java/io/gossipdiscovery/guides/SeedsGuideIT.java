package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Application.RUNNER;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Seeds that change, disappear or reject a node, and what a starting application does about it. */
@Tag("release")
@Tag("guides")
class SeedsGuideIT extends GuideWalkthrough {

    private static final String CLUSTER = """
            gossip.discovery: {cluster: shop, bind.address: 0.0.0.0, security.key-file: cluster.key}
            management.endpoint.health.show-details: always
            management.endpoints.web.exposure.include: health,gossip,metrics
            """;

    private static final String WRONG_KEY = "gossip.discovery.security.key-file: wrong.key";
    private static final String REJECTED = "not ready, because a seed rejects it";
    private static final String LOST = "New instances cannot join the cluster 'shop'";
    private static final String BALANCER = "10.0.0.2";

    /** The number of calls in a little more than the 30 seconds after which a wait with a limit has ended. */
    private static final int CALLS_BEYOND_THE_TIMEOUT = 900;

    SeedsGuideIT() {
        super("haproxy");
    }

    /** These keys are fixed, because two random ones can have the same id. */
    @BeforeEach
    void createKeys() {
        on(BALANCER).run("umask 077; printf %032d 1 | base64 > cluster.key; printf %032d 2 | base64 > wrong.key");
    }

    @Test
    void aLoadBalancerServesAColdStartAndOutlivesAllMachines() {
        Server balancer = balanceTo("10.0.0.8", "10.0.0.9");
        List<Server> old = List.of(
                behindBalancer("gateway", "10.0.0.8"),
                behindBalancer("gateway", "10.0.0.9"),
                behindBalancer("orders", "10.0.0.10"));
        Server oldShop = behindBalancer("shop", "10.0.0.11", "calls: orders");
        oldShop.awaitAnswersFrom("http://10.0.0.10");
        awaitPeers("10.0.0.11", 3);

        List<Server> replacements = new ArrayList<>();
        replacements.add(behindBalancer("gateway", "10.0.0.18").awaitOutput(RUNNER));
        balancer.stop();
        balanceTo("10.0.0.18", "10.0.0.19");
        old.get(0).stop();
        replacements.add(behindBalancer("gateway", "10.0.0.19").awaitOutput(RUNNER));
        old.get(1).stop();
        replacements.add(behindBalancer("orders", "10.0.0.20").awaitOutput(RUNNER));
        oldShop.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.20");
        old.get(2).stop();
        Server shop = behindBalancer("shop", "10.0.0.21", "calls: orders");
        shop.awaitAnswersFrom("http://10.0.0.20");
        oldShop.assertNoCallFailed();
        oldShop.stop();

        awaitPeers("10.0.0.21", 3);
        assertThat(shop.calls()).containsOnly("http://10.0.0.20");
        assertThat(replacements)
                .allSatisfy(it -> assertThat(it.output())
                        .contains("joined cluster")
                        .doesNotContainPattern("WARN(?!.*can read all addresses)"));
    }

    @Test
    void lostSeedsAreReportedUntilOneReturnsAndALoadBalancerCountsOnlyWithAMember() {
        Server balancer = balanceTo("10.0.0.9", "10.0.0.9");
        on("10.0.0.3").start(haproxy("empty.cfg", "10.0.0.8", "10.0.0.8"));
        Server seed = start("gateway", "10.0.0.8", seeds("10.0.0.8"));
        Server ofMachine = start("orders", "10.0.0.9", seeds("10.0.0.8")).awaitOutput("joined cluster");
        Server ofEmptyBalancer =
                start("stock", "10.0.0.10", seeds("10.0.0.3:7946")).awaitOutput("joined cluster");
        Server shop = behindBalancer("shop", "10.0.0.11", "calls: orders");
        shop.awaitAnswersFrom("http://10.0.0.9");

        seed.kill();
        while (!ofMachine.output().contains(LOST) || !ofEmptyBalancer.output().contains(LOST)) {
            shop.awaitCalls(250);
            assertThat(shop.calls().size()).as("calls until both report it").isLessThan(12_000);
        }

        assertThat(shop.output()).doesNotContain(LOST);
        on("10.0.0.9").awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", LOST);
        on("10.0.0.9").awaitOutput("curl -fsS 'localhost:8080/actuator/gossip?diagnosis=true' | jq .diagnosis", LOST);
        on("10.0.0.9")
                .awaitOutput(
                        "curl -fsS 'localhost:8080/actuator/metrics/gossip.problems?tag=kind:seeds_lost'",
                        "\"value\":1.0");

        start("gateway", "10.0.0.8", seeds("10.0.0.8"));
        ofMachine.awaitOutput("Problem ended: " + LOST);
        ofEmptyBalancer.awaitOutput("Problem ended: " + LOST);
        balancer.stop();
        shop.assertNoCallFailed();
    }

    @Test
    void aRolloutWithAWrongKeyStallsAndLosesNoCall() {
        balanceTo("10.0.0.8", "10.0.0.8");
        Server shop = start("shop", "10.0.0.8", seeds("10.0.0.8"), "calls: orders");
        Server old = start("orders", "10.0.0.9", seeds("10.0.0.8"));
        shop.awaitAnswersFrom("http://10.0.0.9");
        List<Server> rejected = List.of(
                start("orders", "10.0.0.10", seeds("10.0.0.8"), WRONG_KEY),
                behindBalancer("orders", "10.0.0.11", WRONG_KEY));
        Server stopped =
                start("orders", "10.0.0.12", seeds("10.0.0.8"), WRONG_KEY).awaitOutput(REJECTED);

        stopped.stop();
        rejected.forEach(it -> it.awaitOutput(REJECTED).awaitOutput("it encrypts with another key"));
        shop.awaitCalls(CALLS_BEYOND_THE_TIMEOUT);

        assertThat(stopped.output())
                .contains("the application is shutting down")
                .doesNotContain(RUNNER, "ERROR");
        assertThat(readiness("10.0.0.10")).isEqualTo(readiness("10.0.0.11")).contains("OUT_OF_SERVICE");
        on(BALANCER).run("cat cluster.key > wrong.key");
        rejected.forEach(it -> it.awaitOutput(RUNNER));
        shop.awaitAnswersFrom("http://10.0.0.9", "http://10.0.0.10", "http://10.0.0.11");
        old.stop();
        shop.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.11");
        shop.assertNoCallFailed();
    }

    @Test
    void seedsWithDifferentKeysWaitButHoldBackNoNewcomerThatCanJoinOne() {
        String both = seeds("10.0.0.8, 10.0.0.9");
        // Otherwise, the first one to start would find the port of the other one closed.
        on("10.0.0.8").cutOff("10.0.0.9");
        Server right = start("gateway", "10.0.0.8", both).awaitOutput("started in cluster");
        Server wrong = start("gateway", "10.0.0.9", both, WRONG_KEY).awaitOutput("started in cluster");
        on("10.0.0.8").heal();
        Stream.of(right, wrong).forEach(it -> it.awaitOutput(REJECTED).awaitOutput("join.timeout to 0s"));

        // In the middle of a rotation, a newcomer also accepts a key that its seed does not have yet.
        on(BALANCER).run("umask 077; printf %032d 3 | base64 | cat cluster.key - > rotating.key");
        Server newcomer = start("orders", "10.0.0.10", both, "gossip.discovery.security.key-file: rotating.key");

        assertThat(newcomer.awaitOutput(RUNNER).output())
                .contains("joined cluster")
                .doesNotContain("not ready");
        right.awaitOutput(RUNNER);
        assertThat(wrong.output()).doesNotContain(RUNNER);
    }

    /** The control has the setting that lets an application continue without a seed. */
    @Test
    void aReleaseWithAnotherClusterNameOrWithoutItsSeedsStallsAndLosesNoCall() {
        Server shop = start("shop", "10.0.0.8", seeds("10.0.0.8"), "calls: orders");
        Server old = start("orders", "10.0.0.9", seeds("10.0.0.8"));
        shop.awaitAnswersFrom("http://10.0.0.9");
        String typo = "gossip.discovery.cluster: shopp";

        List<Server> stalled = List.of(
                start("orders", "10.0.0.10", seeds("10.0.0.8"), typo), start("orders", "10.0.0.11", seeds("10.0.0.7")));
        stalled.get(0).awaitOutput(REJECTED);
        stalled.get(1).awaitOutput("not ready, because no seed has let it join");
        shop.awaitCalls(CALLS_BEYOND_THE_TIMEOUT);

        assertThat(stalled.get(0).output()).contains("it has another cluster name");
        assertThat(readiness("10.0.0.10")).isEqualTo(readiness("10.0.0.11")).contains("OUT_OF_SERVICE");
        shop.assertNoCallFailed();

        start("orders", "10.0.0.12", seeds("10.0.0.8"), typo, text("start-alone"))
                .awaitOutput("callers cannot find it")
                .awaitOutput(RUNNER);
        old.stop();
        Network.eventually(() -> assertThat(shop.calls()).last().asString().startsWith(Application.FAILED));
    }

    @Test
    void aSeedThatRestartsWithAnotherClusterNameStalls() {
        String both = seeds("10.0.0.8, 10.0.0.9");
        Server shop = start("shop", "10.0.0.8", both, "calls: orders");
        start("orders", "10.0.0.10", both);
        Server old =
                start("gateway", "10.0.0.9", both).awaitOutput("joined cluster").awaitOutput(RUNNER);
        shop.awaitAnswersFrom("http://10.0.0.10");
        old.stop();

        Server typo = start("gateway", "10.0.0.9", both, "gossip.discovery.cluster: shopp")
                .awaitOutput(REJECTED);
        shop.awaitCalls(CALLS_BEYOND_THE_TIMEOUT);

        assertThat(typo.output()).doesNotContain(RUNNER);
    }

    @Test
    void twoClustersStartOnOneMachineWithSeedsWithoutAPort() {
        Stream.of("shop", "finance")
                .map(it -> start(
                        it, "10.0.0.8", seeds("10.0.0.8"), "{gossip.discovery.cluster: " + it + ", server.port: 0}"))
                .toList()
                .forEach(it -> assertThat(it.awaitOutput(RUNNER).output()).doesNotContain(REJECTED));
    }

    @Test
    void neitherSilenceNorAnotherClusterNorAStrangerHoldsASeedBack() {
        start("billing", "10.0.0.8", seeds("10.0.0.8"), WRONG_KEY, "gossip.discovery.cluster: finance")
                .awaitOutput(RUNNER);
        Server stranger = start(
                        "orders", "10.0.0.10", seeds("10.0.0.9"), WRONG_KEY, "gossip.discovery.join.timeout: 0s")
                .awaitOutput(RUNNER);

        Server orders = start("orders", "10.0.0.9", seeds("10.0.0.8, 10.0.0.7, 10.0.0.9"));

        orders.awaitOutput(RUNNER).awaitOutput("Cannot exchange packets with 10.0.0.10");
        assertThat(orders.output()).contains("it has another cluster name").doesNotContain(REJECTED);
        stranger.stop();
    }

    @Test
    void aSeedAndANewInstanceWithTheSameWrongKeyStallBesideARunningCluster() {
        String both = seeds("10.0.0.8, 10.0.0.9");
        Server shop = start("shop", "10.0.0.8", both, "calls: orders");
        start("orders", "10.0.0.10", both);
        shop.awaitAnswersFrom("http://10.0.0.10");

        List<Server> wrong =
                List.of(start("gateway", "10.0.0.9", both, WRONG_KEY), start("orders", "10.0.0.11", both, WRONG_KEY));
        wrong.forEach(it -> it.awaitOutput("joined cluster").awaitOutput(REJECTED));
        shop.awaitCalls(CALLS_BEYOND_THE_TIMEOUT);
        assertThat(wrong).noneMatch(it -> it.output().contains(RUNNER));

        on(BALANCER).run("cat cluster.key > wrong.key");
        shop.awaitAnswersFrom("http://10.0.0.10", "http://10.0.0.11");
        shop.assertNoCallFailed();
    }

    @Test
    void anApplicationThatItsPeersCannotReachWaitsBeyondItsTimeout() {
        balanceTo("10.0.0.8", "10.0.0.8");
        Server shop =
                start("shop", "10.0.0.8", seeds("10.0.0.8"), "calls: shop").awaitOutput(RUNNER);
        String timeout = "gossip.discovery.join.timeout: 5s";
        Stream.of("10.0.0.10", "10.0.0.11").forEach(it -> on(it).allowOnly("tcp dport 8080"));
        List<Server> waiting = List.of(
                start(
                        "orders",
                        "10.0.0.9",
                        seeds("10.0.0.8"),
                        timeout,
                        "gossip.discovery.advertise.address: 10.0.0.99"),
                behindBalancer("orders", "10.0.0.10", timeout));
        Server waived = behindBalancer("orders", "10.0.0.11", "gossip.discovery.join.timeout: 0s");

        waived.awaitOutput(RUNNER);
        waiting.forEach(it -> it.awaitOutput("not ready, because the other nodes cannot reach it"));
        shop.awaitCalls(CALLS_BEYOND_THE_TIMEOUT);
        assertThat(waiting).noneMatch(it -> it.output().contains(RUNNER));

        on("10.0.0.9").run("ip address add 10.0.0.99/8 dev eth0");
        on("10.0.0.10").run("nft delete table ip firewall");
        waiting.forEach(it -> it.awaitOutput(RUNNER));
    }

    /** Starts the services of the shipped Compose file with its variables and published ports. */
    @Test
    void anApplicationInTheIdeAndContainersCallEachOther() throws IOException {
        Machine laptop = on("10.0.0.8");
        String key = laptop.run("cat cluster.key");
        String file = Files.readString(Path.of("../../docs/deploy/compose-ide.yaml"));
        Map<String, Map<String, Map<String, Object>>> compose =
                new Yaml().load(file.replace("${LAPTOP}", "10.0.0.8").replace("${GOSSIP_KEY}", key));
        ApplicationJar.write(network.directory().resolve("image.jar"), "image", Set.of(STARTER), "calls: stock");
        Map<String, String> published = new HashMap<>();
        Map<String, String> commands = new HashMap<>();
        compose.get("services").forEach((name, service) -> {
            String address = "10.1.0." + (commands.size() + 2);
            for (Object port : (List<?>) service.get("ports")) {
                String[] parts = (port + "/tcp").split("[:/]");
                published.put(parts[2] + " dport " + parts[0], address + ":" + parts[1]);
            }
            commands.put(
                    address,
                    ((Map<?, ?>) service.get("environment"))
                            .entrySet().stream()
                                    .map(Object::toString)
                                    .collect(Collectors.joining(" ", "env ", " java -jar image.jar")));
        });
        laptop.publish(published);
        List<Server> containers = commands.keySet().stream()
                .map(it -> on(it).start(commands.get(it)))
                .toList();
        containers.forEach(it -> it.awaitOutput(RUNNER));

        Server ide = laptop.startApplication(
                "stock",
                Set.of(STARTER),
                text("${LAPTOP}"),
                "{LAPTOP: 10.0.0.8, GOSSIP_KEY: '%s', calls: orders}".formatted(key));

        Network.eventually(() -> assertThat(ide.calls()).last().asString().startsWith("http://10.1.0."));
        containers.forEach(it -> it.awaitAnswersFrom("http://10.0.0.8"));
        laptop.awaitOutput("curl -fsS localhost:8080/call/storefront", "http://10.1.0.");
    }

    @Test
    void aSeedThatAdvertisesTheAddressOfItsContainerIsNamedAsTheCause() {
        Machine laptop = on("10.0.0.8");
        laptop.publish(Map.of("tcp dport 7951", "10.1.0.2:7946", "udp dport 7951", "10.1.0.2:7946"));
        start("orders", "10.1.0.2", seeds("10.1.0.2")).awaitOutput(RUNNER);

        Server ide = start("stock", "10.0.0.8", seeds("10.0.0.8:7951"));

        ide.awaitOutput("it advertises 10.1.0.2:7946, which this node cannot reach")
                .awaitOutput("not ready, because no seed has let it join");
        assertThat(ide.output()).doesNotContain("reach this node", "cannot reach it at");
    }

    private Server start(String name, String address, String... settings) {
        return on(address)
                .startApplication(
                        name,
                        Set.of(STARTER),
                        Stream.concat(Stream.of(CLUSTER), Stream.of(settings)).toArray(String[]::new));
    }

    private Server behindBalancer(String name, String address, String... settings) {
        return start(
                name,
                address,
                Stream.concat(Stream.of(text("seeds: " + BALANCER)), Stream.of(settings))
                        .toArray(String[]::new));
    }

    private static String seeds(String addresses) {
        return "gossip.discovery.seeds: " + addresses;
    }

    private Server balanceTo(String first, String second) {
        return on(BALANCER).start(haproxy("haproxy.cfg", first, second));
    }

    private String haproxy(String file, String first, String second) {
        network.write(
                file,
                text("listen gossip")
                        .replace("1 10.0.0.8:", "1 " + first + ":")
                        .replace("2 10.0.0.9:", "2 " + second + ":"));
        return "haproxy -db -f " + file;
    }

    private String readiness(String address) {
        return on(address).run("curl -sS localhost:8080/actuator/health/readiness | jq .status");
    }

    private void awaitPeers(String address, int peers) {
        on(address).awaitOutput("curl -fsS localhost:8080/actuator/health/gossip", "\"peers\":" + peers);
    }
}
