package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * A team's own rules for load balancing. The control is plain Spring Cloud with a fixed list. Each
 * rule has a service with three instances, of which the first answers 500.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
@Tag("boot3-release")
class OwnRulesTest {
    private static final String SPRING = "spring.cloud.loadbalancer.";
    private static final int CALLS = 60;
    private static final List<String> SERVICES = List.of(
            "own",
            "weighted",
            "hinted",
            "sticky",
            "same",
            "retried",
            "zoned",
            "zoned-and-healthy",
            "zoned-and-failing",
            "rolled-out",
            "pinned",
            "asynchronous",
            "writing",
            "cached",
            "cached-then-hinted",
            "extended",
            "frozen-list");
    private static final List<Map<String, String>> METADATA = List.of(
            Map.of("weight", "3", "hint", "red", "zone", "a"),
            Map.of("weight", "2", "hint", "blue", "zone", "b"),
            Map.of("weight", "1", "hint", "green", "zone", "b"));

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final Applications ownCluster = new Applications(SPRING + "cache.ttl=1h");
    private final Map<String, List<Backend>> backends = new HashMap<>();
    private ConfigurableApplicationContext plain;
    private ConfigurableApplicationContext ours;
    private ConfigurableApplicationContext discoveryOnly;

    @BeforeAll
    void start() throws IOException {
        List<Instance> instances = new ArrayList<>();
        for (String service : SERVICES) {
            backends.put(service, List.of(Backend.plain(), Backend.plain(), Backend.plain()));
            backends.get(service).get(0).answerWith("500 Internal Server Error");
            for (int i = 0; i < 3; i++) {
                int port = backends.get(service).get(i).port();
                instances.add(
                        Instance.of(service, service + i, "127.0.0.1", port).withMetadata(METADATA.get(i)));
            }
        }
        plain = start(asFixedList(instances));
        ours = start(List.of());
        discoveryOnly = ownCluster.start("caller", Team.class);
        for (ConfigurableApplicationContext caller : List.of(ours, discoveryOnly)) {
            GossipNode node = caller.getBean(GossipNode.class);
            node.discovery().replace(List.of(), instances);
            await().atMost(LIMIT)
                    .until(() -> SERVICES.stream()
                            .allMatch(it -> node.catalog().all(it).size() == 3));
        }
    }

    @AfterAll
    void close() throws IOException {
        applications.close();
        ownCluster.close();
        for (Backend backend : backends.values().stream().flatMap(List::stream).toList()) {
            backend.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "own,      X-None,        none,                      20",
        "hinted,   X-SC-LB-Hint,  red,                       60",
        "hinted,   X-SC-LB-Hint,  blue,                      0",
        "sticky,   Cookie,        sc-lb-instance-id=sticky0, 60",
        "sticky,   Cookie,        sc-lb-instance-id=sticky2, 0"
    })
    void theSameInstancesAreCalledAsWithPlainSpringCloud(String service, String header, String value, int ofTheFirst) {
        List<Integer> expected = call(plain, service, header, value);

        assertThat(expected.get(0)).isEqualTo(ofTheFirst);
        assertThat(call(ours, service, header, value)).isEqualTo(expected);
    }

    @Test
    void weightsApplyUntilAnInstanceFails() {
        Backend heaviest = backends.get("weighted").get(0);
        heaviest.answerWith("200 OK");
        assertThat(call(plain, "weighted")).containsExactly(30, 20, 10);
        // A pause of this JVM looks like a slow answer, after which an instance loses some turns.
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(call(ours, "weighted")).containsExactly(30, 20, 10));

        heaviest.answerWith("500 Internal Server Error");

        assertThat(call(ours, "weighted").get(0)).isLessThan(CALLS / 4);
    }

    @Test
    void aCallerThatPrefersTheSameInstanceKeepsIt() {
        assertThat(call(plain, "same")).containsExactlyInAnyOrder(CALLS, 0, 0);
        assertThat(call(ours, "same")).containsExactlyInAnyOrder(CALLS, 0, 0);
    }

    @Test
    void aRetryGoesToAnotherInstanceAndIsRarelyNeeded() {
        List<Integer> without = call(plain, "retried");
        List<Integer> with = call(ours, "retried");

        assertThat(with.get(1) + with.get(2))
                .isEqualTo(without.get(1) + without.get(2))
                .isEqualTo(CALLS);
        assertThat(with.get(0)).isBetween(1, without.get(0) / 2);
    }

    @Test
    void retriesOfTheApplicationReachEachInstance() {
        beginRollout("rolled-out");

        for (ConfigurableApplicationContext caller : List.of(plain, ours, plain, ours)) {
            assertThat(IntStream.range(0, 3).anyMatch(i -> status(caller, "http://rolled-out/new?time=" + i) == 200))
                    .isTrue();
        }
    }

    @Test
    void aHintStaysWithAnInstanceThatRefusesAsWithPlainSpringCloud() throws IOException {
        backends.get("pinned").get(0).close();

        for (ConfigurableApplicationContext caller : List.of(plain, ours, ours)) {
            assertThatException().isThrownBy(() -> call(caller, "pinned", "X-SC-LB-Hint", "red"));
        }
    }

    @Test
    void aSupplierMayChangeTheListAndTheMetadata() {
        backends.get("writing").get(0).answerWith("200 OK");

        assertThat(call(ours, "writing")).isEqualTo(call(plain, "writing")).containsExactly(0, 0, CALLS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cached", "cached-then-hinted"})
    void aCachedSupplierIsAskedOnceUntilTheInstancesChange(String service) throws IOException {
        backends.get(service).get(0).answerWith("200 OK");
        for (ConfigurableApplicationContext caller : List.of(plain, ours, discoveryOnly)) {
            Cached.lookups.set(0);
            IntStream.range(0, 200).forEach(i -> status(caller, "http://" + service + "/"));
            assertThat(Cached.lookups).hasValue(1);
        }

        for (ConfigurableApplicationContext caller : List.of(ours, discoveryOnly)) {
            try (Backend added = Backend.plain()) {
                caller.getBean(GossipNode.class)
                        .discovery()
                        .register(Instance.of(service, "added", "127.0.0.1", added.port()));
                call(caller, service);
                assertThat(added.arrivals).isNotEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"alias", "alias-by-parent", "extended"})
    void aCachedSupplierFollowsTheOtherServiceThatItLooksUp(String alias) throws IOException {
        try (Backend first = Backend.plain();
                Backend second = Backend.plain()) {
            for (Backend added : List.of(first, second)) {
                ours.getBean(GossipNode.class)
                        .discovery()
                        .register(Instance.of(alias + "-target", "at-" + added.port(), "127.0.0.1", added.port()));

                IntStream.range(0, CALLS).forEach(i -> status(ours, "http://" + alias + "/"));

                assertThat(added.arrivals).isNotEmpty();
            }
        }
    }

    /** Only the third instance has the new path. */
    private void beginRollout(String service) {
        backends.get(service).subList(0, 2).forEach(it -> it.answerWith("404 Not Found"));
    }

    private static int status(ConfigurableApplicationContext caller, String url) {
        RestClient client = caller.getBean(RestClient.Builder.class).build();
        return client.get()
                .uri(url)
                .exchange((sent, answer) -> answer.getStatusCode().value());
    }

    @Test
    void callsStayInAHealthyZone() {
        backends.get("zoned-and-healthy").get(0).answerWith("404 Not Found");

        assertThat(call(ours, "zoned-and-healthy"))
                .isEqualTo(call(plain, "zoned-and-healthy"))
                .containsExactly(CALLS, 0, 0);
    }

    @Test
    void callsLeaveAZoneWhoseInstancesAreAllSick() {
        assertThat(call(plain, "zoned")).containsExactly(CALLS, 0, 0);

        assertThat(call(ours, "zoned").get(0)).isBetween(5, CALLS / 4);
    }

    @Test
    void callsReturnToTheirZoneIfTheOthersAreSickToo() {
        backends.get("zoned-and-failing").forEach(it -> it.answerWith("500 Internal Server Error"));

        assertThat(call(ours, "zoned-and-failing").get(0)).isBetween(CALLS - 10, CALLS - 2);
    }

    @Test
    void anOwnBalancerGetsNoLastResortWhileThereIsAHealthyInstance() throws IOException {
        try (Backend spare = Backend.plain()) {
            Instance lastResort = addLastResort("own", spare);

            assertThat(call(ours, "own")).containsOnly(CALLS / 3);
            assertThat(spare.arrivals).isEmpty();

            ours.getBean(GossipNode.class).discovery().deregister(lastResort);
        }
    }

    @Test
    void anOwnSupplierGetsTheLastResortOnceNoHealthyInstanceIsLeft() throws IOException {
        try (Backend spare = Backend.plain()) {
            GossipDiscovery node = ours.getBean(GossipNode.class).discovery();
            List<Instance> healthy = node.select("asynchronous").instances();
            Instance lastResort = addLastResort("asynchronous", spare);
            healthy.forEach(node::deregister);
            await().atMost(LIMIT).until(() -> node.catalog().all("asynchronous").size() == 1);

            call(ours, "asynchronous");

            assertThat(spare.arrivals).hasSize(CALLS);
            node.replace(List.of(lastResort.key()), healthy);
            await().atMost(LIMIT)
                    .until(() -> node.select("asynchronous").instances().equals(healthy));
        }
    }

    private Instance addLastResort(String service, Backend backend) {
        GossipDiscovery node = ours.getBean(GossipNode.class).discovery();
        Instance instance =
                Instance.of(service, "spare", "127.0.0.1", backend.port()).withStatus(InstanceStatus.DRAINING);
        node.register(instance);
        await().atMost(LIMIT).until(() -> node.catalog().all(service).size() == 4);
        return instance;
    }

    private List<Integer> call(ConfigurableApplicationContext caller, String service) {
        return call(caller, service, "X-None", "none");
    }

    /** Returns how many requests each instance has got. */
    private List<Integer> call(ConfigurableApplicationContext caller, String service, String header, String value) {
        backends.get(service).forEach(it -> it.arrivals.clear());
        RestClient client = caller.getBean(RestClient.Builder.class).build();
        for (int i = 0; i < CALLS; i++) {
            client.get()
                    .uri("http://" + service + "/")
                    .header(header, value)
                    .exchange((sent, answer) -> answer.getStatusCode());
        }
        return backends.get(service).stream().map(it -> it.arrivals.size()).toList();
    }

    private ConfigurableApplicationContext start(List<String> properties) {
        List<String> all = new ArrayList<>(properties);
        all.add(SPRING + "zone=a");
        all.add(SPRING + "cache.ttl=1h");
        all.add(SPRING + "retry.enabled=true");
        all.add(SPRING + "clients.retried.retry.retryable-status-codes=500");
        all.add(SPRING + "clients.weighted.configurations=weighted");
        all.add(SPRING + "clients.sticky.configurations=request-based-sticky-session");
        all.add(SPRING + "clients.same.configurations=same-instance-preference");
        all.add(SPRING + "clients.zoned.configurations=zone-preference");
        all.add(SPRING + "clients.zoned-and-healthy.configurations=zone-preference");
        all.add(SPRING + "clients.zoned-and-failing.configurations=zone-preference");
        return applications.start("caller", Team.class, all.toArray(String[]::new));
    }

    private static List<String> asFixedList(List<Instance> instances) {
        List<String> properties = new ArrayList<>(List.of("gossip.discovery.enabled=false"));
        for (int i = 0; i < instances.size(); i++) {
            Instance instance = instances.get(i);
            String prefix =
                    "spring.cloud.discovery.client.simple.instances.%s[%d].".formatted(instance.service(), i % 3);
            properties.add(prefix + "instance-id=" + instance.id());
            properties.add(prefix + "uri=http://127.0.0.1:" + instance.port());
            instance.metadata().forEach((key, value) -> properties.add(prefix + "metadata." + key + "=" + value));
        }
        return properties;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @LoadBalancerClients({
        @LoadBalancerClient(name = "own", configuration = OwnBalancer.class),
        @LoadBalancerClient(name = "hinted", configuration = Hints.class),
        @LoadBalancerClient(name = "pinned", configuration = Hints.class),
        @LoadBalancerClient(name = "asynchronous", configuration = OnAnotherThread.class),
        @LoadBalancerClient(name = "cached", configuration = Cached.class),
        @LoadBalancerClient(name = "cached-then-hinted", configuration = Cached.class),
        @LoadBalancerClient(name = "alias", configuration = Alias.class),
        @LoadBalancerClient(name = "alias-by-parent", configuration = Alias.class),
        @LoadBalancerClient(name = "extended", configuration = Alias.class),
        @LoadBalancerClient(name = "writing", configuration = Writing.class),
        @LoadBalancerClient(name = "frozen-list", configuration = FirstListOnly.class)
    })
    static class Team {
        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory());
        }
    }

    /** Has the class of Spring Cloud's default, but is the team's own choice. */
    static class OwnBalancer {
        @Bean
        ReactorLoadBalancer<ServiceInstance> reactorServiceInstanceLoadBalancer(
                ObjectProvider<ServiceInstanceListSupplier> supplier) {
            return new RoundRobinLoadBalancer(supplier, "own");
        }
    }

    static class OnAnotherThread {
        @Bean
        ServiceInstanceListSupplier asynchronous(ConfigurableApplicationContext context) {
            return afterDiscovery(context, lists -> lists.subscribeOn(Schedulers.boundedElastic()));
        }
    }

    static class FirstListOnly {
        @Bean
        ServiceInstanceListSupplier firstListOnly(ConfigurableApplicationContext context) {
            AtomicReference<List<ServiceInstance>> first = new AtomicReference<>();
            return afterDiscovery(
                    context, lists -> lists.map(it -> first.updateAndGet(known -> known == null ? it : known)));
        }
    }

    static class Cached {

        static final AtomicInteger lookups = new AtomicInteger();

        @Bean
        ServiceInstanceListSupplier cached(ConfigurableApplicationContext context) {
            var source = afterDiscovery(context, lists -> lists.doOnNext(any -> lookups.incrementAndGet()));
            var cached = ServiceInstanceListSupplier.builder().withBase(source).withCaching();
            return (source.getServiceId().endsWith("hinted") ? cached.withHints() : cached).build(context);
        }
    }

    /** Adds the instances of another service to those of the called name, if that has any. */
    static class Alias {
        @Bean
        ServiceInstanceListSupplier alias(ConfigurableApplicationContext context) {
            String name = LoadBalancerClientFactory.getName(context.getEnvironment());
            DiscoveryClient client =
                    (name.endsWith("parent") ? context.getParent() : context).getBean(DiscoveryClient.class);
            UnaryOperator<List<ServiceInstance>> extend =
                    own -> Stream.concat(own.stream(), client.getInstances(name + "-target").stream())
                            .toList();
            return ServiceInstanceListSupplier.builder()
                    .withBase(afterDiscovery(context, lists -> lists.map(extend)))
                    .withCaching()
                    .build(context);
        }
    }

    static class Writing {
        @Bean
        ServiceInstanceListSupplier writing(ConfigurableApplicationContext context) {
            return afterDiscovery(context, lists -> lists.map(Writing::lightest));
        }

        private static List<ServiceInstance> lightest(List<ServiceInstance> found) {
            found.forEach(it -> it.getMetadata().put("rank", it.getMetadata().get("weight")));
            found.sort(Comparator.comparing(it -> it.getMetadata().get("rank")));
            return List.of(found.get(0));
        }
    }

    private static ServiceInstanceListSupplier afterDiscovery(
            ConfigurableApplicationContext context, UnaryOperator<Flux<List<ServiceInstance>>> rule) {
        return new DelegatingServiceInstanceListSupplier(ServiceInstanceListSupplier.builder()
                .withBlockingDiscoveryClient()
                .build(context)) {
            @Override
            public Flux<List<ServiceInstance>> get() {
                return rule.apply(delegate.get());
            }
        };
    }

    static class Hints {
        @Bean
        ServiceInstanceListSupplier hinted(ConfigurableApplicationContext context) {
            return ServiceInstanceListSupplier.builder()
                    .withBlockingDiscoveryClient()
                    .withHints()
                    .build(context);
        }
    }
}
