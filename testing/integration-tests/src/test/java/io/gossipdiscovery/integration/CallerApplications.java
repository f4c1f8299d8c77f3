package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Callers.SERVICE;

import io.netty.resolver.DefaultAddressResolverGroup;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.gateway.config.HttpClientCustomizer;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.factory.rewrite.RewriteFunction;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.server.mvc.filter.BeforeFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.filter.LoadBalancerFilterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions;
import org.springframework.cloud.gateway.server.mvc.handler.HandlerFunctions;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** The two applications of {@link Callers}. */
final class CallerApplications {
    /** A filter of each gateway answers the requests of this tenant itself, after the load balancer has chosen. */
    static final String CACHED_TENANT = "cached";

    private CallerApplications() {}

    /** Netty's own resolver would ask a name server. */
    static HttpClient withHostsFile(HttpClient client) {
        return client.resolver(DefaultAddressResolverGroup.INSTANCE);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Common {
        @Bean
        AttemptCounter attemptCounter() {
            return new AttemptCounter();
        }

        @Bean
        SslBundleRegistrar trust() {
            return bundles -> bundles.registerBundle("trusted", Certificate.trusted());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Common.class)
    static class Servlet {
        /** What the gateway sends a request with, by the query of the request. */
        final Map<String, ClientHttpRequestFactory> libraries = new ConcurrentHashMap<>();

        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder();
        }

        @Bean
        @Primary
        RestClient.Builder ofTheGateway() {
            return RestClient.builder()
                    .requestFactory(
                            (uri, method) -> libraries.get(uri.getQuery()).createRequest(uri, method));
        }

        @Bean
        @LoadBalanced
        @SuppressWarnings("removal")
        RestTemplate restTemplate() {
            return new RestTemplate();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClientBuilder() {
            return WebClient.builder();
        }

        @Bean
        RouterFunction<ServerResponse> stock() {
            return GatewayRouterFunctions.route("stock")
                    .route(RequestPredicates.path("/stock/**"), HandlerFunctions.http())
                    .filter((request, next) -> {
                        try {
                            return next.handle(request);
                        } catch (RuntimeException e) {
                            // Spring Boot 3 wraps the exception.
                            boolean hasNoResponse = e instanceof ResourceAccessException
                                    || e.getCause() instanceof ResourceAccessException;
                            if (request.method() != HttpMethod.GET || !hasNoResponse) {
                                throw e;
                            }
                            return next.handle(request);
                        }
                    })
                    .filter(LoadBalancerFilterFunctions.lb("store"))
                    .build();
        }

        @Bean
        RouterFunction<ServerResponse> routes() {
            Function<ServerRequest, ServerRequest> modify = BeforeFilterFunctions.modifyRequestBody(
                    String.class, String.class, null, (request, body) -> body.replace("0", "zero"));
            return GatewayRouterFunctions.route(SERVICE)
                    .route(RequestPredicates.path("/http/**"), HandlerFunctions.http())
                    .before(it -> it.path().endsWith("/modify") ? modify.apply(it) : it)
                    .filter(LoadBalancerFilterFunctions.lb(SERVICE))
                    .filter((request, next) ->
                            CACHED_TENANT.equals(request.headers().firstHeader("X-Tenant"))
                                    ? ServerResponse.ok().build()
                                    : next.handle(request))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Common.class)
    static class Reactive {
        @Bean
        RouteLocator stockReads(RouteLocatorBuilder builder) {
            return builder.routes()
                    .route(
                            "stock-reads",
                            route -> route.order(-1) // before the route for the other methods
                                    .path("/stock/**")
                                    .and()
                                    .method(HttpMethod.GET)
                                    .filters(filters -> filters.retry(
                                            retry -> retry.setRetries(1).setSeries()))
                                    .uri("lb://store"))
                    .build();
        }

        @Bean
        RouteLocator routes(RouteLocatorBuilder builder) {
            RewriteFunction<String, String> modify =
                    (exchange, body) -> Mono.justOrEmpty(body).map(text -> text + "!");
            RouteLocatorBuilder.Builder routes = builder.routes();
            Map.of("/http", "lb://" + SERVICE, "/https", "lb:https://" + SERVICE, "/wss", "lb:wss://" + SERVICE)
                    .forEach((path, uri) -> {
                        routes.route(r -> r.path(path).uri(uri));
                        routes.route(r -> r.path(path + "/modify")
                                .filters(f -> f.modifyRequestBody(String.class, String.class, modify))
                                .uri(uri));
                    });
            routes.route(r -> r.path("/stock/**").uri("lb://" + SERVICE));
            return routes.build();
        }

        @Bean
        GlobalFilter cache() {
            return (exchange, chain) ->
                    CACHED_TENANT.equals(exchange.getRequest().getHeaders().getFirst("X-Tenant"))
                            ? Mono.fromRunnable(() -> exchange.getResponse().setStatusCode(HttpStatus.OK))
                            : chain.filter(exchange);
        }

        @Bean
        HttpClientCustomizer hostsFile() {
            return CallerApplications::withHostsFile;
        }
    }

    /** Counts the attempts to send a request, including those that never arrive. */
    static final class AttemptCounter implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
        final AtomicInteger attempts = new AtomicInteger();

        @Override
        public void onStart(Request<Object> request) {}

        @Override
        public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
            attempts.incrementAndGet();
        }

        @Override
        public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {}
    }
}
