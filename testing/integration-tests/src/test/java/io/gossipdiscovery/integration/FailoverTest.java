package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each client and both gateways reach another site before the catalog knows of a failure. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class FailoverTest {
    private final Callers callers = new Callers(Applications.LOAD_BALANCER);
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
    void afterOneFailedCallTheOtherSiteTakesOver(String client) throws IOException {
        Callers.Caller caller = callers.byName.get(client);
        GossipDiscovery node = caller.application().getBean(GossipNode.class).discovery();
        try (Backend near = Backend.plain();
                Backend far = Backend.plain()) {
            node.externalInstances()
                    .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
            node.externalInstances()
                    .register(
                            Instance.of(Callers.SERVICE, "far", "127.0.0.1", far.port())
                                    .withRemote(new Instance.Remote("us", false, true, 0)),
                            ExternalState.ELSEWHERE);

            use(node, near.refusingPort());
            List<Boolean> posts = callUntilEjected(caller, near.refusingPort());
            assertThat(posts).filteredOn(succeeded -> !succeeded).hasSize(1);
            assertThat(far.arrivals).hasSize(posts.size() - 1);
            assertThat(caller.succeeds("http", "POST", "pay")).isTrue();
            assertThat(far.arrivals).hasSize(posts.size());

            use(node, near.port());
            until(() -> caller.succeeds("http", "GET", "") && !near.arrivals.isEmpty());
        }
    }

    /**
     * After a failover, calls return gradually, so it takes several to reach the local instance.
     */
    private static List<Boolean> callUntilEjected(Callers.Caller caller, int port) {
        ServiceBalancers routing = caller.application().getBean(ServiceBalancers.class);
        List<Boolean> results = new ArrayList<>();
        until(() -> {
            results.add(caller.succeeds("http", "POST", "pay"));
            return routing.balancer(Callers.SERVICE)
                    .orElseThrow()
                    .balancer()
                    .snapshot(System.nanoTime())
                    .ejections()
                    .containsKey(new Target("127.0.0.1", port));
        });
        return results;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Http.LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }

    /** Holds the local instance. Each is a new process, so an earlier ejection does not count. */
    private void use(GossipDiscovery node, int port) {
        Instance near = Instance.of(Callers.SERVICE, "near", "127.0.0.1", port).withVersion("" + round++);
        node.externalInstances().register(near, ExternalState.ELSEWHERE);
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> node.select(Callers.SERVICE).instances().equals(List.of(near)));
    }
}
