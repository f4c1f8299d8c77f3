package io.gossipdiscovery.registries;

import static io.gossipdiscovery.registries.Application.operate;
import static io.gossipdiscovery.registries.Application.port;
import static io.gossipdiscovery.registries.Registry.GOSSIP;
import static io.gossipdiscovery.registries.Servers.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;

/** A service and its caller move from another registry to gossip, as migration.md describes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Rollouts {
    private static final String LONG_CACHE = "spring.cloud.loadbalancer.cache.ttl=1h";

    final Servers servers = new Servers();
    final Set<Registry> old;
    final Set<Registry> both;
    String service = newName();

    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    Rollouts(Registry from) {
        old = Set.of(from);
        both = Set.of(from, GOSSIP);
    }

    @AfterEach
    void stopApplications() {
        started.forEach(ConfigurableApplicationContext::close);
        started.clear();
        service = newName();
    }

    @AfterAll
    void stopServers() {
        servers.close();
    }

    /** With the old registry alone, such a rollout loses no call. So none may fail here either. */
    @Test
    @Tag("release")
    void noCallFailsAndSharesAreEvenInEachStepAndBack() {
        List<ConfigurableApplicationContext> instances =
                new ArrayList<>(List.of(instance(old), instance(old), instance(old)));
        ConfigurableApplicationContext first = caller(old);
        awaitCalled(first, instances);
        try (Load load = new Load(first, service)) {
            load.replaceCaller(caller(both));
            roll(instances, both, load);
            roll(instances, Set.of(GOSSIP), load);
            load.replaceCaller(caller(Set.of(GOSSIP)));
            load.awaitEvenShares(ports(instances));

            load.replaceCaller(caller(both));
            roll(instances, both, load);
            roll(instances, old, load);
            load.replaceCaller(caller(old));
            load.awaitEvenShares(ports(instances));

            assertThat(load.failures()).isEmpty();
        }
    }

    /** Replaces one instance after the other. An operator takes each out of service first. */
    private void roll(List<ConfigurableApplicationContext> instances, Set<Registry> next, Load load) {
        for (int i = 0; i < 3; i++) {
            instances.add(instance(next));
            load.awaitEvenShares(ports(instances));
            ConfigurableApplicationContext replaced = instances.remove(0);
            operate(replaced, "serviceregistry", Map.of("status", "OUT_OF_SERVICE"));
            load.awaitEvenShares(ports(instances));
            replaced.close();
        }
    }

    @Test
    void anInstanceThatEndsGetsNoCallsAlthoughTheOldRegistryStillHasIt() {
        anInstanceThatEndsGetsNoCallsWithEachKindOfCaller(true, false);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    @Tag("release")
    void anInstanceThatEndsGetsNoCallsWithEachKindOfCaller(boolean isReactive, boolean hasLoadBalancer) {
        ConfigurableApplicationContext stays = instance(old);
        ConfigurableApplicationContext stops = instance(both);
        ConfigurableApplicationContext crashes = instance(both);
        List<String> all =
                new ArrayList<>(List.of(LONG_CACHE, "spring.cloud.discovery.reactive.enabled=" + isReactive));
        if (hasLoadBalancer) {
            all.addAll(List.of("spring.autoconfigure.exclude=", "gossip.discovery.load-balancer.enabled=true"));
        }
        String[] settings = all.toArray(String[]::new);
        ConfigurableApplicationContext before = caller(old, settings);
        ConfigurableApplicationContext after = caller(both, settings);
        for (ConfigurableApplicationContext caller : List.of(before, after)) {
            awaitListedByOldRegistry(caller, 3);
            assertThat(calls(caller)).containsAll(ports(List.of(stays, stops, crashes)));
        }

        stops.close();
        ((WebServerApplicationContext) crashes).getWebServer().stop();
        crashes.getBean(NodeLifecycle.class).close();
        await().atMost(LIMIT)
                .until(() ->
                        after.getBean(GossipNode.class).catalog().all(service).isEmpty());

        assertThat(calls(after)).containsOnly(port(stays));
        assertThat(Collections.frequency(calls(before), Load.FAILED)).isEqualTo(20);
    }

    @Test
    @Tag("release")
    void aStatusReachesCallersThatKnowOnlyOneRegistry() {
        List<ConfigurableApplicationContext> instances = List.of(instance(both), instance(both));
        List<ConfigurableApplicationContext> callers = List.of(caller(old), caller(both), caller(Set.of(GOSSIP)));
        callers.forEach(caller -> awaitCalled(caller, instances));

        operate(instances.get(0), "serviceregistry", Map.of("status", "OUT_OF_SERVICE"));
        callers.forEach(caller -> awaitCalled(caller, instances.subList(1, 2)));

        operate(instances.get(0), "serviceregistry", Map.of("status", "UP"));
        callers.forEach(caller -> awaitCalled(caller, instances));
    }

    /** As if an operator used the old registry's own API. */
    @Test
    @Tag("release")
    @SuppressWarnings("unchecked")
    void aStatusInTheOldRegistryAloneStillCounts() {
        List<ConfigurableApplicationContext> instances = List.of(instance(both), instance(both));
        ConfigurableApplicationContext caller = caller(both);
        awaitListedByOldRegistry(caller, 2);
        awaitCalled(caller, instances);

        ConfigurableApplicationContext first = instances.get(0);
        first.getBean(ServiceRegistry.class).setStatus(first.getBean(Registration.class), "OUT_OF_SERVICE");

        awaitCalled(caller, instances.subList(1, 2));
    }

    ConfigurableApplicationContext instance(Set<Registry> registries) {
        return start(service, registries);
    }

    ConfigurableApplicationContext caller(Set<Registry> registries, String... settings) {
        return start("caller", registries, settings);
    }

    private ConfigurableApplicationContext start(String name, Set<Registry> registries, String... settings) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .run(servers.arguments(name, registries, settings));
        started.add(context);
        return context;
    }

    /** Only the old registry knows the instances by their host name. */
    void awaitListedByOldRegistry(ConfigurableApplicationContext caller, int count) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(caller.getBean(DiscoveryClient.class).getInstances(service))
                                .extracting(ServiceInstance::getHost)
                                .isEqualTo(Collections.nCopies(count, "localhost")));
    }

    private void awaitCalled(ConfigurableApplicationContext caller, List<ConfigurableApplicationContext> instances) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(calls(caller)).hasSameElementsAs(ports(instances)));
    }

    /** Makes 30 calls, and returns the port that has answered each. */
    List<Integer> calls(ConfigurableApplicationContext caller) {
        return IntStream.range(0, 30)
                .mapToObj(i -> {
                    try {
                        return Application.call(caller, service);
                    } catch (RuntimeException e) {
                        return Load.FAILED;
                    }
                })
                .toList();
    }

    private static List<Integer> ports(List<ConfigurableApplicationContext> instances) {
        return instances.stream().map(Application::port).toList();
    }

    private static String newName() {
        return "stock-" + UUID.randomUUID().toString().substring(0, 8);
    }
}
