package io.gossipdiscovery.spring.internal.loadbalancer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.cloud.gateway.handler.AsyncPredicate;
import org.springframework.cloud.gateway.handler.predicate.PathRoutePredicateFactory;
import org.springframework.cloud.gateway.route.CachingRouteLocator;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;
import org.springframework.web.util.UriUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes the routes of the discovery locator decline a request that one of the application's own routes matches, unless
 * that route is a catch-all. With Eureka, the two do not collide by default, because its names are in upper case.
 *
 * <p>Sorting the routes instead would change the order of the application's own, if a catch-all is not the last.
 */
public final class OwnRoutesFirst {
    private static final Pattern ANY_PATH = Pattern.compile("/?(\\*\\*|\\{\\*\\w+})");

    /** The attribute with the URI that a route of the locator has matched. A forwarded request has another URI. */
    private static final String LOCATED_URI = OwnRoutesFirst.class.getName() + ".uri";

    private final String locatorPrefix;
    private final RouteLocator cached;

    /**
     * Wraps all routes of the gateway.
     *
     * @param locatorPrefix the start of the id of each route of the discovery locator
     */
    public OwnRoutesFirst(List<RouteLocator> sources, String locatorPrefix) {
        this.locatorPrefix = locatorPrefix;
        cached = new CachingRouteLocator(() -> Flux.fromIterable(sources)
                .flatMapSequential(RouteLocator::getRoutes)
                .map(it -> it.getId().startsWith(locatorPrefix)
                        ? restricted(it, this::matchesNoOwnRoute)
                        : isCatchAll(it) ? restricted(it, OwnRoutesFirst::matchedNoLocatorRoute) : it));
    }

    /** Returns the routes, in the cache that the gateway refreshes. */
    public RouteLocator routes() {
        return cached;
    }

    private static Route restricted(Route route, AsyncPredicate<ServerWebExchange> condition) {
        return Route.async()
                .id(route.getId())
                .uri(route.getUri())
                .order(route.getOrder())
                .filters(route.getFilters())
                .metadata(route.getMetadata())
                .asyncPredicate(route.getPredicate().and(condition))
                .build();
    }

    /** A catch-all must not take the request that the locator has left to a later route. */
    private static Mono<Boolean> matchedNoLocatorRoute(ServerWebExchange exchange) {
        return Mono.just(!exchange.getRequest().getURI().equals(exchange.getAttribute(LOCATED_URI)));
    }

    private Mono<Boolean> matchesNoOwnRoute(ServerWebExchange exchange) {
        exchange.getAttributes().put(LOCATED_URI, exchange.getRequest().getURI());
        List<ServerWebExchange> forms = formsOf(exchange);
        return cached.getRoutes()
                .filter(it -> !it.getId().startsWith(locatorPrefix) && !isCatchAll(it))
                .concatMap(route -> Flux.fromIterable(forms).concatMap(it -> matches(route, it)))
                .all(isMatch -> !isMatch);
    }

    /** Returns the request as it was sent, without empty segments and path parameters, and also without dot segments. */
    private static List<ServerWebExchange> formsOf(ServerWebExchange exchange) {
        String sent = exchange.getRequest().getPath().value();
        String plain = sent.replaceAll(";[^/]*", "").replaceAll("/+", "/");
        String clean = StringUtils.cleanPath(UriUtils.decode(plain, UTF_8).replaceAll("[/\\\\]+", "/"));
        return Stream.of(sent, plain, UriUtils.encodePath(clean, UTF_8))
                .distinct()
                .map(it -> it.equals(sent) ? exchange : withPath(exchange, it))
                .toList();
    }

    private static ServerWebExchange withPath(ServerWebExchange exchange, String path) {
        // The predicates keep the parsed path among the attributes.
        Map<String, Object> attributes = new HashMap<>(exchange.getAttributes());
        attributes.remove(ServerWebExchangeUtils.GATEWAY_PREDICATE_PATH_CONTAINER_ATTR);
        return new ServerWebExchangeDecorator(
                exchange.mutate().request(it -> it.path(path)).build()) {
            @Override
            public Map<String, Object> getAttributes() {
                return attributes;
            }
        };
    }

    /** Tests a route as the gateway does: the predicate {@code Weight} reads the id, and a failure is no match. */
    private static Mono<Boolean> matches(Route route, ServerWebExchange exchange) {
        exchange.getAttributes().put(ServerWebExchangeUtils.GATEWAY_PREDICATE_ROUTE_ATTR, route.getId());
        return Mono.defer(() -> Mono.from(route.getPredicate().apply(exchange))).onErrorReturn(false);
    }

    private static boolean isCatchAll(Route route) {
        List<String> paths = new ArrayList<>();
        route.getPredicate().accept(it -> {
            if (it.getConfig() instanceof PathRoutePredicateFactory.Config config) {
                paths.addAll(config.getPatterns());
            }
        });
        return paths.isEmpty() || paths.stream().anyMatch(ANY_PATH.asMatchPredicate());
    }
}
