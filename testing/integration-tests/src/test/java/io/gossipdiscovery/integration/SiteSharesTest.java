package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.routing.Outcome;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.CollectionUtils;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Which site the load balancer chooses, with each of its configurations. */
class SiteSharesTest {
    private static final int CALLS = 240;

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext context;
    private GossipDiscovery node;

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @CsvSource({
        "adaptive, default",
        "round-robin, default",
        "adaptive, zone-preference",
        "round-robin, zone-preference"
    })
    void eachMissingInstanceSendsASixthOfTheCallsAway(String choice, String mode) {
        start(
                "gossip.discovery.load-balancer.choice=" + choice,
                "spring.cloud.loadbalancer.configurations=" + mode);
        for (boolean hasIngress : List.of(false, true)) {
            for (int here = 0; here <= 6; here++) {
                announce("orders", here, hasIngress);

                List<ServiceInstance> chosen = choose("orders", "");

                List<ServiceInstance> near =
                        chosen.stream().filter(it -> !ServiceInstances.isRemote(it)).toList();
                assertThat(100.0 * near.size() / CALLS)
                        .as("%d here, ingress: %s", here, hasIngress)
                        .isCloseTo(100.0 * here / 6, within(2.0));
                if (mode.equals("zone-preference")) {
                    assertThat(near).allMatch(it -> it.getMetadata().get("zone").equals("a"));
                }
                if (here == 0 && !hasIngress) {
                    assertThat(Set.copyOf(chosen)).as("a zone there is not ours").hasSize(6);
                }
            }
        }
    }

    @Test
    void anIngressDoesNotSwitchTheAdaptiveChoiceOff() {
        start();
        announce("orders", 2, true);
        choose("orders", "");
        var caller =
                context.getBean(ApplicationRouting.class).caller("orders").orElseThrow().caller();
        List<ServiceInstance> listed =
                context.getBean(DiscoveryClient.class).getInstances("orders");
        for (int i = 0; i < 20; i++) {
            long now = System.nanoTime();
            caller.start(listed.get(1), now).end(Outcome.SUCCESS, now);
            caller.start(listed.get(0), now).end(Outcome.DECLINED, now);
        }

        assertThat(choose("orders", ""))
                .filteredOn(it -> it.getInstanceId().equals("near-1"))
                .hasSizeLessThan(CALLS / 12);
    }

    @Test
    void aRetryLeavesTheOnlyInstanceOfTheZone() {
        start("spring.cloud.loadbalancer.configurations=zone-preference");
        announce("orders", 1, false);
        RetryableRequestContext retry =
                new RetryableRequestContext(
                        context.getBean(DiscoveryClient.class).getInstances("orders").get(0));
        LoadBalancerClient client = context.getBean(LoadBalancerClient.class);

        assertThat(
                        Stream.generate(() -> client.choose("orders", new DefaultRequest<>(retry)))
                                .limit(12))
                .allMatch(ServiceInstances::isRemote);
    }

    @Test
    void aRetryLeavesTheOtherSiteThatHasFailed() {
        start();
        announce("orders", 2, false);
        RetryableRequestContext retry =
                new RetryableRequestContext(
                        context.getBean(DiscoveryClient.class).getInstances("orders").get(5));
        LoadBalancerClient client = context.getBean(LoadBalancerClient.class);

        assertThat(
                        Stream.generate(() -> client.choose("orders", new DefaultRequest<>(retry)))
                                .limit(12))
                .noneMatch(ServiceInstances::isRemote);
    }

    @Test
    void aSessionStaysInItsSite() {
        start("spring.cloud.loadbalancer.configurations=request-based-sticky-session");
        announce("orders", 2, true);

        for (String id : List.of("near-1", "ingress-3--us")) {
            assertThat(choose("orders", id))
                    .extracting(ServiceInstance::getInstanceId)
                    .containsOnly(id);
        }
    }

    private void start(String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("gossip.discovery.zone=a");
        context =
                applications.start(
                        WebApplicationType.NONE,
                        "caller",
                        Application.class,
                        all.toArray(String[]::new));
        node = context.getBean(GossipNode.class).discovery();
        node.held()
                .announce(
                        new SiteLink(
                                "eu",
                                "us",
                                0,
                                SiteLink.State.LINKED,
                                Instant.EPOCH,
                                Duration.ZERO,
                                ""));
    }

    /** Both sites have the zones a and b. */
    private void announce(String service, int here, boolean hasIngress) {
        int there = hasIngress ? 1 : 6;
        node.held().all().stream().map(Instance::key).forEach(node.held()::release);
        for (int i = 1; i <= there; i++) {
            node.held()
                    .hold(
                            Instance.of(service, "far-" + i, "127.0.1.1", i)
                                    .withRemote(new Instance.Remote("us", true, true, 6 / there))
                                    .withMetadata(Map.of("zone", i % 2 == 1 ? "a" : "b")),
                            Holding.ELSEWHERE);
        }
        for (int i = 1; i <= here; i++) {
            node.held()
                    .hold(
                            Instance.of(service, "near-" + i, "127.0.0.1", i)
                                    .withMetadata(
                                            Map.of(
                                                    Site.MIN_INSTANCES,
                                                    "6",
                                                    "zone",
                                                    i % 2 == 1 ? "a" : "b")),
                            Holding.ELSEWHERE);
        }
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () ->
                                Stream.of(service, service + "--us")
                                        .flatMap(it -> node.catalog().all(it).stream())
                                        .map(CatalogEntry::instance)
                                        .toList()
                                        .equals(node.held().all()));
    }

    private List<ServiceInstance> choose(String service, String cookie) {
        LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
        RequestData data =
                new RequestData(
                        HttpMethod.GET,
                        URI.create("http://" + service),
                        new HttpHeaders(),
                        CollectionUtils.toMultiValueMap(
                                Map.of("sc-lb-instance-id", List.of(cookie))),
                        Map.of());
        return Stream.generate(
                        () ->
                                client.choose(
                                        service,
                                        new DefaultRequest<>(new RequestDataContext(data))))
                .limit(CALLS)
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
