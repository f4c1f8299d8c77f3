package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the load balancer learns from the WebFlux gateway. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class GatewaySignalsTest {
    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final ConfigurableApplicationContext gateway = applications.start(
            WebApplicationType.REACTIVE,
            "gateway",
            Gateway.class,
            "spring.cloud.gateway.server.webflux.enabled=true",
            "logging.level.root=off");
    private final List<Backend> backends = new ArrayList<>();

    @AfterAll
    void close() throws IOException {
        applications.close();
        for (Backend backend : backends) {
            backend.close();
        }
    }

    /**
     * Between the attempts, other requests move the turn back to the instance that has declined.
     */
    @Test
    void theRetryFilterReachesEachInstance() throws Exception {
        List<Backend> three = List.of(backend(), backend(), backend());
        three.subList(0, 2).forEach(it -> it.answerWith("404 Not Found"));
        register("retried", three.stream().mapToInt(Backend::port).toArray());

        for (int i = 0; i < 6; i++) {
            assertThat(Http.get(Applications.port(gateway), "/retried").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void uploadsThatStallCauseNoFailover() throws IOException {
        register("uploads", backend().port());
        GossipDiscovery node = gateway.getBean(GossipNode.class).discovery();
        node.register(
                Instance.of("uploads", "spare", "127.0.0.1", backend().port()).withStatus(InstanceStatus.DRAINING));
        await().atMost(LIMIT).until(() -> node.catalog().all("uploads").size() == 2);

        for (int i = 0; i < 10; i++) {
            try (Socket client = new Socket("127.0.0.1", Integer.parseInt(Applications.port(gateway)))) {
                String start = "POST /uploads HTTP/1.1\r\nHost: gateway\r\nContent-Length: 2000\r\n\r\nab";
                client.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
                assertThat(client.getInputStream().readNBytes(12))
                        .asString(StandardCharsets.US_ASCII)
                        .endsWith("504");
            }
        }

        Selection selection =
                gateway.getBean(ServiceBalancers.class).select(node.catalog(), "uploads", System.nanoTime());
        assertThat(selection.instances()).map(Instance::id).hasSize(1).doesNotContain("spare");
    }

    private Backend backend() throws IOException {
        backends.add(Backend.plain());
        return backends.get(backends.size() - 1);
    }

    private void register(String service, int... ports) {
        GossipNode node = gateway.getBean(GossipNode.class);
        IntStream.of(ports)
                .forEach(port -> node.discovery().register(Instance.of(service, "at-" + port, "127.0.0.1", port)));
        await().atMost(LIMIT).until(() -> node.catalog().all(service).size() == ports.length);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {

        @Bean
        RouteLocator routes(RouteLocatorBuilder builder, LoadBalancerClientFactory balancers) {
            Mono<Void> twoOtherRequests = Flux.range(0, 2)
                    .concatMap(i -> balancers.getInstance("retried").choose(new DefaultRequest<>()))
                    .then();
            return builder.routes()
                    .route(r -> r.path("/chat").uri("lb:ws://chat"))
                    .route(r ->
                            r.path("/uploads").metadata("response-timeout", 200).uri("lb://uploads"))
                    .route(r -> r.path("/retried")
                            .filters(f -> f.retry(it -> it.setRetries(2).setStatuses(HttpStatus.NOT_FOUND))
                                    .filter((exchange, chain) -> twoOtherRequests.then(chain.filter(exchange))))
                            .uri("lb://retried"))
                    .build();
        }
    }
}
