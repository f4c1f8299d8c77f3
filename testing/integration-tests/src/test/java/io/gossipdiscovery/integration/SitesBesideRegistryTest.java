package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** An application that still reads another registry, in a site that fails over. */
class SitesBesideRegistryTest {
    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final ConfigurableApplicationContext context = applications.start(
            WebApplicationType.NONE,
            "caller",
            Application.class,
            "spring.cloud.discovery.reactive.enabled=false",
            "spring.cloud.loadbalancer.cache.enabled=false");
    private final GossipDiscovery node = context.getBean(GossipNode.class).discovery();
    private final OldRegistry old = context.getBean(OldRegistry.class);

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void anotherSiteGetsCallsOnlyIfNeitherRegistryHasAWorkingInstance() {
        node.externalInstances()
                .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
        register(Instance.of("orders", "far", "127.0.0.1", 1)
                .withMetadata(Map.of("gossip-id", "x"))
                .withRemote(new Instance.Remote("us", true, true, 9)));
        assertThat(ids("orders")).containsExactly("far--us");

        old.instances = List.of(their("old", 1)); // at the same address, but no twin
        assertThat(ids("orders")).containsExactly("old");
        assertThat(ids("orders--eu")).containsExactly("old");
        assertThat(ids("orders--us")).containsExactly("far");

        // Both registries list the only local instance, which has failed.
        Instance near = Instance.of("orders", "near", "127.0.0.1", 2);
        register(near);
        old.instances = List.of(their("twin", 2));
        LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);
        assertThat(balancer.choose("orders").getInstanceId()).isEqualTo("twin");
        assertThatIOException().isThrownBy(() -> balancer.execute("orders", this::connect));
        assertThat(balancer.choose("orders").getInstanceId()).isEqualTo("far--us");
    }

    @Test
    void callsFailoverIfTheOtherRegistryTakesOutTheLastInstance() {
        node.externalInstances()
                .announce(new SiteLink("eu", "us", 0, SiteLink.State.LINKED, Instant.EPOCH, Duration.ZERO, ""));
        register(Instance.of("orders", "far", "127.0.0.1", 1).withRemote(new Instance.Remote("us", true, true, 0)));
        Map<String, String> id = Map.of("gossip-id", "x");
        register(Instance.of("orders", "near", "127.0.0.1", 2).withMetadata(id));
        old.instances = List.of(new DefaultServiceInstance("twin", "orders", "host", 2, false, id));
        assertThat(ids("orders")).containsExactly("twin");

        old.instances = List.of();

        assertThat(ids("orders")).containsExactly("far--us");
    }

    /** The old version has only the other registry, which goes on listing it after its end. */
    @Test
    void aRolloutFailsOneCallForTheInstanceThatHasStopped() throws IOException {
        LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);
        try (Backend oldVersion = Backend.plain();
                Backend newVersion = Backend.plain()) {
            old.instances = List.of(their("old", oldVersion.refusingPort()));
            node.register(Instance.of("orders", "new", "127.0.0.1", newVersion.port())
                    .withMetadata(Map.of("gossip-id", "x"))
                    .withStatus(InstanceStatus.STARTING));
            await().atMost(Http.LIMIT).until(() -> !node.catalog().all("orders").isEmpty());
            node.register(node.registered().get(0).withStatus(InstanceStatus.UP));
            await().atMost(Http.LIMIT)
                    .until(() -> !node.select("orders").instances().isEmpty());
            assertThat(balancer.choose("orders").getInstanceId()).isEqualTo("old");

            assertThatIOException().isThrownBy(() -> balancer.execute("orders", this::connect));

            for (int i = 0; i < 20; i++) {
                assertThat(balancer.execute("orders", this::connect)).isEqualTo("new");
            }
        }
    }

    private String connect(ServiceInstance instance) throws IOException {
        new Socket(instance.getHost(), instance.getPort()).close();
        return instance.getInstanceId();
    }

    private void register(Instance instance) {
        node.externalInstances().register(instance, ExternalState.ELSEWHERE);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.select(instance.service()).instances().contains(instance));
    }

    private List<String> ids(String service) {
        return context.getBean(DiscoveryClient.class).getInstances(service).stream()
                .map(ServiceInstance::getInstanceId)
                .toList();
    }

    private static ServiceInstance their(String id, int port) {
        return new DefaultServiceInstance(id, "orders", "127.0.0.1", port, false);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        OldRegistry oldRegistry() {
            return new OldRegistry();
        }
    }

    static final class OldRegistry implements DiscoveryClient {
        volatile List<ServiceInstance> instances = List.of();

        @Override
        public String description() {
            return "old";
        }

        @Override
        public List<ServiceInstance> getInstances(String service) {
            return service.equals("orders") ? instances : List.of();
        }

        @Override
        public List<String> getServices() {
            return List.of("orders");
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
