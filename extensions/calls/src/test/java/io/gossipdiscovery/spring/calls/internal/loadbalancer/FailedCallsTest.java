package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.applications.FullBacklog;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.Clients.QueryResponses;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.loadbalancer.BalancerLog;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.DefaultRequestContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestAdapter;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** How many calls fail when an instance stops without notice. */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class FailedCallsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** So few that no trial is due after the first failure, however long they take. */
    private static final int CALLS = 10;

    /** Longer than any test, so that time does not end an ejection. */
    private static final String LONG = "gossip.discovery.load-balancer.ejection-time=1m";

    private static final Applications APPLICATIONS = new Applications(Applications.LOAD_BALANCER);
    private static final AtomicInteger SERVICES = new AtomicInteger();

    private static final String NO_RETRY = "spring.cloud.loadbalancer.retry.enabled=false";

    private static ConfigurableApplicationContext once;
    private static ConfigurableApplicationContext retrying;

    private final String service = "cart-" + SERVICES.incrementAndGet();
    private final List<Provider> providers = new ArrayList<>();

    @BeforeAll
    static void start() {
        once = start(LONG, NO_RETRY);
        retrying = start(LONG, "spring.cloud.loadbalancer.retry.enabled=true");
    }

    @AfterAll
    static void stop() {
        APPLICATIONS.close();
    }

    @BeforeEach
    void provide() {
        GossipNode node = once.getBean(GossipNode.class);
        String seed = node.discovery().self().address().toString();
        for (int i = 1; i <= 2; i++) {
            providers.add(new Provider(service, service + i, node.cluster(), seed));
        }
        awaitListed(once, 2);
        awaitListed(retrying, 2);
    }

    @AfterEach
    void close() {
        providers.forEach(Provider::close);
    }

    @Test
    void anEjectedInstanceReturnsWhileTheLogIsBlocked() throws Exception {
        CompletableFuture<Void> unblock = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> blocked = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                unblock.join();
            }
        };
        blocked.start();
        Logger log = (Logger) LoggerFactory.getLogger(BalancerLog.class);
        log.setLevel(Level.INFO);
        log.addAppender(blocked);
        try {
            providers.get(0).stopServing();
            Future<?> calls = CompletableFuture.runAsync(() -> failedOf(once, Caller.REST_CLIENT));
            await().atMost(LIMIT).until(calls::isDone);
            awaitEjected(once, 0);

            HttpServer again = HttpServer.create(
                    new InetSocketAddress("127.0.0.1", providers.get(0).instance.port()), 0);
            again.createContext("/", exchange -> {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            again.start();
            try {
                await().atMost(LIMIT).until(() -> Caller.REST_CLIENT.in(once).apply("http://" + service + "/") == null);
            } finally {
                again.stop(0);
            }
        } finally {
            unblock.complete(null);
            log.detachAppender(blocked);
            log.setLevel(null);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutRetryingOneCallFailsIfOnlyTheWebServerStops(Caller caller) {
        warmUp(once, caller);

        providers.get(0).stopServing();

        assertThat(failedOf(once, caller)).isEqualTo(1);
        awaitEjected(once, 0);
    }

    @ParameterizedTest
    @EnumSource
    void noCallFailsWithOneRetryOnTheNextInstance(Caller caller) {
        warmUp(retrying, caller);

        providers.get(0).stopServing();

        assertThat(failedOf(retrying, caller)).isZero();
        awaitEjected(retrying, 0);
    }

    @ParameterizedTest
    @EnumSource
    void atMostOneCallFailsAfterAKill(Caller caller) {
        warmUp(once, caller);

        providers.get(0).kill();

        assertThat(failedOf(once, caller)).isLessThanOrEqualTo(1);
        awaitListed(once, 1);
        assertThat(failedOf(once, caller)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void noCallFailsAfterAKillWithOneRetry(Caller caller) {
        warmUp(retrying, caller);

        providers.get(0).kill();

        assertThat(failedOf(retrying, caller)).isZero();
    }

    @Test
    void withoutEjectionEverySecondCallFails() {
        ConfigurableApplicationContext withoutEjection = start(
                "gossip.discovery.load-balancer.ejection-time=0",
                "gossip.discovery.load-balancer.choice=round-robin",
                NO_RETRY);
        awaitListed(withoutEjection, 2);
        warmUp(withoutEjection, Caller.REST_TEMPLATE);

        providers.get(0).stopServing();

        assertThat(failedOf(withoutEjection, Caller.REST_TEMPLATE)).isEqualTo(CALLS / 2);
    }

    @Test
    void anEjectionChangesNothingForOtherApplications() {
        GossipNode other = providers.get(1).node;
        await().atMost(LIMIT)
                .until(() -> other.discovery().select(service).entries().size() == 2);
        NodeId owner = providers.get(0).node.discovery().self();
        warmUp(once, Caller.REST_TEMPLATE);

        providers.get(0).stopServing();
        assertThat(failedOf(once, Caller.REST_TEMPLATE)).isEqualTo(1);

        QueryResponses answers = once.getBean(QueryResponses.class);
        answers.from.clear();
        await().atMost(LIMIT).until(() -> answers.from.contains(owner));
        for (GossipNode node :
                List.of(once.getBean(GossipNode.class), retrying.getBean(GossipNode.class), providers.get(1).node)) {
            assertThat(node.discovery().select(service).entries()).hasSize(2);
            assertThat(node.discovery().select(service).isLastResort()).isFalse();
        }
        assertThat(listed(once)).hasSize(2);
        assertThat(listed(retrying)).hasSize(2);
        assertThat(isEjected(retrying, 0)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void manyCallersAtOnceLoseFarFewerCallsThanWithRoundRobin(Caller caller) throws Exception {
        warmUp(once, caller);
        int callers = 8;
        int rounds = 4;
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        try {
            providers.get(0).stopServing();

            List<Future<Integer>> failed = new ArrayList<>();
            for (int i = 0; i < callers; i++) {
                failed.add(threads.submit(() -> IntStream.range(0, rounds)
                        .map(any -> failedOf(once, caller))
                        .sum()));
            }
            int sum = 0;
            for (Future<Integer> each : failed) {
                sum += each.get();
            }

            // Besides the first call of each caller, trials fail, and the calls for which the other instance has no
            // room.
            int withRoundRobin = callers * rounds * CALLS / 2;
            assertThat(sum).isBetween(1, withRoundRobin / 4);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void ifAllInstancesAreEjectedAllAreCalled() {
        warmUp(once, Caller.REST_TEMPLATE);

        providers.forEach(Provider::stopServing);

        assertThat(failedOf(once, Caller.REST_TEMPLATE)).isEqualTo(CALLS);
        awaitEjected(once, 0);
        awaitEjected(once, 1);
    }

    @Test
    void anErrorResponseEjectsNobody() {
        Function<String, String> call = Caller.REST_CLIENT.in(once);

        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(() -> call.apply("http://" + service + "/error")).hasMessageContaining("503");
        }

        assertThat(isEjected(once, 0)).isFalse();
        assertThat(isEjected(once, 1)).isFalse();
    }

    /**
     * The connection may have been that of a gateway's own client, or an upload was rejected early.
     */
    @Test
    void aBrokenConnectionDoesNotEjectAnInstanceThatAcceptsConnections() {
        fail(providers.get(0).instance, new EOFException());

        await().atMost(LIMIT).until(() -> callable(once).size() == 2);
    }

    @Test
    void withSpringsRetryFeignMakesNoFurtherAttempts() {
        ConfigurableApplicationContext both = start(LONG, "spring.cloud.loadbalancer.retry.enabled=true");
        awaitListed(both, 2);
        providers.forEach(provider -> provider.redirects = true);

        assertThatThrownBy(() -> Caller.FEIGN.in(both).apply("http://" + service + "/"))
                .isInstanceOf(RuntimeException.class);

        assertThat(providers.stream()
                        .mapToInt(provider -> provider.redirected.get())
                        .sum())
                .isEqualTo(2);
    }

    @Test
    void aSlowCallerDoesNotEjectAnInstanceThatAnswersOtherCalls() {
        LoadBalancerClient client = once.getBean(LoadBalancerClient.class);
        assertThat(callable(once)).hasSize(2);

        LoadBalancerRequest<Object> slow = instance -> {
            client.execute(service, instance, other -> "answer");
            throw new HttpConnectTimeoutException("");
        };
        var timed = new LoadBalancerRequestAdapter<>(slow, new DefaultRequestContext());
        var called = new GossipServiceInstance(providers.get(0).instance);

        assertThatThrownBy(() -> client.execute(service, called, timed))
                .isInstanceOf(HttpConnectTimeoutException.class);

        assertThat(callable(once)).hasSize(2);
    }

    @Test
    @Tag("linux")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems may refuse when a backlog is full")
    void anInstanceThatDoesNotAcceptConnectionsIsEjectedButNotReported() throws IOException {
        GossipDiscovery owner = providers.get(0).node.discovery();
        try (FullBacklog server = new FullBacklog()) {
            Instance busy = Instance.of(service, "busy", "127.0.0.1", server.port());
            Instance refusing = Instance.of(service, "refusing", "127.0.0.1", 1);
            owner.replace(List.of(), List.of(busy, refusing));
            awaitListed(once, 4);

            fail(busy, new HttpConnectTimeoutException(""));
            fail(busy, new HttpConnectTimeoutException(""));
            await().atMost(LIMIT).until(() -> isEjected(once, busy));
            fail(refusing, new ConnectException("Connection refused"));
            fail(refusing, new ConnectException("Connection refused"));

            await().atMost(LIMIT)
                    .until(() -> !owner.diagnostics().unreachableInstances().isEmpty());
            assertThat(owner.diagnostics().unreachableInstances()).containsExactly(refusing);
        }
    }

    @Test
    void anInstanceIsToldIfItsTlsFails() {
        GossipDiscovery owner = providers.get(0).node.discovery();
        Instance secure = Instance.of(service, "secure", "127.0.0.1", 1).withSecure(true);
        owner.register(secure);
        awaitListed(once, 3);

        fail(secure, new SSLHandshakeException("No name matches"));
        fail(secure, new SSLHandshakeException("No name matches"));

        await().atMost(LIMIT)
                .until(() -> owner.diagnostics().unreachableInstances().contains(secure));
    }

    /** Lets a call to an instance fail. */
    private void fail(Instance called, IOException failure) {
        callable(once);
        assertThatThrownBy(() -> once.getBean(LoadBalancerClient.class)
                        .execute(service, new GossipServiceInstance(called), instance -> {
                            throw failure;
                        }))
                .isSameAs(failure);
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return APPLICATIONS.start("caller", new Class<?>[] {Clients.class}, properties);
    }

    private List<ServiceInstance> listed(ConfigurableApplicationContext context) {
        return context.getBean(DiscoveryClient.class).getInstances(service);
    }

    private void awaitListed(ConfigurableApplicationContext context, int count) {
        await().atMost(LIMIT).until(() -> listed(context).size() == count);
    }

    /** Keeps calling, because it takes the failure of a trial to confirm an ejection. */
    private void awaitEjected(ConfigurableApplicationContext context, int provider) {
        await().atMost(LIMIT).until(() -> {
            failedOf(context, Caller.REST_CLIENT);
            return isEjected(context, provider);
        });
    }

    private boolean isEjected(ConfigurableApplicationContext context, int provider) {
        return isEjected(context, providers.get(provider).instance);
    }

    private boolean isEjected(ConfigurableApplicationContext context, Instance instance) {
        return context.getBean(ServiceBalancers.class)
                .balancer(service)
                .map(it -> it.balancer().snapshot(System.nanoTime()).ejections())
                .filter(it -> it.containsKey(Target.of(instance)))
                .isPresent();
    }

    /** Returns what the suppliers of the load balancer get. */
    private List<ServiceInstance> callable(ConfigurableApplicationContext context) {
        return context.getBean(LoadBalancerClientFactory.class)
                .getInstance(service, ServiceInstanceListSupplier.class)
                .get()
                .blockFirst(LIMIT);
    }

    /** Calls until both instances have answered, so that connections are open. */
    private void warmUp(ConfigurableApplicationContext context, Caller caller) {
        Function<String, String> call = caller.in(context);
        Set<String> answered = new HashSet<>();
        await().atMost(LIMIT).until(() -> {
            answered.add(call.apply("http://" + service + "/"));
            return answered.size() == 2;
        });
    }

    private int failedOf(ConfigurableApplicationContext context, Caller caller) {
        Function<String, String> call = caller.in(context);
        int failed = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                call.apply("http://" + service + "/");
            } catch (RuntimeException e) {
                failed++;
            }
        }
        return failed;
    }
}
