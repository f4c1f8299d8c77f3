package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.shared.node.NodeAccess;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.ServiceCaller;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

import reactor.core.publisher.Mono;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts the requests that a gateway rejects because their service has lost its route. The
 * discovery locator removes a route together with the last instance, so these requests never reach
 * the load balancer, and the outage would be missing from the list of problems. The response is not
 * changed.
 */
public final class MissingRouteFilter implements WebFilter {

    private final GossipNode node;
    private final ApplicationRouting routing;
    private final LoadBalancerClientFactory loadBalancers;

    public MissingRouteFilter(
            GossipNode node, ApplicationRouting routing, LoadBalancerClientFactory loadBalancers) {
        this.node = node;
        this.routing = routing;
        this.loadBalancers = loadBalancers;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return chain.filter(exchange)
                .doOnError(
                        ResponseStatusException.class,
                        e -> {
                            if (e.getStatusCode() == HttpStatus.NOT_FOUND
                                    && exchange.getAttribute(
                                                    ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR)
                                            == null) {
                                report(
                                        exchange.getRequest()
                                                .getPath()
                                                .pathWithinApplication()
                                                .value());
                            }
                        });
    }

    /**
     * Records a failed call if the path names a known service that has no callable instance.
     * Several leading segments are tried, because routes often have a prefix such as {@code
     * /api/v1}.
     */
    private void report(String path) {
        Stream.of(path.split("/", 5))
                .flatMap(segment -> knownService(segment).stream())
                .findFirst()
                .filter(
                        service ->
                                routing.router().route(node.catalog(), service).entries().isEmpty())
                .map(service -> loadBalancers.getInstance(service, CallReporter.class))
                .ifPresent(CallReporter::foundNoInstance);
    }

    /**
     * Returns the name of the current or former service that matches a segment of the request path,
     * or empty if there is none. This keeps clients from having failures recorded for made-up
     * services by requesting arbitrary paths.
     */
    private Optional<String> knownService(String name) {
        Stream<String> ended =
                node.running().stream()
                        .flatMap(it -> NodeAccess.inspect(it).endedInstances().stream())
                        .map(it -> it.instance().service());
        return routing.caller(name)
                .map(ServiceCaller::service)
                .or(
                        () ->
                                Stream.concat(node.catalog().services().stream(), ended)
                                        .filter(name::equalsIgnoreCase)
                                        .findFirst());
    }
}
