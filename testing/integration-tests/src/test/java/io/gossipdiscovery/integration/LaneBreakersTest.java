package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static io.gossipdiscovery.integration.LanesTest.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.WebApplicationType.REACTIVE;
import static org.springframework.boot.WebApplicationType.SERVLET;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.ReactiveCircuitBreakerFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.server.mvc.filter.CircuitBreakerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import reactor.core.publisher.Mono;

/** Each way to use a circuit breaker, without any setting that propagates a context. */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class LaneBreakersTest {
    private static final String STOCK = "http://stock/stock";
    private static final int WINDOW = 10;

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext stock;
    private ConfigurableApplicationContext mvc;
    private ConfigurableApplicationContext flux;

    @BeforeAll
    void start() {
        stock = start(SERVLET, "stock", Stock.class);
        start(SERVLET, "stock", Stock.class, "gossip.discovery.lane=broken").getBean(Stock.class).isBroken = true;
        mvc = start(
                SERVLET,
                "mvc",
                Mvc.class,
                "spring.cloud.openfeign.circuitbreaker.enabled=true",
                // Spring's gateway leaks a connection of Apache's pool for each status that
                // trips its breaker. The property has another name on Spring Boot 3.
                "spring.http.clients.imperative.factory=jdk",
                "spring.http.client.factory=jdk");
        flux = start(REACTIVE, "flux", WebFlux.class, "spring.cloud.gateway.server.webflux.enabled=true");
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @CsvSource({
        "mvc, /factory, factory",
        "mvc, /feign, FeignStockget",
        "mvc, /annotation, annotation",
        "mvc, /stock, gateway",
        "flux, /factory, factory",
        "flux, /annotation, annotation",
        "flux, /stock, gateway"
    })
    void onlyOrdinaryCallsCountForABreaker(String application, String path, String name) throws Exception {
        var caller = application.equals("mvc") ? mvc : flux;
        stock.getBean(Stock.class).isBroken = false;

        for (int i = 0; i < 200; i++) {
            String laneHeader = i % 2 == 0 ? "broken:stock" : "crashed:stock";
            assertThat(get(caller, path, laneHeader).statusCode()).isGreaterThanOrEqualTo(500);
            if (i % 10 == 9) {
                assertThat(get(caller, path).body()).isEqualTo("stock");
            }
        }

        CircuitBreaker breaker =
                caller.getBean(CircuitBreakerRegistry.class).find(name).orElseThrow();
        var timers = caller.getBean(MeterRegistry.class)
                .get("resilience4j.circuitbreaker.calls")
                .tag("name", name)
                .timers();
        await().atMost(LIMIT)
                .until(() -> timers.stream().mapToLong(Timer::count).sum(), it -> it == 20);
        assertThat(breaker.getMetrics().getNumberOfFailedCalls()).isZero();

        stock.getBean(Stock.class).isBroken = true;
        for (int i = 0; i < WINDOW; i++) {
            get(caller, path);
        }
        assertThat(breaker.getState()).isEqualTo(CircuitBreaker.State.OPEN);
        stock.getBean(Stock.class).isBroken = false;
        assertThat(get(caller, path).statusCode()).isGreaterThanOrEqualTo(500);
        assertThat(get(caller, path, "other:billing").body())
                .as("past the open breaker")
                .isEqualTo("stock");
    }

    @Test
    void anUnsignedNameNeedsALaneWithAnInstance() throws Exception {
        var response = get(stock, "/stock", "misspelled");

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("The lane misspelled has no instance.");
    }

    private ConfigurableApplicationContext start(
            WebApplicationType type, String name, Class<?> source, String... properties) {
        Stream<String> common = Stream.of(
                "resilience4j.circuitbreaker.configs.default.sliding-window-size=" + WINDOW,
                "resilience4j.circuitbreaker.configs.default.minimum-number-of-calls=" + WINDOW,
                "resilience4j.timelimiter.configs.default.timeout-duration=60s",
                "logging.level.org.apache.catalina=off",
                "logging.level.org.springframework.boot=off");
        return applications.start(
                type, name, source, Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @RestController
    static class Stock {
        volatile boolean isBroken;

        @GetMapping("/stock")
        ResponseEntity<String> get() {
            return isBroken ? ResponseEntity.internalServerError().build() : ResponseEntity.ok("stock");
        }
    }

    @FeignClient("stock")
    interface FeignStock {
        @GetMapping("/stock")
        String get();
    }

    static class Annotated {
        @io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker(name = "annotation")
        public String call(Supplier<String> call) {
            return call.get();
        }

        @io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker(name = "annotation")
        public Mono<String> call(Mono<String> call) {
            return call;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import({LaneApplications.Leaf.class, Annotated.class})
    @EnableFeignClients(clients = FeignStock.class)
    @SuppressWarnings("removal")
    static class Mvc {
        @Bean
        @LoadBalanced
        RestTemplate restTemplate() {
            return new RestTemplate();
        }

        @Bean
        RouterFunction<ServerResponse> routes(
                RestTemplate client, CircuitBreakerFactory<?, ?> factory, FeignStock feign, Annotated annotated) {

            Supplier<String> call = () -> client.getForObject(STOCK, String.class);
            var breaker = factory.create("factory");
            return RouterFunctions.route()
                    .GET("/factory", any -> ServerResponse.ok().body(breaker.run(call)))
                    .GET("/feign", any -> ServerResponse.ok().body(feign.get()))
                    .GET("/annotation", any -> ServerResponse.ok().body(annotated.call(call)))
                    .build()
                    .and(GatewayRouterFunctions.route("stock")
                            .GET("/stock", HandlerFunctions.http())
                            .filter(CircuitBreakerFilterFunctions.circuitBreaker(
                                    it -> it.setId("gateway").setStatusCodes("500")))
                            .filter(LoadBalancerFilterFunctions.lb("stock"))
                            .build());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import({LaneApplications.Clients.class, Annotated.class, WebFluxController.class})
    static class WebFlux {
        @Bean
        RouteLocator routes(RouteLocatorBuilder builder) {
            return builder.routes()
                    .route(r -> r.path("/stock")
                            .filters(f ->
                                    f.circuitBreaker(it -> it.setName("gateway").addStatusCode("500")))
                            .uri("lb://stock"))
                    .build();
        }
    }

    @RestController
    static class WebFluxController {
        private final Mono<String> call;
        private final ReactiveCircuitBreaker breaker;
        private final Annotated annotated;

        WebFluxController(WebClient.Builder builder, ReactiveCircuitBreakerFactory<?, ?> factory, Annotated annotated) {
            call = builder.build().get().uri(STOCK).retrieve().bodyToMono(String.class);
            breaker = factory.create("factory");
            this.annotated = annotated;
        }

        @GetMapping("/factory")
        Mono<String> factory() {
            return breaker.run(call);
        }

        @GetMapping("/annotation")
        Mono<String> annotation() {
            return annotated.call(call);
        }
    }
}
