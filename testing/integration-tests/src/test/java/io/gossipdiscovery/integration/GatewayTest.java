package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.gateway.server.mvc.filter.BeforeFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** Spring Cloud Gateway creates a route for each service that the discovery client finds. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class GatewayTest {
    private static final int CALLS = 20;

    /** A trial call needs ten calls after the failed one, so none of these can be a trial. */
    private static final int CALLS_BEFORE_TRIAL = 10;

    private static final String WEBFLUX_GATEWAY = "spring.cloud.gateway.server.webflux.enabled=true";
    private static final String LOCATOR = "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true";

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext gateway;
    private ConfigurableApplicationContext balanced;

    @BeforeAll
    void start() {
        gateway = applications.start(WebApplicationType.REACTIVE, "gateway", Gateway.class, WEBFLUX_GATEWAY, LOCATOR);
        balanced = applications.start(
                WebApplicationType.REACTIVE,
                "balanced",
                Gateway.class,
                Applications.LOAD_BALANCER,
                WEBFLUX_GATEWAY,
                LOCATOR);
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void aNewServiceGetsARoute() throws Exception {
        assertThat(get(gateway, "shop").statusCode()).isEqualTo(404);

        ConfigurableApplicationContext shop = applications.start("shop", ShopApplication.class);

        await().atMost(LIMIT).until(() -> get(gateway, "shop").statusCode() == 200);
        assertThat(get(gateway, "shop").body()).isEqualTo(Applications.port(shop));
    }

    @Test
    void aDeadInstanceGetsNoCallsOnceGossipHasNoticed() throws Exception {
        ConfigurableApplicationContext mvcGateway = applications.start("mvc-gateway", MvcGateway.class);
        ConfigurableApplicationContext one = applications.start("orders", ShopApplication.class);
        ConfigurableApplicationContext other = applications.start("orders", ShopApplication.class);
        awaitAnswers(gateway, "orders", one, other);
        awaitAnswers(mvcGateway, "orders", one, other);

        Applications.kill(one);

        for (ConfigurableApplicationContext each : List.of(gateway, mvcGateway)) {
            DiscoveryClient discovery = each.getBean(DiscoveryClient.class);
            await().atMost(LIMIT).until(() -> discovery.getInstances("orders").size() == 1);
            for (int i = 0; i < CALLS; i++) {
                assertThat(get(each, "orders").body()).as(each.getId()).isEqualTo(Applications.port(other));
            }
        }
    }

    @Test
    void aDeadInstanceIsCalledAtMostOnce() throws Exception {
        ConfigurableApplicationContext one = applications.start("stock", ShopApplication.class);
        ConfigurableApplicationContext other = applications.start("stock", ShopApplication.class);
        awaitAnswers(balanced, "stock", one, other);

        Applications.kill(one);

        List<Integer> refused = new ArrayList<>();
        for (int i = 0; i < CALLS_BEFORE_TRIAL; i++) {
            HttpResponse<String> answer = get(balanced, "stock");
            if (answer.statusCode() == 200) {
                assertThat(answer.body()).isEqualTo(Applications.port(other));
            } else {
                refused.add(answer.statusCode());
            }
        }
        assertThat(refused).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void anInstanceWithAWrongPortCostsOneCall() throws Exception {
        ConfigurableApplicationContext mvcGateway =
                applications.start("balanced-mvc", MvcGateway.class, Applications.LOAD_BALANCER);
        List<ConfigurableApplicationContext> gateways = List.of(balanced, mvcGateway);
        applications.start("prices", ShopApplication.class);
        for (ConfigurableApplicationContext each : gateways) {
            await().atMost(LIMIT).until(() -> get(each, "prices").statusCode() == 200);
        }

        applications.start("prices", ShopApplication.class, "gossip.discovery.registration.port=1");

        for (ConfigurableApplicationContext each : gateways) {
            DiscoveryClient discovery = each.getBean(DiscoveryClient.class);
            await().atMost(LIMIT).until(() -> discovery.getInstances("prices").size() == 2);
            int failed = 0;
            for (int i = 0; i < CALLS_BEFORE_TRIAL; i++) {
                failed += get(each, "prices").statusCode() == 200 ? 0 : 1;
            }
            assertThat(failed).as(each.getId()).isOne();
        }
    }

    @Test
    void theRouteIsRemovedWithTheLastInstance() {
        ConfigurableApplicationContext shop = applications.start("cart", ShopApplication.class);
        await().atMost(LIMIT).until(() -> get(gateway, "cart").statusCode() == 200);

        Applications.kill(shop);

        // A new service ends the pause of 30 s between two refreshes.
        GossipDiscovery node = gateway.getBean(GossipNode.class).discovery();
        await().atMost(LIMIT).until(() -> node.select("cart").entries().isEmpty());
        node.register(Instance.of("newcomer", "newcomer", "127.0.0.1", 1));

        await().atMost(LIMIT).until(() -> get(gateway, "cart").statusCode() == 404);
    }

    private static void awaitAnswers(
            ConfigurableApplicationContext gateway, String service, ConfigurableApplicationContext... instances) {
        List<String> ports = Stream.of(instances).map(Applications::port).toList();
        Set<String> answered = new HashSet<>();
        await().atMost(LIMIT).until(() -> {
            answered.add(get(gateway, service).body());
            return answered.containsAll(ports);
        });
    }

    private static HttpResponse<String> get(ConfigurableApplicationContext gateway, String service)
            throws IOException, InterruptedException {
        return Http.get(Applications.port(gateway), "/" + service + "/port");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class MvcGateway {
        @Bean
        RouterFunction<ServerResponse> routes() {
            return route("orders").and(route("prices"));
        }

        private static RouterFunction<ServerResponse> route(String service) {
            return GatewayRouterFunctions.route(service)
                    .route(RequestPredicates.path("/" + service + "/**"), HandlerFunctions.http())
                    .before(BeforeFilterFunctions.stripPrefix(1))
                    .filter(LoadBalancerFilterFunctions.lb(service))
                    .build();
        }
    }
}
