package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** Spring's {@code health-check} configuration keeps a list of its own. */
@Tag("slow")
@Tag("boot3")
class HealthCheckConfigurationTest {

    @Test
    void theCheckedListFollowsARolloutWithinTheDrain() {
        try (Applications applications = new Applications()) {
            int oldPort = Applications.port(applications.start("old"));
            int newPort = Applications.port(applications.start("new"));
            ConfigurableApplicationContext shop = applications.start(
                    "shop",
                    "spring.cloud.loadbalancer.configurations=health-check",
                    "spring.cloud.loadbalancer.clients.stock.health-check.interval=1m");
            GossipDiscovery node = shop.getBean(GossipNode.class).discovery();
            LoadBalancerClient client = shop.getBean(LoadBalancerClient.class);
            node.register(Instance.of("stock", "stock-1", "127.0.0.1", oldPort));
            assertThat(client.choose("stock").getPort()).isEqualTo(oldPort);

            node.register(Instance.of("stock", "stock-1", "127.0.0.1", newPort));

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> client.choose("stock").getPort() == newPort);
            GossipDiscoveryProperties defaults = new Binder(new MapConfigurationPropertySource())
                    .bindOrCreate("any", GossipDiscoveryProperties.class);
            assertThat(shop.getBean(LoadBalancerClientFactory.class)
                            .getProperties("stock")
                            .getHealthCheck()
                            .getRefetchInstancesInterval())
                    .isLessThan(defaults.shutdown().drain());
        }
    }
}
