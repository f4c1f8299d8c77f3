package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.CallStatistics;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;

/** Each client and gateway calls a service that has one healthy instance and one last resort. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integration")
class FailoverByCallsTest {
    private static final int CALLS = 20;

    /** After this many faults in a row, a priority loses its calls. */
    private static final int FAULTS = 7;

    private final Callers callers = new Callers(Applications.LOAD_BALANCER);

    /** They stay open, so that no later case gets a port that the callers remember. */
    private final List<Backend> backends = new ArrayList<>();

    private Backend healthy;
    private Backend spare;

    @BeforeEach
    void start() throws IOException {
        healthy = Backend.plain();
        spare = Backend.plain();
        backends.addAll(List.of(healthy, spare));
    }

    @AfterAll
    void close() throws IOException {
        callers.close();
        for (Backend backend : backends) {
            backend.close();
        }
    }

    Stream<String> clients() {
        return callers.byName.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void callsLeaveAnInstanceThatAnswers502(String client) {
        Caller caller = register(client);
        healthy.answerWith("502 Bad Gateway");

        long failed = IntStream.range(0, CALLS)
                .filter(i -> !caller.succeeds("http", "POST", ""))
                .count();

        // One more call may be a trial of the failing instance.
        assertThat(failed).isBetween(1L, FAULTS + 1L);
        assertThat(healthy.arrivals.size() + spare.arrivals.size())
                .as("no request is repeated")
                .isEqualTo(CALLS);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void declinedRequestsCauseNoFailover(String client) {
        Caller caller = register(client);
        healthy.answerWith("404 Not Found");

        IntStream.range(0, CALLS).forEach(i -> caller.succeeds("http", "GET", ""));

        assertThat(healthy.arrivals).hasSize(CALLS);
    }

    @Test
    void callsThatATimeLimiterCancelsCauseAFailover() {
        // Compared with the answers of other cases, these calls would be cancelled early. Another API version has no
        // such past.
        Caller caller = register("WebClient on Reactor", Map.of(CalledService.API_VERSION, "cancelled"));
        caller.forgetEarlierCalls();
        ConfigurableApplicationContext application = caller.application();
        WebClient client = application.getBean(WebClient.Builder.class).build();
        healthy.neverAnswer();

        for (int i = 1; i <= FAULTS; i++) {
            Disposable call = client.get()
                    .uri("http://" + SERVICE)
                    .retrieve()
                    .toBodilessEntity()
                    .subscribe();
            int arrived = i;
            until(() -> healthy.arrivals.size() == arrived);
            call.dispose();
        }

        assertThat(statistics(application, healthy).running()).isZero();
        assertThat(statistics(application, healthy).failures()).isEqualTo(FAULTS);
        Catalog catalog = application.getBean(GossipNode.class).catalog();
        Selection selection = application.getBean(ServiceBalancers.class).select(catalog, SERVICE, System.nanoTime());
        assertThat(selection.instances()).map(Instance::port).containsExactly(spare.port());
    }

    @Test
    void clientsThatHangUpOnTheGatewayCauseNoFailover() throws IOException {
        ConfigurableApplicationContext gateway = register("WebFlux gateway").application();
        healthy.neverAnswer();

        for (int i = 1; i <= CALLS; i++) {
            try (Socket client = new Socket("127.0.0.1", Integer.parseInt(Applications.port(gateway)))) {
                client.getOutputStream()
                        .write("GET /http HTTP/1.1\r\nHost: gateway\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                int arrived = i;
                until(() -> healthy.arrivals.size() + spare.arrivals.size() == arrived);
            }
            until(() ->
                    !spare.arrivals.isEmpty() || statistics(gateway, healthy).running() == 0);
        }

        assertThat(spare.arrivals).isEmpty();
        assertThat(statistics(gateway, healthy).running()).isZero();
    }

    /** Runs first, because calls return only gradually after the failover of another case. */
    @Order(1)
    @ParameterizedTest
    @MethodSource("servletGateways")
    void malformedUploadsToAGatewayCauseNoFailover(String name) throws IOException {
        Caller caller = register(name);
        assertThat(caller.succeeds("http", "POST", "well-formed")).isTrue();
        int port = Integer.parseInt(Applications.port(caller.application()));
        String request =
                "POST /http HTTP/1.1\r\nHost: gateway\r\nTransfer-Encoding: chunked\r\n\r\n" + "2\r\nhi\r\nzz\r\n";

        for (int i = 0; i < CALLS; i++) {
            try (Socket client = new Socket("127.0.0.1", port)) {
                client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                client.getInputStream().readAllBytes();
            }
        }

        assertThat(Stream.generate(() -> caller.succeeds("http", "POST", "well-formed"))
                        .limit(CALLS))
                .containsOnly(true);
        assertThat(spare.arrivals).isEmpty();
    }

    Stream<String> servletGateways() {
        return clients().filter(it -> it.contains("gateway") && !it.contains("WebFlux"));
    }

    private static CallStatistics statistics(ConfigurableApplicationContext caller, Backend backend) {
        return caller.getBean(ServiceBalancers.class)
                .balancer(SERVICE)
                .orElseThrow()
                .balancer()
                .snapshot(System.nanoTime())
                .statistics()
                .get(new Target("127.0.0.1", backend.port()));
    }

    private Caller register(String client) {
        return register(client, Map.of());
    }

    private Caller register(String client, Map<String, String> metadata) {
        Caller caller = callers.byName.get(client);
        GossipDiscovery node = caller.application().getBean(GossipNode.class).discovery();
        List<Instance> both = List.of(
                instance("a", healthy).withMetadata(metadata),
                instance("b", spare).withMetadata(metadata).withStatus(InstanceStatus.DRAINING));
        node.replace(both.stream().map(Instance::key).toList(), both);
        until(() -> node.catalog().all(SERVICE).stream()
                .map(it -> it.instance())
                .toList()
                .equals(both));
        return caller;
    }

    private static Instance instance(String id, Backend backend) {
        return Instance.of(SERVICE, id, "127.0.0.1", backend.port());
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }
}
