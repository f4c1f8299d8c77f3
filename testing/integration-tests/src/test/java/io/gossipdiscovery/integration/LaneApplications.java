package io.gossipdiscovery.integration;

import io.micrometer.context.ContextExecutorService;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.observation.ObservationRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.server.mvc.filter.BeforeFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The applications of {@link LanesTest}. Each answers with the ids of all that the request has
 * reached.
 */
@SuppressWarnings("removal")
final class LaneApplications {

    private static final String STOCK = "http://stock/whoami";
    private static final Duration DELAY = Duration.ofMillis(1);

    private LaneApplications() {}

    @FeignClient("stock")
    interface FeignStock {
        @GetMapping("/whoami")
        String whoami();
    }

    public interface StockInterface {
        @GetExchange(STOCK)
        String whoami();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @RestController
    static class Leaf {
        @Autowired
        Environment environment;

        /** Closing one application must not close the event loops of the others. */
        @Bean
        static ReactorResourceFactory reactorResourceFactory() {
            ReactorResourceFactory resources = new ReactorResourceFactory();
            resources.setUseGlobalResources(false);
            resources.setShutdownQuietPeriod(Duration.ZERO);
            return resources;
        }

        @GetMapping("/whoami")
        String whoami() {
            return environment.getRequiredProperty("gossip.discovery.instance-id");
        }

        @GetMapping("/header")
        String laneHeader(@RequestHeader("Gossip-Lane") Optional<String> laneHeader) {
            return laneHeader.orElse("none");
        }

        @GetMapping("/broken")
        String broken() {
            if (environment.containsProperty("gossip.discovery.lane")) {
                throw new ResponseStatusException(HttpStatus.BAD_GATEWAY);
            }
            return whoami();
        }
    }

    /** A preview that gets as far as creating its beans. */
    @Configuration(proxyBeanMethods = false)
    @Import(Leaf.class)
    static class FailingLeaf {
        static final String ERROR = "The preview cannot start";

        static volatile Callable<?> whileStarting;

        @Bean
        Object database() throws Exception {
            whileStarting.call();
            throw new IllegalStateException(ERROR);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Leaf.class)
    static class Clients {
        @Bean
        @LoadBalanced
        RestClient.Builder restClientBuilder(ObservationRegistry registry) {
            return RestClient.builder().observationRegistry(registry);
        }

        /** Takes the place of a property that Spring Boot 3 does not have. */
        @Bean
        @ConditionalOnExpression("T(org.springframework.boot.SpringBootVersion).version.startsWith('3.')")
        ContextPropagatingTaskDecorator taskDecorator() {
            return new ContextPropagatingTaskDecorator();
        }

        @Bean
        @LoadBalanced
        RestTemplate restTemplate() {
            return new RestTemplate();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClientBuilder() {
            return WebClient.builder();
        }
    }

    static class Background {
        @Async
        CompletableFuture<String> run(Supplier<String> call) {
            return CompletableFuture.completedFuture(call.get());
        }
    }

    static class OwnBalancer {
        @Bean
        ReactorLoadBalancer<ServiceInstance> random(LoadBalancerClientFactory factory) {
            return new RandomLoadBalancer(
                    factory.getLazyProvider("random", ServiceInstanceListSupplier.class), "random");
        }
    }

    /** The first hop, on Spring MVC. */
    @Configuration(proxyBeanMethods = false)
    @Import({Clients.class, Background.class})
    @EnableAsync
    @EnableFeignClients(clients = FeignStock.class)
    @LoadBalancerClient(name = "random", configuration = OwnBalancer.class)
    @RestController
    static class Shop implements AutoCloseable {
        private final ExecutorService own = Executors.newFixedThreadPool(2);
        private final ExecutorService wrapped = ContextExecutorService.wrap(
                own, ContextSnapshotFactory.builder().build());
        private final RestClient rest;
        private final WebClient web;

        @Autowired
        RestTemplate template;

        @Autowired
        FeignStock feign;

        @Autowired
        CircuitBreakerFactory<?, ?> breakers;

        @Autowired
        Background background;

        @Autowired
        Leaf self;

        Shop(RestClient.Builder rest, WebClient.Builder web) {
            this.rest = rest.build();
            this.web = web.build();
        }

        @GetMapping("/chain/{path}")
        String chain(@PathVariable("path") String path) {
            return self.whoami() + " " + get("http://orders/chain/" + path);
        }

        @GetMapping("/call/{service}/{path}")
        String call(@PathVariable("service") String service, @PathVariable("path") String path) {
            return get("http://" + service + "/" + path);
        }

        @GetMapping("/way/returnedMono")
        Mono<String> returnedMono() {
            return Mono.delay(DELAY).then(reactive());
        }

        @GetMapping("/way/{way}")
        String way(@PathVariable("way") String way) throws Exception {
            return switch (way) {
                case "restClient" -> get(STOCK);
                case "restTemplate" -> template.getForObject(STOCK, String.class);
                case "httpInterface" ->
                    HttpServiceProxyFactory.builderFor(RestClientAdapter.create(rest))
                            .build()
                            .createClient(StockInterface.class)
                            .whoami();
                case "webClient" -> reactive().block();
                case "secondWebClient" ->
                    reactive().delayElement(DELAY).flatMap(first -> reactive()).block();
                case "feign" -> feign.whoami();
                case "circuitBreaker" -> breakers.create("stock").run(() -> get(STOCK));
                case "async" -> background.run(() -> get(STOCK)).get();
                case "asyncRestTemplate" ->
                    background
                            .run(() -> template.getForObject(STOCK, String.class))
                            .get();
                case "ownExecutor" -> own.submit(() -> get(STOCK)).get();
                case "wrappedExecutor" -> wrapped.submit(() -> get(STOCK)).get();
                default -> throw new IllegalArgumentException(way);
            };
        }

        private String get(String url) {
            return rest.get().uri(url).retrieve().body(String.class);
        }

        private Mono<String> reactive() {
            return web.get().uri(STOCK).retrieve().bodyToMono(String.class);
        }

        @Override
        public void close() {
            own.shutdownNow();
        }
    }

    /** The second hop, on WebFlux. */
    @Configuration(proxyBeanMethods = false)
    @Import(Clients.class)
    @RestController
    static class Orders {
        private final RestClient rest;
        private final WebClient web;

        @Autowired
        Leaf self;

        Orders(RestClient.Builder rest, WebClient.Builder web) {
            this.rest = rest.build();
            this.web = web.build();
        }

        @GetMapping("/chain/{path}")
        Mono<String> chain(@PathVariable("path") String path) {
            return web.get()
                    .uri("http://stock/" + path)
                    .retrieve()
                    .bodyToMono(String.class)
                    .map(it -> self.whoami() + " " + it);
        }

        @GetMapping("/way/delayedWebClient")
        Mono<String> delayed() {
            return Mono.delay(DELAY).then(web.get().uri(STOCK).retrieve().bodyToMono(String.class));
        }

        @GetMapping("/way/boundedElastic")
        Mono<String> blocking() {
            return Mono.fromCallable(() -> rest.get().uri(STOCK).retrieve().body(String.class))
                    .subscribeOn(Schedulers.boundedElastic());
        }
    }

    /**
     * Both gateways have a balanced route, one that removes the lane header, one whose address a
     * filter changes, and one to a fixed address.
     */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WebFluxGateway {
        @Bean
        RouteLocator routes(RouteLocatorBuilder builder, Environment environment) {
            return builder.routes()
                    .route(r -> r.path("/chain/**").uri("lb://shop"))
                    .route(r -> r.path("/whoami")
                            .filters(f -> f.removeRequestHeader("Gossip-Lane"))
                            .uri("lb://stock"))
                    .route(r -> r.path("/header")
                            .and()
                            .query("moved")
                            .filters(f -> f.filter(
                                    (exchange, chain) -> {
                                        exchange.getAttributes()
                                                .put(
                                                        ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR,
                                                        URI.create(environment.getRequiredProperty("outside")
                                                                + "/header"));
                                        return chain.filter(exchange);
                                    },
                                    ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 2))
                            .uri("lb://shop"))
                    .route(r -> r.path("/header").uri(environment.getRequiredProperty("outside")))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class MvcGateway {
        @Bean
        RouterFunction<ServerResponse> routes(Environment environment) {
            return route("/chain/**")
                    .filter(LoadBalancerFilterFunctions.lb("shop"))
                    .build()
                    .and(route("/whoami")
                            .before(BeforeFilterFunctions.removeRequestHeader("Gossip-Lane"))
                            .filter(LoadBalancerFilterFunctions.lb("stock"))
                            .build())
                    .and(GatewayRouterFunctions.route("moved")
                            .route(RequestPredicates.param("moved", any -> true), HandlerFunctions.http())
                            .filter(LoadBalancerFilterFunctions.lb("shop"))
                            .before(BeforeFilterFunctions.uri(environment.getRequiredProperty("outside")))
                            .build())
                    .and(route("/header")
                            .before(BeforeFilterFunctions.uri(environment.getRequiredProperty("outside")))
                            .build());
        }

        private static RouterFunctions.Builder route(String path) {
            return GatewayRouterFunctions.route(path).route(RequestPredicates.path(path), HandlerFunctions.http());
        }
    }
}
