package io.gossipdiscovery.spring.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedFirstCheckIsRepeatedLongBeforeTheNextRegularOne(boolean isReactive) throws IOException {
        AtomicInteger checks = new AtomicInteger();
        HttpServer starting = server(exchange -> answer(exchange, checks.incrementAndGet() <= 2 ? 503 : 200));
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext shop = startShop(applications, isReactive);
            register(shop, starting);

            await().atMost(Duration.ofSeconds(30)).until(() -> !listed(shop).isEmpty());
            assertThat(checks).hasValue(3);
        } finally {
            starting.stop(0);
        }
    }

    @Test
    void anInstanceThatStopsLeavesTheListWhileTheChecksOfTheOthersHang() throws IOException {
        AtomicBoolean hangs = new AtomicBoolean();
        HttpServer staying = server(exchange -> {
            if (!hangs.get()) {
                answer(exchange, 200);
            }
        });
        HttpServer stopping = server(exchange -> answer(exchange, 200));
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext shop = startShop(applications, false);
            register(shop, staying);
            Instance instance = register(shop, stopping);
            await().atMost(Duration.ofSeconds(30)).until(() -> listed(shop).size() == 2);
            hangs.set(true);

            shop.getBean(GossipNode.class).discovery().register(instance.withStatus(InstanceStatus.DRAINING));
            await().until(() ->
                    shop.getBean(DiscoveryClient.class).getInstances("stock").size() == 1);

            assertThat(listed(shop)).containsExactly(staying.getAddress().getPort());
        } finally {
            staying.stop(0);
            stopping.stop(0);
        }
    }

    private static ConfigurableApplicationContext startShop(Applications applications, boolean isReactive) {
        return applications.start(
                "shop",
                smallCaller(Clients.class),
                "spring.cloud.discovery.reactive.enabled=" + isReactive,
                "spring.cloud.loadbalancer.configurations=health-check",
                "spring.cloud.loadbalancer.health-check.interval=10m");
    }

    static class Clients {
        @Bean
        RestClient restClient() {
            return RestClient.builder()
                    .requestFactory(new SimpleClientHttpRequestFactory())
                    .build();
        }

        @Bean
        WebClient.Builder webClientBuilder() {
            return WebClient.builder();
        }
    }

    private static Instance register(ConfigurableApplicationContext shop, HttpServer server) {
        int port = server.getAddress().getPort();
        Instance instance = Instance.of("stock", "stock-" + port, "127.0.0.1", port);
        shop.getBean(GossipNode.class).discovery().register(instance);
        await().until(() -> shop.getBean(DiscoveryClient.class).getInstances("stock").stream()
                .anyMatch(it -> it.getPort() == port));
        return instance;
    }

    private static List<Integer> listed(ConfigurableApplicationContext shop) {
        return shop
                .getBean(LoadBalancerClientFactory.class)
                .getInstance("stock", ServiceInstanceListSupplier.class)
                .get()
                .blockFirst(Duration.ofSeconds(30))
                .stream()
                .map(ServiceInstance::getPort)
                .toList();
    }

    private static HttpServer server(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", handler);
        server.start();
        return server;
    }

    private static void answer(HttpExchange exchange, int status) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, -1);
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
