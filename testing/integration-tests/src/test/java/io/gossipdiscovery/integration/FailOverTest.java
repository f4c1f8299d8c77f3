package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Each client and both gateways reach another site before the catalog knows of a failure. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailOverTest {
    private final Callers callers = new Callers();
    private int round;

    @AfterAll
    void close() {
        callers.close();
    }

    Stream<String> clients() {
        return callers.byName.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void onlyASafeOrUnsentRequestGetsASecondAttemptInTheOtherSite(String client)
            throws IOException {
        Callers.Caller caller = callers.byName.get(client);
        GossipDiscovery node = caller.application().getBean(GossipNode.class).discovery();
        try (Backend near = Backend.plain();
                Backend far = Backend.plain()) {
            node.held()
                    .announce(
                            new SiteLink(
                                    "eu",
                                    "us",
                                    0,
                                    SiteLink.State.LINKED,
                                    Instant.EPOCH,
                                    Duration.ZERO,
                                    ""));
            node.held()
                    .hold(
                            Instance.of(Callers.SERVICE, "far", "127.0.0.1", far.port())
                                    .withRemote(new Instance.Remote("us", false, true, 0)),
                            Holding.ELSEWHERE);

            use(node, near.refusingPort());
            boolean knowsItIsUnsent = client.startsWith("WebFlux gateway");
            assertThat(caller.succeeds("http", "POST", "pay")).isEqualTo(knowsItIsUnsent);
            assertThat(far.arrivals).hasSize(knowsItIsUnsent ? 1 : 0);
            far.arrivals.clear();

            use(node, near.refusingPort());
            assertThat(caller.succeeds("http", "GET", "")).isTrue();
            assertThat(caller.succeeds("http", "POST", "pay")).isTrue();
            assertThat(far.arrivals).hasSize(2);

            use(node, near.port());
            assertThat(caller.succeeds("http", "GET", "")).isTrue();
            assertThat(near.arrivals).hasSize(1);
        }
    }

    /** Holds the local instance. Each is a new process, so an earlier ejection does not count. */
    private void use(GossipDiscovery node, int port) {
        Instance near =
                Instance.of(Callers.SERVICE, "near", "127.0.0.1", port).withVersion("" + round++);
        node.held().hold(near, Holding.ELSEWHERE);
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> node.route(Callers.SERVICE).instances().equals(List.of(near)));
    }
}
