package io.gossipdiscovery.spring.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.calls.GossipCallsAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** How often callers ask the old registry, and what they call while it fails. */
@Tag("slow")
class OldRegistryOutageTest {

    private static final int OLD_PORT = 8080;

    @ParameterizedTest
    @CsvSource({"false, 1h", "true, 1h", "false, 1ns", "true, 1ns"})
    void theLastAnswerOutlastsTheRegistryAndChangesOfTheCatalog(boolean hasLoadBalancer, String ttl) {
        try (ConfigurableApplicationContext caller = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(
                        "--spring.application.name=shop",
                        "--gossip.discovery.enabled=true",
                        "--gossip.discovery.registration.enabled=false",
                        "--spring.autoconfigure.exclude="
                                + (hasLoadBalancer ? "" : GossipCallsAutoConfiguration.class.getName()),
                        "--gossip.discovery.load-balancer.enabled=" + hasLoadBalancer,
                        "--eureka.client.enabled=false",
                        "--spring.cloud.discovery.reactive.enabled=false",
                        "--spring.cloud.loadbalancer.cache.ttl=" + ttl)) {
            OldRegistry old = caller.getBean(OldRegistry.class);
            assertThat(portsOf200Calls(caller)).containsOnly(OLD_PORT);
            if (ttl.equals("1h")) {
                assertThat(old.lookups).hasValue(1);
            }

            old.isDown = true;
            caller.getBean(GossipNode.class).discovery().register(Instance.of("stock", "new", "127.0.0.1", 9090));

            assertThat(portsOf200Calls(caller)).containsOnly(OLD_PORT, 9090);

            caller.getBean(GossipNode.class).discovery().register(Instance.of("billing", "b", "127.0.0.1", OLD_PORT));

            await().untilAsserted(() -> assertThat(portsOf200Calls(caller)).containsOnly(9090));
        }
    }

    @Test
    void anApplicationThatTheOldRegistryListsBecomesReadyWithoutItsSeeds() {
        try (ConfigurableApplicationContext alone = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(
                        "--spring.application.name=shop",
                        "--gossip.discovery.enabled=true",
                        "--gossip.discovery.registration.port=8080",
                        "--gossip.discovery.cluster=alone",
                        "--gossip.discovery.bind.port=0",
                        "--gossip.discovery.seeds=127.0.0.1:1",
                        "--eureka.client.enabled=false",
                        "--spring.cloud.discovery.reactive.enabled=false")) {
            assertThat(alone.getBean(GossipNode.class).discovery().registered()).hasSize(1);
            assertThat(alone.getBean(ApplicationAvailability.class).getReadinessState())
                    .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    private static List<Integer> portsOf200Calls(ApplicationContext caller) {
        LoadBalancerClient balancer = caller.getBean(LoadBalancerClient.class);
        return Stream.generate(() -> balancer.choose("stock").getPort())
                .limit(200)
                .toList();
    }

    static class OldRegistry implements DiscoveryClient {
        final AtomicInteger lookups = new AtomicInteger();
        volatile boolean isDown;

        @Override
        public List<ServiceInstance> getInstances(String service) {
            lookups.incrementAndGet();
            if (isDown) {
                throw new IllegalStateException("The registry is down");
            }
            return List.of(new DefaultServiceInstance("old", service, "127.0.0.1", OLD_PORT, false));
        }

        @Override
        public List<String> getServices() {
            return List.of("stock");
        }

        @Override
        public String description() {
            return "The old registry";
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(OldRegistry.class)
    static class Shop {}
}
