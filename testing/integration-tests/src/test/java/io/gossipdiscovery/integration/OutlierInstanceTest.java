package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;
import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.integration.Callers.Caller;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.calls.CallStatistics;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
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
        raiseTheUsualLatency(caller);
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
        sick.neverAnswer();

        for (int i = 0; i < CALLS; i++) {
            int hanging = sick.arrivals.size();
            Future<Boolean> call = threads.submit(() -> caller.succeeds("http", "GET", ""));
            calls.add(call);
            until(() -> call.isDone() || sick.arrivals.size() > hanging);
            if (!call.isDone()) {
                // The call has not timed out, but becomes a backlog after twice the usual duration.
                awaitAvoidance(caller);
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

    /**
     * Reports one very long call to the healthy instance, so that no real call counts as slow. Otherwise, one pause of
     * this JVM during a call would make that instance look overloaded, and the sick one would keep its share.
     */
    private void raiseTheUsualLatency(Caller caller) {
        // A choice without a call creates the balancer and updates its instances.
        LoadBalancerClientFactory factory = caller.application().getBean(LoadBalancerClientFactory.class);
        Mono.from(factory.getInstance(SERVICE).choose()).block(LIMIT);

        PriorityBalancer<ServiceInstance> balancer = balancerOf(caller);
        long now = System.nanoTime();
        ServiceInstance good = balancer.offer(CandidateSubset.ALL, now).stream()
                .filter(it -> it.getPort() == healthy.port())
                .findAny()
                .orElseThrow();
        balancer.start(good, now - Duration.ofDays(1).toNanos()).end(Outcome.SUCCESS, now);
    }

    private static PriorityBalancer<ServiceInstance> balancerOf(Caller caller) {
        return caller.application()
                .getBean(ServiceBalancers.class)
                .balancer(SERVICE)
                .orElseThrow()
                .balancer();
    }

    /**
     * A pause of this JVM can make the healthy instance look too busy to take over, and only
     * further successes change that. No real calls run during this wait, so a long wait reports
     * some.
     */
    private void awaitAvoidance(Caller caller) {
        PriorityBalancer<ServiceInstance> balancer = balancerOf(caller);
        AtomicInteger polls = new AtomicInteger();
        until(() -> {
            long now = System.nanoTime();
            List<ServiceInstance> picks = Stream.generate(
                            () -> balancer.pick(List.of(), now).orElseThrow())
                    .limit(2)
                    .toList();
            ServiceInstance good = picks.stream()
                    .filter(it -> it.getPort() == healthy.port())
                    .findAny()
                    .orElse(null);
            if (good != null && polls.incrementAndGet() > 500) {
                CallStatistics seen = balancer.snapshot(now).statistics().get(CalledService.targetOf(good));
                Duration usual = seen == null ? Duration.ZERO : seen.time();
                balancer.start(good, now - usual.toNanos()).end(Outcome.SUCCESS, now);
            }
            return picks.stream().noneMatch(it -> it.getPort() == sick.port());
        });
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
