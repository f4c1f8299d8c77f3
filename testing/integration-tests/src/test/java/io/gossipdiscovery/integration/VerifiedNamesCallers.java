package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;

import feign.Response;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applications whose clients are set up as users do it, by beans and properties. */
final class VerifiedNamesCallers implements AutoCloseable {
    static final String BUNDLE = "gossip.discovery.security.verify.bundle=shop";
    static final String URI_NAME = "gossip.discovery.security.verify.name=spiffe://shop/{service}";
    static final String DNS_NAME = "gossip.discovery.security.verify.name={service}.shop.internal";

    private static final List<String> SERVICES =
            List.of(
                    "orders",
                    "ORDERS",
                    "billing",
                    "orders--us",
                    "orders--eu",
                    "stock",
                    "STOCK",
                    "stock--us",
                    "reports",
                    "reports--us");

    final Map<String, Caller> byName = new LinkedHashMap<>();

    private final List<Applications> clusters = new ArrayList<>();

    /** Sends a GET to a service, and returns the status. */
    interface Get {
        int get(String service) throws Exception;
    }

    record Caller(ConfigurableApplicationContext application, Get get) {
        /** Returns the status, or 0 for an exception. */
        int status(String service) {
            try {
                return get.get(service);
            } catch (Exception e) {
                e.printStackTrace();
                if (e instanceof WebClientRequestException failure) {
                    System.err.println(failure.getUri());
                }
                return 0;
            }
        }
    }

    /** Adds the clients that Spring Boot builds with the library, Feign, and the WebMVC gateway. */
    ConfigurableApplicationContext addServlet(String label, String library, String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.addAll(withLibrary(library));
        ConfigurableApplicationContext app = start(WebApplicationType.SERVLET, Servlet.class, all);
        add(
                "Boot's RestClient " + label,
                app,
                balanced(app, app.getBean(RestClient.Builder.class)));
        add(
                "Boot's WebClient " + label,
                app,
                with(
                        app.getBean(WebClient.Builder.class)
                                .filter(
                                        app
                                                .getBeanProvider(
                                                        LoadBalancedExchangeFilterFunction.class)
                                                .stream()
                                                .findFirst()
                                                .orElseThrow())));
        add(
                "Feign " + label,
                app,
                service -> {
                    try (Response response =
                            app.getBean(Shop.class).get(URI.create("http://" + service))) {
                        return response.status();
                    }
                });
        add("WebMVC gateway " + label, app, throughGateway(app));
        return app;
    }

    /** Adds load-balanced beans without settings, and the WebFlux gateway. */
    @SuppressWarnings("removal")
    void addReactive(String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("spring.cloud.gateway.server.webflux.enabled=true");
        ConfigurableApplicationContext app =
                start(WebApplicationType.REACTIVE, Reactive.class, all);
        add("RestClient", app, with(app.getBean(RestClient.Builder.class)));
        add(
                "RestTemplate",
                app,
                service ->
                        app.getBean(RestTemplate.class)
                                .getForEntity(url(service), Void.class)
                                .getStatusCode()
                                .value());
        add("WebClient", app, with(app.getBean(WebClient.Builder.class)));
        add("WebFlux gateway", app, throughGateway(app));
    }

    static List<String> withLibrary(String library) {
        return Stream.of(
                        "spring.http.clients.imperative.factory=",
                        "spring.http.clients.reactive.connector=",
                        "spring.http.client.factory=",
                        "spring.http.reactiveclient.connector=")
                .map(property -> property + library)
                .toList();
    }

    @Override
    public void close() {
        clusters.forEach(Applications::close);
    }

    private ConfigurableApplicationContext start(
            WebApplicationType type, Class<?> source, List<String> properties) {
        properties.add("gossip.discovery.load-balancer.ejection-time=1m");
        properties.add("spring.cloud.openfeign.httpclient.hc5.enabled=false");
        properties.add("spring.cloud.loadbalancer.stats.micrometer.enabled=true");
        Applications cluster = new Applications();
        clusters.add(cluster);
        return cluster.start(type, "caller", source, properties.toArray(String[]::new));
    }

    private void add(String name, ConfigurableApplicationContext application, Get get) {
        byName.put(name, new Caller(application, get));
    }

    static Get balanced(ConfigurableApplicationContext application, RestClient.Builder builder) {
        return with(
                builder.requestInterceptor(
                        application.getBean(DeferringLoadBalancerInterceptor.class)));
    }

    private static Get with(RestClient.Builder builder) {
        RestClient client =
                builder.requestInterceptor(
                                (request, body, next) -> {
                                    request.getHeaders().add("X-Last", "ran");
                                    return next.execute(request, body);
                                })
                        .build();
        return service ->
                client.get()
                        .uri(url(service))
                        .exchange((sent, answer) -> answer.getStatusCode().value());
    }

    static Get with(WebClient.Builder builder) {
        WebClient client =
                builder.filter(
                                (request, next) ->
                                        next.exchange(
                                                ClientRequest.from(request)
                                                        .header("X-Last", "ran")
                                                        .build()))
                        .build();
        return service ->
                client.get()
                        .uri(url(service))
                        .retrieve()
                        .toBodilessEntity()
                        .map(answer -> answer.getStatusCode().value())
                        .block(LIMIT);
    }

    private static Get throughGateway(ConfigurableApplicationContext gateway) {
        return service ->
                Http.send(Applications.port(gateway), "/" + service + "/a%20b?c=%26", "GET", "");
    }

    private static URI url(String service) {
        return URI.create("http://" + service + "/" + service + "/a%20b?c=%26");
    }

    @FeignClient("orders")
    interface Shop {
        @GetMapping("/orders/a%20b?c=%26")
        Response get(URI service);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Common {
        /** Prints the tags that a tracer would record. */
        @Bean
        ObservationHandler<Observation.Context> tagPrinter() {
            return new ObservationHandler<>() {
                @Override
                public boolean supportsContext(Observation.Context context) {
                    return true;
                }

                @Override
                public void onStop(Observation.Context context) {
                    System.out.println(context.getAllKeyValues());
                }
            };
        }

        @Bean
        SslBundleRegistrar shop() {
            return bundles -> bundles.registerBundle("shop", Authority.BILLING);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Common.class)
    @EnableFeignClients(clients = Shop.class)
    static class Servlet {
        @Bean
        RouterFunction<ServerResponse> routes() {
            return SERVICES.stream()
                    .map(
                            service ->
                                    GatewayRouterFunctions.route(service)
                                            .route(
                                                    RequestPredicates.path("/" + service + "/**"),
                                                    HandlerFunctions.http())
                                            .filter(LoadBalancerFilterFunctions.lb(service))
                                            .build())
                    .reduce(RouterFunction::and)
                    .orElseThrow();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Common.class)
    static class Reactive {
        @Bean
        @LoadBalanced
        RestClient.Builder restClient() {
            return RestClient.builder();
        }

        @Bean
        @LoadBalanced
        @SuppressWarnings("removal")
        RestTemplate restTemplate() {
            return new RestTemplate();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClient() {
            return WebClient.builder();
        }

        @Bean
        RouteLocator routes(RouteLocatorBuilder builder) {
            RouteLocatorBuilder.Builder routes = builder.routes();
            SERVICES.forEach(it -> routes.route(r -> r.path("/" + it + "/**").uri("lb://" + it)));
            return routes.build();
        }
    }
}
