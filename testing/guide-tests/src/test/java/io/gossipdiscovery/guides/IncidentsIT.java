package io.gossipdiscovery.guides;

import static io.gossipdiscovery.guides.Application.RUNNER;
import static io.gossipdiscovery.guides.Dependency.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the diagnosis says about faults of the network and of settings, on their way in and out. */
@Tag("release")
@Tag("guides")
class IncidentsIT extends GuideWalkthrough {
    private static final String CLUSTER = """
            gossip.discovery: {cluster: shop, bind.address: 0.0.0.0, seeds: 10.0.0.8, security.key-file: cluster.key}
            management.endpoints.web.exposure.include: health,gossip
            """;
    private static final String SUMMARIES =
            "curl -fsS 'localhost:8080/actuator/gossip?diagnosis=true' | jq -c '[.diagnosis[].summary]'";

    private Server shop;

    @BeforeEach
    void start() {
        on("10.0.0.8").run("umask 077; printf %032d 1 | base64 > cluster.key; printf %032d 2 | base64 > wrong.key");
        start("gateway", "10.0.0.8").awaitOutput(RUNNER);
        Stream.of("10.0.0.9", "10.0.0.10").forEach(it -> start("stock", it));
        shop = start("shop", "10.0.0.11", "{calls: stock, calls-per-second: 5, spring.http.clients.read-timeout: 2s}");
        shop.awaitAnswersFrom("http://10.0.0.9", "http://10.0.0.10");
        awaitDiagnosis("[]");
    }

    @Test
    void aCutLinkIsNamedOnlyIfCallsNeedIt() {
        on("10.0.0.9").cutOff("10.0.0.10");
        on("10.0.0.10").cutOff("10.0.0.11");
        long startNanos = System.nanoTime();

        String sentence =
                "shop at 10.0.0.11 gets no answer from stock at 10.0.0.10:8080, although others reach its node.";
        awaitDiagnosis("[\"" + sentence + "\"]");
        System.out.printf("A cut link was named after %d ms%n", (System.nanoTime() - startNanos) / 1_000_000);
        shop.awaitOutput(sentence);

        on("10.0.0.10").heal();
        awaitDiagnosis("[]");
        shop.awaitOutput("Problem ended");
    }

    @Test
    void aWrongKeyAnotherClusterNameAndBlockedUdpAreEachNamedOnce() {
        Server stranger =
                start("billing", "10.0.0.13", "gossip.discovery: {cluster: other, security.key-file: wrong.key}");
        Server wrong = start("stock", "10.0.0.12", "gossip.discovery.security.key-file: wrong.key");
        awaitDiagnosis("[\"A program at 10.0.0.12 keeps sending packets with a wrong key or none.\","
                + "\"A program at 10.0.0.13 keeps sending packets with another cluster name.\"]");
        wrong.stop();
        stranger.stop();
        awaitDiagnosis("[]");

        on("10.0.0.10")
                .run(
                        "nft 'add table ip cut; add chain ip cut input { type filter hook input priority 0; }; add rule ip cut input meta l4proto udp drop'");
        awaitDiagnosis("[\"UDP is blocked between 10.0.0.10 and other hosts.\"]");
        on("10.0.0.10").heal();
        awaitDiagnosis("[]");
        assertThat(shop.output()).doesNotContain("stock at 10.0.0.10:8080, although");
    }

    @Test
    void anEndpointThatEverybodyCanReadCausesAWarning() {
        String warning = "can read all addresses";
        Server apart =
                start("billing", "10.0.0.12", "management.server.port: 9090").awaitOutput(RUNNER);

        assertThat(shop.output()).contains(warning);
        assertThat(apart.output()).doesNotContain(warning);
    }

    private void awaitDiagnosis(String summaries) {
        on("10.0.0.8").awaitOutput(SUMMARIES, summaries);
    }

    private Server start(String name, String address, String... settings) {
        return on(address)
                .startApplication(
                        name,
                        Set.of(STARTER),
                        Stream.concat(Stream.of(CLUSTER), Stream.of(settings)).toArray(String[]::new));
    }
}
