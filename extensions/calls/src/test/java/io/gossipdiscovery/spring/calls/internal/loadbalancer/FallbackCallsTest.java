package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.applications.FullBacklog;
import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.node.NodeDiagnostics;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.spring.discovery.InstanceFilter;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException.NotFound;
import org.springframework.web.client.RestClient;

/**
 * When calls go to the address in {@code load-balancer.fallback}. By default, no call is retried.
 */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class FallbackCallsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Applications APPLICATIONS = new Applications(Applications.LOAD_BALANCER);
    private static final AtomicInteger SERVICES = new AtomicInteger();

    // The nodes of these servers are in no cluster with the callers.
    private static Provider platform;
    private static Provider pod;

    private static ConfigurableApplicationContext caller;
    private static ConfigurableApplicationContext withClosedFallback;

    private final String service = "orders-" + SERVICES.incrementAndGet();
    private final Instance instance = Instance.of(service, "pod", "127.0.0.1", pod.instance.port());

    @Test
    void withAFallbackAnApplicationBecomesReadyWithoutItsSeeds() {
        ConfigurableApplicationContext alone = APPLICATIONS.start(
                "alone",
                "gossip.discovery.seeds=127.0.0.1:1",
                "gossip.discovery.load-balancer.fallback=http://{service}");

        assertThat(alone.getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
    }

    /** The instances that a plain fallback must not lead to. */
    enum Restriction {
        OUT_OF_SERVICE(it -> it.withStatus(InstanceStatus.OUT_OF_SERVICE)),
        FILTERED(it -> it.withMetadata(Map.of("canary", "true"))),
        SECURE(it -> it.withSecure(true)),
        HTTPS_SCHEME(it -> it.withMetadata(Map.of("scheme", "https"))),
        API_VERSION(it -> it.withMetadata(Map.of("API_VERSION", "2.0")));

        final UnaryOperator<Instance> change;

        Restriction(UnaryOperator<Instance> change) {
            this.change = change;
        }

        /** TLS and API versions describe the service, whereas the others concern one instance. */
        boolean outlivesInstance() {
            return this != OUT_OF_SERVICE && this != FILTERED;
        }
    }

    @BeforeAll
    static void start() {
        platform = new Provider("any", "platform", "other", "");
        pod = new Provider("any", "pod", "other", "");
        caller = start("http://127.0.0.1:" + platform.instance.port());
        withClosedFallback = start("http://127.0.0.1:1");
    }

    private static ConfigurableApplicationContext start(String fallback) {
        return APPLICATIONS.start(
                "caller",
                new Class<?>[] {Clients.class, Filter.class},
                "gossip.discovery.load-balancer.fallback=" + fallback,
                "spring.cloud.loadbalancer.retry.enabled=false",
                "spring.cloud.discovery.client.simple.instances.fixed[0].uri=http://127.0.0.1:" + pod.instance.port(),
                "management.endpoints.web.exposure.include=gossip");
    }

    @AfterAll
    static void stop() {
        APPLICATIONS.close();
        platform.close();
        pod.close();
    }

    @ParameterizedTest
    @EnumSource
    void callsUseTheFallbackBeforeAServiceRegistersAndAfterItDeregisters(Caller kind) {
        var client = kind.in(caller);
        String url = "http://" + service + "/";
        assertThat(client.apply(url)).isEqualTo("platform");
        await().atMost(LIMIT)
                .ignoreException(NotFound.class)
                .until(() -> shownState(caller).equals("FALLBACK"));
        assertThat(balancer(caller).hasFallenBack()).isFalse();
        assertThat(caller.getBean(DiscoveryClient.class).getInstances(service)).isEmpty();
        assertThat(caller.getBean(DiscoveryClient.class).getServices()).doesNotContain(service);

        node(caller).register(instance.withStatus(InstanceStatus.STARTING));
        assertThat(client.apply(url)).isEqualTo("platform");
        node(caller).register(instance);
        assertThat(client.apply(url)).isEqualTo("pod");
        await().atMost(LIMIT)
                .ignoreException(NotFound.class)
                .until(() -> shownState(caller).equals("CALLABLE"));

        node(caller).register(instance.withStatus(InstanceStatus.DRAINING));
        await().atMost(LIMIT).until(() -> client.apply(url).equals("platform"));
        node(caller).deregister(instance);
        assertThat(client.apply(url)).isEqualTo("platform");
        await().atMost(LIMIT).until(balancer(caller)::hasFallenBack);
    }

    @Test
    void theFallbackReplacesAnInstanceThatRefusesConnections() {
        node(caller).register(instance.withPort(1));

        assertThatThrownBy(() -> call(caller)).hasMessageContaining("I/O error");
        assertThat(call(caller)).isEqualTo("platform");
    }

    @Test
    void usingTheFallbackAfterErrorsIsNotReportedAsASeparateProblem() throws IOException {
        node(caller).register(instance);
        Callable<String> call = this::callFailingPod;
        ConditionFactory calling = await().atMost(LIMIT).pollInterval(Duration.ofMillis(5));
        calling.until(call, "fallback"::equals);
        calling.until(call, "pod"::equals); // a recovery trial
        assertThat(shownState(caller)).isEqualTo("FALLBACK");
        for (int i = 0; i < 100; i++) {
            callFailingPod();
        }
        calling.until(call, "fallback"::equals);

        NodeDiagnostics diagnostics =
                caller.getBean(NodeLifecycle.class).discovery().diagnostics();
        assertThat(diagnostics.diagnose().problems())
                .filteredOn(it -> it.services().contains(service))
                .allMatch(it -> it.kind() == ProblemKind.CALLS_FAIL);
        assertThat(shownState(caller)).isEqualTo("FALLBACK");
    }

    /** Makes a call that succeeds only at the fallback, and returns the id of the instance. */
    private String callFailingPod() throws IOException {
        StringBuilder id = new StringBuilder();
        caller.getBean(LoadBalancerClient.class).execute(service, it -> {
            id.append(it.getInstanceId());
            HttpStatus status = balancer(caller).isFallback(it) ? HttpStatus.OK : HttpStatus.BAD_GATEWAY;
            return new ResponseData(status, null, null, null);
        });
        return id.toString();
    }

    @Test
    void aFallbackThatRefusesConnectionsTakesNoCallFromALastResort() {
        node(withClosedFallback).register(instance.withStatus(InstanceStatus.DRAINING));

        assertThat(Stream.generate(() -> call(withClosedFallback)).limit(100)).containsOnly("pod");
    }

    @Test
    void aMisspelledNameIsStillShownAsUnknown() {
        assertThatThrownBy(() -> call(withClosedFallback)).hasMessageContaining("I/O error");

        assertThat(shownState(withClosedFallback)).isEqualTo("UNKNOWN");
    }

    @ParameterizedTest
    @EnumSource
    void anInstanceThatStoppedBeforeTheFirstCallCanStillDisableTheFallback(Restriction restriction) {
        node(caller).register(restriction.change.apply(instance));
        node(caller).awaitVisible(1, LIMIT).join();
        node(caller).deregister(instance);
        node(caller).awaitVisible(1, LIMIT).join();

        assertThat(chosen(service)).isEqualTo(restriction.outlivesInstance() ? "none" : "fallback");
    }

    @ParameterizedTest
    @EnumSource
    void inEachStatusOnlyARestrictionRulesTheFallbackOut(Restriction restriction) {
        for (InstanceStatus status : EnumSet.complementOf(EnumSet.of(InstanceStatus.OUT_OF_SERVICE))) {
            node(caller).register(instance.withStatus(status));
            assertThat(chosen(service)).as("%s", status).isNotEqualTo("none");
            node(caller).register(restriction.change.apply(instance.withStatus(status)));
            assertThat(chosen(service)).as("%s", status).isNotEqualTo("fallback");
        }
    }

    /**
     * The control is a Service that also has a ready pod without gossip, and so answers every call.
     * Only an instance that is out of service on purpose is a reason to do worse.
     */
    @Test
    @Tag("release")
    void afterRandomChangesOnlyAnOutOfServiceInstanceDisablesTheFallback() {
        long seed = Long.getLong("sim.seed", 1);
        Random random = new Random(seed);
        InstanceStatus[] statuses = InstanceStatus.values();
        Map<String, Instance> pods = new TreeMap<>();
        try (Provider peer = peer()) {
            for (int step = 0; step < 60; step++) {
                Instance changed = instance.withId("pod-" + random.nextInt(3))
                        .withStatus(statuses[random.nextInt(statuses.length)])
                        .withMetadata(random.nextInt(5) == 0 ? "canary" : "step", "" + step);
                if (random.nextBoolean()) {
                    pods.put(changed.id(), changed);
                    peer.node.discovery().register(changed);
                } else {
                    pods.remove(changed.id());
                    peer.node.discovery().deregister(changed);
                }
                peer.node.discovery().awaitVisible(1, LIMIT).join();
                String history = "seed %d, step %d: %s".formatted(seed, step, pods.values());
                await(history)
                        .atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> chosen(service), acceptable(pods.values())::contains);
            }
            peer.node.discovery().leave(LIMIT).join();
        }
    }

    private static List<String> acceptable(Collection<Instance> pods) {
        Predicate<Instance> isCanary = it -> it.metadata().containsKey("canary");
        Function<InstanceStatus, List<String>> unfiltered = status -> pods.stream()
                .filter(isCanary.negate().and(it -> it.status() == status))
                .map(Instance::id)
                .toList();
        List<String> up = unfiltered.apply(InstanceStatus.UP);
        if (!up.isEmpty()) {
            return up;
        }
        if (pods.stream().noneMatch(isCanary.or(it -> it.status() == InstanceStatus.OUT_OF_SERVICE))) {
            return List.of("fallback");
        }
        List<String> draining = unfiltered.apply(InstanceStatus.DRAINING);
        return draining.isEmpty() ? List.of("none") : draining;
    }

    private static Provider peer() {
        GossipNode seed = caller.getBean(GossipNode.class);
        return new Provider(
                "other",
                "other",
                seed.cluster(),
                seed.discovery().self().address().toString());
    }

    @Test
    void anUnconfirmedOutOfServiceInstanceDisablesTheFallbackUntilItsPortCloses() {
        try (Provider peer = peer();
                Provider server = new Provider("any", "any", "other", "")) {
            peer.node.discovery().register(instance.withPort(server.instance.port()));
            peer.node
                    .discovery()
                    .register(Restriction.OUT_OF_SERVICE.change.apply(
                            instance.withId("idle").withPort(peer.instance.port())));
            await().atMost(LIMIT)
                    .until(() -> node(caller).catalog().all(service).size() == 2);

            peer.node.close(); // both ports stay open
            await().atMost(LIMIT)
                    .until(() -> node(caller).catalog().all(service).stream().noneMatch(CatalogEntry::isRegistered));

            assertThat(chosen(service)).isEqualTo("pod");
            assertThat(balancer(caller).balancer().offer(CandidateSubset.ALL, System.nanoTime()))
                    .noneMatch(balancer(caller)::isFallback);

            peer.stopServing();
            await().atMost(LIMIT).until(() -> chosen(service).equals("fallback"));
        }
    }

    @Test
    void aSilentInstanceYieldsToTheFallback() throws IOException {
        try (FullBacklog paused = new FullBacklog();
                Provider peer = peer()) {
            peer.node.discovery().register(instance.withPort(paused.port()));
            await().atMost(LIMIT).until(() -> chosen(service).equals("pod"));

            peer.node.close();

            await().atMost(LIMIT)
                    .until(() -> node(caller).select(service).entries().get(0).state() == InstanceState.UNREACHABLE);
            await().atMost(LIMIT).until(() -> chosen(service).equals("fallback"));
            assertThat(Stream.generate(() -> call(caller)).limit(10)).containsOnly("platform");
        }
    }

    @Test
    void theFallbackReturnsWhenACanaryIsRolledBack() {
        try (Provider canary = peer()) {
            canary.node.discovery().register(Restriction.FILTERED.change.apply(instance));
            await().atMost(LIMIT).until(() -> chosen(service).equals("none"));

            canary.node.discovery().leave(LIMIT).join();

            await().atMost(LIMIT).until(() -> chosen(service).equals("fallback"));
        }
    }

    @Test
    void aCallUsesTlsIfEitherItsUrlOrTheTemplateAsksForIt() {
        assertThat(target(caller, "http")).hasScheme("http");
        assertThat(target(caller, "https")).hasScheme("https").hasPort(platform.instance.port());
        try (ConfigurableApplicationContext secure = start("https://{service}")) {
            assertThat(target(secure, "http"))
                    .hasScheme("https")
                    .hasHost(service)
                    .hasPort(443);
        }
    }

    private URI target(ConfigurableApplicationContext from, String scheme) {
        LoadBalancerClient client = from.getBean(LoadBalancerClient.class);
        return client.reconstructURI(client.choose(service), URI.create(scheme + "://" + service + "/"));
    }

    @Test
    void theMetersCountTheEjectionTheRetryAndTheCallsThroughTheFallback() {
        try (ConfigurableApplicationContext retrying = APPLICATIONS.start(
                "caller",
                new Class<?>[] {Clients.class},
                "gossip.discovery.load-balancer.fallback=http://127.0.0.1:" + platform.instance.port(),
                "spring.cloud.loadbalancer.retry.enabled=true")) {
            node(retrying).register(instance.withPort(1));
            ToDoubleFunction<String> count = name -> retrying.getBean(MeterRegistry.class)
                    .get(name)
                    .tag("gossip.service", service)
                    .functionCounter()
                    .count();

            assertThat(Stream.generate(() -> call(retrying)).limit(3)).containsOnly("platform");

            assertThat(count.applyAsDouble("gossip.retries")).isEqualTo(1);
            assertThat(count.applyAsDouble("gossip.fallback.calls")).isEqualTo(3);
            await().atMost(LIMIT)
                    .until(() -> call(retrying).equals("platform") && count.applyAsDouble("gossip.ejections") == 1);
        }
    }

    @Test
    void aFilterCanRejectTheFallback() {
        assertThat(chosen("rejected")).isEqualTo("none");
    }

    @Test
    void fixedAddressesComeFirst() {
        assertThat(Caller.REST_CLIENT.in(caller).apply("http://fixed/")).isEqualTo("pod");
    }

    private String call(ConfigurableApplicationContext from) {
        return Caller.REST_CLIENT.in(from).apply("http://" + service + "/");
    }

    private static String chosen(String service) {
        var instance = caller.getBean(LoadBalancerClient.class).choose(service);
        return instance == null ? "none" : instance.getInstanceId();
    }

    private String shownState(ConfigurableApplicationContext in) {
        String url = "http://127.0.0.1:" + Applications.port(in) + "/actuator/gossip/services/" + service;
        return JsonPath.read(RestClient.create().get().uri(url).retrieve().body(String.class), "state");
    }

    private ServiceBalancer balancer(ConfigurableApplicationContext in) {
        return in.getBean(ServiceBalancers.class).balancer(service).orElseThrow();
    }

    private static GossipDiscovery node(ConfigurableApplicationContext in) {
        return in.getBean(GossipNode.class).discovery();
    }

    @Configuration(proxyBeanMethods = false)
    static class Filter {
        @Bean
        InstanceFilter withoutCanaries() {
            return it -> !it.getMetadata().containsKey("canary")
                    && !it.getServiceId().equals("rejected");
        }
    }
}
