package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Which site the load balancer chooses, with each of its configurations. */
class SiteSharesTest {
    private static final int CALLS = 240;

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private ConfigurableApplicationContext context;
    private GossipDiscovery node;

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @CsvSource({"adaptive, default", "round-robin, default", "adaptive, zone-preference", "round-robin, zone-preference"
    })
    void callsLeaveOnlyASiteWithoutInstances(String choice, String mode) {
        start("gossip.discovery.load-balancer.choice=" + choice, "spring.cloud.loadbalancer.configurations=" + mode);
        for (boolean hasIngress : List.of(false, true)) {
            for (int here = 0; here <= 2; here++) {
                register("orders", here, hasIngress);

                List<ServiceInstance> chosen = choose("orders");

                List<ServiceInstance> near = chosen.stream()
                        .filter(it -> !ServiceInstances.isRemote(it))
                        .toList();
                assertThat(near).as("%d here, ingress: %s", here, hasIngress).hasSize(here == 0 ? 0 : CALLS);
                if (mode.equals("zone-preference")) {
                    assertThat(near).allMatch(it -> it.getMetadata().get("zone").equals("a"));
                }
                if (here == 0 && !hasIngress) {
                    assertThat(Set.copyOf(chosen))
                            .as("a zone there is not ours")
                            .hasSize(6);
                }
            }
        }
    }

    private void start(String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("gossip.discovery.zone=a");
        context = applications.start(WebApplicationType.NONE, "caller", Application.class, all.toArray(String[]::new));
        node = context.getBean(GossipNode.class).discovery();
        node.externalInstances()
                .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
    }

    /** Both sites have the zones a and b. */
    private void register(String service, int here, boolean hasIngress) {
        int there = hasIngress ? 1 : 6;
        node.externalInstances().all().stream().map(Instance::key).forEach(node.externalInstances()::release);
        for (int i = 1; i <= there; i++) {
            node.externalInstances()
                    .register(
                            Instance.of(service, "far-" + i, "127.0.1.1", i)
                                    .withRemote(new Instance.Remote("us", true, true, 6 / there))
                                    .withMetadata(Map.of("zone", i % 2 == 1 ? "a" : "b")),
                            ExternalState.ELSEWHERE);
        }
        for (int i = 1; i <= here; i++) {
            node.externalInstances()
                    .register(
                            Instance.of(service, "near-" + i, "127.0.0.1", i)
                                    .withMetadata(Map.of("zone", i % 2 == 1 ? "a" : "b")),
                            ExternalState.ELSEWHERE);
        }
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> Stream.of(service, service + "--us")
                        .flatMap(it -> node.catalog().all(it).stream())
                        .map(CatalogEntry::instance)
                        .toList()
                        .equals(node.externalInstances().all()));
    }

    private List<ServiceInstance> choose(String service) {
        LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
        return Stream.generate(() -> client.choose(service)).limit(CALLS).toList();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
