package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.calls.balancer.CallStatistics;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;

/** Which calls of each client and gateway count as failures of the instance. */
@TestInstance(Lifecycle.PER_CLASS)
class CallOutcomesTest {
    private static final int CALLS = 20;

    private final Callers callers = new Callers(Applications.LOAD_BALANCER);

    /** They stay open, so that no later case gets a port that the callers remember. */
    private final List<Backend> backends = new ArrayList<>();

    private Backend backend;

    @BeforeEach
    void start() throws IOException {
        backend = Backend.plain();
        backends.add(backend);
    }

    @AfterAll
    void close() throws IOException {
        callers.close();
        for (Backend it : backends) {
            it.close();
        }
    }

    Stream<String> clients() {
        return callers.byName.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void declinedRequestsAreNoFailures(String client) {
        Caller caller = register(client);
        backend.answerWith("404 Not Found");

        IntStream.range(0, CALLS).forEach(i -> caller.succeeds("http", "GET", ""));

        assertThat(backend.arrivals).hasSize(CALLS);
        assertThat(statistics(caller.application()).failures()).isZero();
    }

    @Test
    void callsThatATimeLimiterCancelsAreFailures() {
        Caller caller = register("WebClient on Reactor");
        caller.forgetEarlierCalls(); // compared with their answers, these calls are cancelled early
        ConfigurableApplicationContext application = caller.application();
        WebClient client = application.getBean(WebClient.Builder.class).build();
        backend.neverAnswer();

        for (int i = 1; i <= CALLS; i++) {
            Disposable call = client.get()
                    .uri("http://" + SERVICE)
                    .retrieve()
                    .toBodilessEntity()
                    .subscribe();
            int arrived = i;
            until(() -> backend.arrivals.size() == arrived);
            call.dispose();
        }

        assertThat(statistics(application).running()).isZero();
        assertThat(statistics(application).failures()).isEqualTo(CALLS);
    }

    @Test
    void clientsThatHangUpOnTheGatewayCauseNoFailures() throws IOException {
        ConfigurableApplicationContext gateway = register("WebFlux gateway").application();
        backend.neverAnswer();

        for (int i = 1; i <= CALLS; i++) {
            try (Socket client = new Socket("127.0.0.1", Integer.parseInt(Applications.port(gateway)))) {
                client.getOutputStream()
                        .write("GET /http HTTP/1.1\r\nHost: gateway\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                int arrived = i;
                until(() -> backend.arrivals.size() == arrived);
            }
            int ended = i;
            until(() -> statistics(gateway).calls() == ended);
        }

        assertThat(statistics(gateway).failures()).isZero();
        assertThat(statistics(gateway).running()).isZero();
    }

    @ParameterizedTest
    @MethodSource("servletGateways")
    void malformedUploadsToAGatewayCauseNoFailures(String name) throws IOException {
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

        assertThat(statistics(caller.application()).calls()).isGreaterThan(1);
        assertThat(statistics(caller.application()).failures()).isZero();
    }

    Stream<String> servletGateways() {
        return clients().filter(it -> it.contains("gateway") && !it.contains("WebFlux"));
    }

    private CallStatistics statistics(ConfigurableApplicationContext caller) {
        return caller.getBean(ServiceBalancers.class)
                .balancer(SERVICE)
                .orElseThrow()
                .balancer()
                .snapshot(System.nanoTime())
                .statistics()
                .get(new Target("127.0.0.1", backend.port()));
    }

    private Caller register(String client) {
        Caller caller = callers.byName.get(client);
        GossipDiscovery node = caller.application().getBean(GossipNode.class).discovery();
        List<Instance> local = List.of(Instance.of(SERVICE, "only", "127.0.0.1", backend.port()));
        node.replace(List.of(local.get(0).key()), local);
        until(() -> node.catalog().all(SERVICE).stream()
                .map(it -> it.instance())
                .toList()
                .equals(local));
        return caller;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }
}
