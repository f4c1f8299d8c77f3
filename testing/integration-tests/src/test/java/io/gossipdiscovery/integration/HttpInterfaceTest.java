package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.ImportHttpServices;

/** An HTTP interface client calls the service that has the name of its group. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class HttpInterfaceTest {
    private static final int CALLS = 20;

    /** An ejected instance gets no trial call within this many calls, however long they take. */
    private static final int CALLS_BEFORE_TRIAL = 10;

    private final Applications applications = new Applications();
    private final Map<String, Set<String>> ports = new HashMap<>();
    private ConfigurableApplicationContext caller;
    private ConfigurableApplicationContext balanced;

    @BeforeAll
    void start() {
        caller = applications.start("caller", Caller.class);
        balanced = applications.start("balanced", Caller.class, Applications.LOAD_BALANCER);
        for (String name : List.of("shop", "shop", "stock", "stock")) {
            ports.computeIfAbsent(name, any -> new HashSet<>())
                    .add(Applications.port(applications.start(name, ShopApplication.class)));
        }
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {Shop.class, Stock.class})
    void callsReachAllInstances(Class<? extends PortClient> client) {
        String name = serviceOf(client);
        awaitListed(caller, name, 2);

        assertThat(Stream.generate(caller.getBean(client)::port).limit(CALLS)).hasSameElementsAs(ports.get(name));
    }

    @ParameterizedTest
    @ValueSource(classes = {Shop.class, Stock.class})
    void callsReachAllInstancesThatAcceptConnections(Class<? extends PortClient> client) {
        PortClient port = balanced.getBean(client);
        String name = serviceOf(client);
        GossipDiscovery node = caller.getBean(GossipNode.class).discovery();
        Instance refusing = Instance.of(name, "refusing", "127.0.0.1", 1);
        node.register(refusing);
        Set<String> answered = new HashSet<>();
        int failed = 0;
        try {
            awaitListed(balanced, name, 3);
            for (int i = 0; i < CALLS_BEFORE_TRIAL; i++) {
                try {
                    answered.add(port.port());
                } catch (RuntimeException e) {
                    failed++;
                }
            }
        } finally {
            node.deregister(refusing);
        }

        assertThat(failed).as("the call that ejects the third instance").isOne();
        assertThat(answered).isEqualTo(ports.get(name));
    }

    /** Repeats {@link MissingServiceTest} with groups of HTTP interface clients, which Spring Boot 3 lacks. */
    @Test
    void anotherNodeNamesACalledServiceUntilItJoins() {
        try (Node observer = Node.start(NodeConfig.local()
                .cluster(caller.getBean(GossipNode.class).cluster())
                .seeds(caller.getBean(GossipNode.class)
                        .discovery()
                        .self()
                        .address()
                        .toString()))) {
            Node node = (Node) caller.getBean(GossipNode.class).discovery();
            await("repeated calls").atMost(Duration.ofMinutes(1)).until(() -> {
                assertThatRuntimeException().isThrownBy(caller.getBean(Vets.class)::port);
                assertThatRuntimeException().isThrownBy(caller.getBean(Pets.class)::port);
                return node.callers()
                                .missingServices()
                                .toAnnounce(
                                        it -> Router.isHealthy(node.catalog().all(it)), Instant.now())
                                .size()
                        == 2;
            });
            MissingServiceTest.awaitReported(observer, "caller calls vets", "caller calls pets");

            observer.register(Instance.of("vets", "vets", "127.0.0.1", 1));
            observer.register(Instance.of("pets", "pets", "127.0.0.1", 1));
            MissingServiceTest.awaitReported(observer);
        }
    }

    private static String serviceOf(Class<?> client) {
        return client.getSimpleName().toLowerCase(Locale.ROOT);
    }

    private static void awaitListed(ConfigurableApplicationContext caller, String service, int count) {
        DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
        await().atMost(LIMIT).until(() -> discovery.getInstances(service).size() == count);
    }

    interface PortClient {
        @GetExchange("/port")
        String port();
    }

    interface Shop extends PortClient {}

    interface Stock extends PortClient {}

    interface Vets extends PortClient {}

    interface Pets extends PortClient {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @ImportHttpServices(group = "shop", types = Shop.class)
    @ImportHttpServices(group = "stock", types = Stock.class, clientType = ClientType.WEB_CLIENT)
    @ImportHttpServices(group = "vets", types = Vets.class)
    @ImportHttpServices(group = "pets", types = Pets.class, clientType = ClientType.WEB_CLIENT)
    static class Caller {}
}
