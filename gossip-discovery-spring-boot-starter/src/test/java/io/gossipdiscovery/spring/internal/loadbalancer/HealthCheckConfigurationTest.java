package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Spring's {@code health-check} configuration keeps a list of its own. */
@Tag("slow")
@Tag("boot3")
class HealthCheckConfigurationTest {

    @Test
    void theCheckedListFollowsARolloutLongBeforeTheNextCheck() {
        try (Applications applications = new Applications()) {
            int oldPort = Applications.port(applications.start("old", smallWithEndpoints()));
            int newPort = Applications.port(applications.start("new", smallWithEndpoints()));
            ConfigurableApplicationContext shop = applications.start(
                    "shop",
                    "spring.cloud.loadbalancer.configurations=health-check",
                    "spring.cloud.loadbalancer.clients.stock.health-check.refetch-instances-interval=1m",
                    "spring.cloud.loadbalancer.clients.stock.health-check.interval=1m");
            GossipDiscovery node = shop.getBean(GossipNode.class).discovery();
            LoadBalancerClient client = shop.getBean(LoadBalancerClient.class);
            node.register(Instance.of("stock", "stock-1", "127.0.0.1", oldPort));
            assertThat(client.choose("stock").getPort()).isEqualTo(oldPort);

            node.register(Instance.of("stock", "stock-1", "127.0.0.1", newPort));

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> client.choose("stock").getPort() == newPort);
        }
    }

    @Test
    void aSlowCheckIsNotCancelled() throws IOException {
        HttpServer slow = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        slow.createContext(
                "/",
                exchange -> CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS)
                        .execute(() -> {
                            try (exchange) {
                                exchange.sendResponseHeaders(200, -1);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        }));
        slow.start();
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext shop =
                    applications.start("shop", "spring.cloud.loadbalancer.configurations=health-check");
            shop.getBean(GossipNode.class)
                    .discovery()
                    .register(Instance.of(
                            "stock", "stock-1", "127.0.0.1", slow.getAddress().getPort()));

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> shop.getBean(LoadBalancerClient.class).choose("stock") != null);
        } finally {
            slow.stop(0);
        }
    }
}
