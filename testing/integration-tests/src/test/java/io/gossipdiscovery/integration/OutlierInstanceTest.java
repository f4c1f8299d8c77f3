package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import reactor.core.publisher.Mono;

/** Each client and gateway, with the default settings, calls a sick and a healthy instance. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
@Tag("release")
class OutlierInstanceTest {
    private static final int CALLS = 30;

    /** With turns, the sick instance would get half of the calls. */
    private static final int FEW = CALLS / 4;

    private final Callers callers = new Callers(Applications.LOAD_BALANCER);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** They stay open, so that no later case gets a port that the callers remember. */
    private final List<Backend> backends = new ArrayList<>();

    private final List<Future<Boolean>> calls = new ArrayList<>();
    private Backend sick;
    private Backend healthy;

    @BeforeEach
    void start() throws IOException {
        sick = Backend.plain();
        healthy = Backend.plain();
        backends.addAll(List.of(sick, healthy));
    }

    @AfterEach
    void endCalls() throws IOException {
        sick.answerAgain();
        until(() -> calls.stream().allMatch(Future::isDone));
        calls.clear();
    }

    @AfterAll
    void close() throws IOException {
        threads.shutdownNow();
        callers.close();
        for (Backend backend : backends) {
            backend.close();
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void callsLeaveAnInstanceThatAnswersWithErrors(String client) {
        Caller caller = register(client, sick.port());
        // With calls of a day, no pause of this JVM can make the healthy instance look overloaded.
        reportHealthyCalls(caller, Duration.ofDays(1));
        sick.answerWith("500 Internal Server Error");

        for (int i = 0; i < CALLS; i++) {
            caller.succeeds("http", "POST", "");
        }

        assertThat(sick.arrivals).hasSizeBetween(1, FEW);
        assertThat(healthy.arrivals).hasSize(CALLS - sick.arrivals.size());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void callsLeaveAnInstanceThatHangs(String client) {
        Caller caller = register(client, sick.port());
        reportHealthyCalls(caller, Duration.ofMillis(100));
        sick.neverAnswer();

        for (int i = 0; i < CALLS; i++) {
            int hanging = sick.arrivals.size();
            Future<Boolean> call = threads.submit(() -> caller.succeeds("http", "GET", ""));
            calls.add(call);
            until(() -> call.isDone() || sick.arrivals.size() > hanging);
            if (!call.isDone()) {
                awaitLateness(caller);
            }
        }

        assertThat(sick.arrivals).hasSizeBetween(1, FEW);
        assertThat(healthy.arrivals).hasSize(CALLS - sick.arrivals.size());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aRetryOfTheApplicationGoesToAnotherInstance(String client) {
        Caller caller = register(client, sick.port());
        sick.answerWith("404 Not Found");
        for (int i = 0; i < 3; i++) {
            assertThat(caller.succeeds("http", "GET", "") || caller.succeeds("http", "GET", ""))
                    .isTrue();
        }

        assertThat(sick.arrivals).isNotEmpty();
    }

    /** Reports successes of both instances, because an instance is judged by what its siblings have shown. */
    private static void reportHealthyCalls(Caller caller, Duration each) {
        // A choice without a call creates the balancer and updates its instances.
        LoadBalancerClientFactory factory = caller.application().getBean(LoadBalancerClientFactory.class);
        Mono.from(factory.getInstance(SERVICE).choose()).block(LIMIT);

        PriorityBalancer<ServiceInstance> balancer = balancerOf(caller);
        long now = System.nanoTime();
        for (int i = 0; i < 2 * CALLS; i++) {
            ServiceInstance next = balancer.pick(List.of(), now).orElseThrow();
            balancer.start(next, now - each.toNanos()).end(Outcome.SUCCESS, now);
        }
    }

    private static PriorityBalancer<ServiceInstance> balancerOf(Caller caller) {
        return caller.application()
                .getBean(ServiceBalancers.class)
                .balancer(SERVICE)
                .orElseThrow()
                .balancer();
    }

    private static void awaitLateness(Caller caller) {
        PriorityBalancer<ServiceInstance> balancer = balancerOf(caller);
        until(() -> balancer.snapshot(System.nanoTime()).statistics().values().stream()
                .allMatch(it -> it.running() == 0));
    }

    Stream<String> clients() {
        return callers.byName.keySet().stream();
    }

    private Caller register(String client, int sickPort) {
        Caller caller = callers.byName.get(client);
        GossipNode node = caller.application().getBean(GossipNode.class);
        List<Instance> both = List.of(
                Instance.of(SERVICE, "sick", "127.0.0.1", sickPort),
                Instance.of(SERVICE, "healthy", "127.0.0.1", healthy.port()));
        node.discovery().replace(List.of(), both);
        until(() -> node.catalog().all(SERVICE).stream()
                .map(CatalogEntry::instance)
                .toList()
                .containsAll(both));
        caller.forgetEarlierCalls();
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
