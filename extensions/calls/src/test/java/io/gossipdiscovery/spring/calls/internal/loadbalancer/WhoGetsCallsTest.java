package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The load balancer and the endpoint agree on the instances that get calls. */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class WhoGetsCallsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** So few that no trial is due after the first failure, however long they take. */
    private static final int CALLS = 10;

    private static final String NO_RETRY = "spring.cloud.loadbalancer.retry.enabled=false";
    private static final Applications APPLICATIONS = new Applications(Applications.LOAD_BALANCER);
    private static final AtomicInteger SERVICES = new AtomicInteger();

    /** Ejects for longer than any test, and makes no retry. */
    private static ConfigurableApplicationContext caller;

    /** Makes a retry, prefers zone a, and ejects nothing. */
    private static ConfigurableApplicationContext withoutEjection;

    private final String service = "stock-" + SERVICES.incrementAndGet();
    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void start() {
        Class<?>[] sources = {Clients.class, NoCanaries.class};
        caller = APPLICATIONS.start(
                "caller",
                sources,
                NO_RETRY,
                "gossip.discovery.load-balancer.ejection-time=10m",
                "management.endpoints.web.exposure.include=gossip");
        withoutEjection = APPLICATIONS.start(
                "caller",
                sources,
                "spring.cloud.loadbalancer.retry.enabled=true",
                "gossip.discovery.load-balancer.ejection-time=0",
                "gossip.discovery.zone=a",
                "spring.cloud.loadbalancer.configurations=zone-preference");
    }

    @AfterAll
    static void stop() {
        APPLICATIONS.close();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable it : started) {
            it.close();
        }
    }

    @Test
    void ifTheOnlyUpInstanceRefusesADrainingOneGetsTheCalls() {
        Provider up = provider("up");
        Provider draining = provider("draining");
        register(draining, draining.instance.withStatus(InstanceStatus.DRAINING));
        up.stopServing();

        assertThat(answered(caller, Caller.REST_CLIENT)).isEqualTo(CALLS - 1);
        awaitEjections(1);
        assertThat(shownAsCalled()).containsExactly("draining");
    }

    @Test
    void ifTheOnlyUpInstanceHasNoPortADrainingOneGetsTheCalls() {
        Provider draining = provider("draining");
        register(draining, draining.instance.withStatus(InstanceStatus.DRAINING));
        register(draining, Instance.of(service, "worker", "127.0.0.1", 0));

        assertThat(answered(caller, Caller.REST_CLIENT)).isEqualTo(CALLS);
        assertThat(shownAsCalled()).containsExactly("draining");
    }

    @Test
    void theEndpointAppliesInstanceFilters() {
        provider("plain");
        Provider canary = provider("canary");
        register(canary, canary.instance.withMetadata(Map.of("canary", "true")));

        assertThat(chosen()).containsExactly("plain");
        assertThat(shownAsCalled()).containsExactly("plain");
    }

    @Test
    void onOneMachineAnApplicationThatIsKilledFourTimesGetsCallsAtOnce() {
        provider("steady");
        Instance restarted = Instance.of(service, "restarted", "127.0.0.1", 1);
        NodeConfig config = NodeConfig.local().cluster(node().cluster()).seeds(seed());
        Node process = startProcess(config, restarted);
        for (int i = 0; i < 4; i++) {
            answered(caller, Caller.REST_CLIENT); // ejects it
            process.close();
            process = startProcess(
                    config.bind("127.0.0.1", process.self().address().port()), restarted);
        }

        assertThat(chosen()).containsExactly("restarted", "steady");
    }

    @Test
    void ejectedInstancesGetCallsAgainOnceTheyAnswer() throws IOException {
        provider("steady");
        List<Provider> failing = List.of(provider("a"), provider("b"), provider("c"));
        failing.forEach(Provider::stopServing);
        await().atMost(LIMIT).until(() -> answered(caller, Caller.REST_CLIENT) == CALLS);
        awaitEjections(3);

        for (Provider provider : failing) {
            HttpServer again = HttpServer.create(new InetSocketAddress("127.0.0.1", provider.instance.port()), 0);
            again.createContext("/", exchange -> {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            again.start();
            started.add(() -> again.stop(0));
        }

        await().atMost(LIMIT)
                .until(() -> answered(caller, Caller.REST_CLIENT) == CALLS
                        && shownAsCalled().size() == 4);
        await().atMost(LIMIT).until(() -> chosen().size() == 4);
    }

    @ParameterizedTest
    @EnumSource
    void withoutEjectionSpringsRetryStillGoesToAnotherInstance(Caller client) {
        provider("far");
        Provider near = provider("near");
        register(near, near.instance.withMetadata(Map.of("zone", "a")));
        near.stopServing();

        assertThat(answered(withoutEjection, client)).isEqualTo(CALLS);
    }

    private static Node node() {
        return caller.getBean(NodeLifecycle.class).discovery();
    }

    private static String seed() {
        return node().self().address().toString();
    }

    private Provider provider(String id) {
        Provider provider = new Provider(service, id, node().cluster(), seed());
        started.add(provider);
        awaitKnown(provider.node.discovery(), provider.instance);
        return provider;
    }

    private Node startProcess(NodeConfig config, Instance instance) {
        Node process = Node.start(config);
        started.add(process);
        process.register(instance);
        awaitKnown(process, instance);
        return process;
    }

    private void register(Provider provider, Instance instance) {
        provider.node.discovery().register(instance);
        awaitKnown(provider.node.discovery(), instance);
    }

    private void awaitKnown(Node owner, Instance instance) {
        for (ConfigurableApplicationContext context : List.of(caller, withoutEjection)) {
            NodeLifecycle node = context.getBean(NodeLifecycle.class);
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> node.catalog().all(service).stream()
                            .filter(entry -> entry.node().equals(owner.self()))
                            .map(CatalogEntry::instance)
                            .anyMatch(instance::equals));
        }
    }

    private int answered(ConfigurableApplicationContext context, Caller client) {
        Function<String, String> call = client.in(context);
        int failed = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                call.apply("http://" + service + "/");
            } catch (RuntimeException e) {
                failed++;
            }
        }
        return CALLS - failed;
    }

    private Set<String> chosen() {
        Set<String> ids = new TreeSet<>();
        for (int i = 0; i < CALLS; i++) {
            ids.add(caller.getBean(LoadBalancerClient.class).choose(service).getInstanceId());
        }
        return ids;
    }

    private List<String> shownAsCalled() {
        return ((ClusterDescriptor) caller.getBean(GossipEndpoint.class).report(null, null, null))
                .services().get(service).stream()
                        .filter(it -> it.callable())
                        .map(it -> it.id())
                        .toList();
    }

    /** Keeps calling, because it takes the failure of a trial to confirm an ejection. */
    private void awaitEjections(int count) {
        await().atMost(LIMIT).until(() -> answered(caller, Caller.REST_CLIENT) > 0 && ejections() == count);
    }

    private long ejections() {
        return node().history().entries().stream()
                .filter(entry -> entry.kind() == HistoryEntry.Kind.EJECTED)
                .filter(entry -> entry.member().name().startsWith(service + "/"))
                .count();
    }

    @Configuration(proxyBeanMethods = false)
    static class NoCanaries {
        @Bean
        InstanceFilter noCanaries() {
            return instance -> !instance.getMetadata().containsKey("canary");
        }
    }
}
