package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A gateway has the discovery locator and routes of its own. The control has the same routes and no locator. */
@Tag("integration")
class GatewayRoutesTest {
    private static final String GATEWAY = "spring.cloud.gateway.server.webflux.";

    /** Each route has its status, its order and its predicates. */
    private static final List<List<String>> ROUTES = List.of(
            List.of("401", "0", "Query=everything"),
            List.of("403", "0", "Path=/orders/admin/**"),
            List.of("405", "0", "Path=/orders/port", "Method=DELETE"),
            List.of("407", "0", "Path=/orders/port", "Query=closed"),
            List.of("406", "0", "Path=/*/secret/**"),
            List.of("408", "0", "Path=/orders/canary", "Weight=canary,1"),
            List.of("409", "5", "Path=/orders/late"),
            List.of("410", "9", "Path=/{*rest}", "Query=rest"),
            List.of("411", "9", "Path=/**"),
            List.of("414", "100", "Path=/*/actuator/**"),
            List.of("412", "-1", "Query=first"));

    @Test
    void ownRoutesComeBeforeThoseOfTheLocatorExceptForACatchAll() throws Exception {
        try (Applications applications = new Applications()) {
            applications.start("orders", ShopApplication.class);
            String gateway = start(applications, true);
            String control = start(applications, false);
            await().atMost(LIMIT).until(() -> status(gateway, "/orders/port") == 200);

            assertThat(status(gateway, "/orders/admin/users")).isEqualTo(403);
            assertThat(status(gateway, "/orders/admin/users?everything")).isEqualTo(403);
            assertThat(status(gateway, "/orders/actuator/env")).isEqualTo(414);
            assertThat(status(gateway, "/orders//port")).isEqualTo(200);
            // The service has this path, and an own route covers it.
            for (String path : List.of(
                    "//port",
                    "///port",
                    "/./port",
                    "/x/../port",
                    "/%2e/port",
                    "/;x/port",
                    "//p%6frt",
                    "//port;%2f..%2fx",
                    "//admin/../port")) {
                assertThat(status(gateway, "/orders" + path + "?closed"))
                        .as(path)
                        .isEqualTo(404);
            }
            for (String path : List.of(
                    "/orders/admin/users",
                    "/unknown/actuator/env",
                    "/orders/secret/1",
                    "/orders/canary",
                    "/orders/late",
                    "/orders/java",
                    "/orders/port?first",
                    "/unknown/port")) {
                assertThat(status(gateway, path)).as(path).isEqualTo(status(control, path));
            }
            for (String path : List.of("/orders/port", "/orders/port?everything", "/orders/port?rest")) {
                assertThat(status(gateway, path)).as(path).isEqualTo(200);
            }
        }
    }

    private static int status(String port, String path) throws IOException, InterruptedException {
        return Http.get(port, path).statusCode();
    }

    private static String start(Applications applications, boolean hasLocator) {
        List<String> properties =
                new ArrayList<>(List.of(GATEWAY + "enabled=true", GATEWAY + "discovery.locator.enabled=" + hasLocator));
        for (int i = 0; i < ROUTES.size(); i++) {
            List<String> route = ROUTES.get(i);
            String prefix = GATEWAY + "routes[" + i + "].";
            properties.add(prefix + "id=own-" + i);
            properties.add(prefix + "uri=no://op");
            properties.add(prefix + "filters[0]=SetStatus=" + route.get(0));
            properties.add(prefix + "order=" + route.get(1));
            for (int j = 2; j < route.size(); j++) {
                properties.add(prefix + "predicates[" + (j - 2) + "]=" + route.get(j));
            }
        }
        return Applications.port(applications.start(
                WebApplicationType.REACTIVE, "gateway", Gateway.class, properties.toArray(String[]::new)));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {
        @Bean
        RouteLocator javaRoutes(RouteLocatorBuilder builder) {
            return builder.routes()
                    .route(it -> it.order(1)
                            .path("/orders/java")
                            .filters(filters -> filters.setStatus(413))
                            .uri("no://op"))
                    .build();
        }
    }
}
