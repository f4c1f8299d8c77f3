package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import reactor.core.publisher.Mono;

/**
 * The ingress of each site is a hand-written application that forwards to the plain name, and
 * copies no header. The service has ended in both sites, and each still believes that the other has
 * it.
 */
@Tag("slow")
class IngressLoopTest {
    /** Ends a loop, so that the test fails instead of hanging. */
    private static final int MAX_HOPS = 10;

    @Test
    void aCallCrossesToAnotherSiteOnlyOnce() throws Exception {
        try (Applications eu = new Applications(Applications.LOAD_BALANCER);
                Applications us = new Applications(Applications.LOAD_BALANCER)) {
            ConfigurableApplicationContext servlet =
                    eu.start("ingress", ServletIngress.class, "logging.level.root=off");
            ConfigurableApplicationContext reactive =
                    us.start(WebApplicationType.REACTIVE, "ingress", ReactiveIngress.class, "logging.level.root=off");
            link(servlet, "us", reactive);
            link(reactive, "eu", servlet);

            for (ConfigurableApplicationContext first : new ConfigurableApplicationContext[] {servlet, reactive}) {
                int status = Http.get(Applications.port(first), "/").statusCode();

                assertThat(status).isGreaterThanOrEqualTo(500);
                assertThat(servlet.getBean(AtomicInteger.class).getAndSet(0)).isOne();
                assertThat(reactive.getBean(AtomicInteger.class).getAndSet(0)).isOne();
            }
        }
    }

    private static void link(ConfigurableApplicationContext from, String site, ConfigurableApplicationContext to) {
        Instance ingress = Instance.of("orders", "ingress", "127.0.0.1", Integer.parseInt(Applications.port(to)));
        Sites.importIngress(from.getBean(GossipNode.class).discovery(), site, 0, ingress);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class ServletIngress {
        @Bean
        AtomicInteger hops() {
            return new AtomicInteger();
        }

        @Bean
        @LoadBalanced
        RestClient.Builder balanced() {
            return RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory());
        }

        @Bean
        RouterFunction<ServerResponse> forward(RestClient.Builder builder, AtomicInteger hops) {
            return RouterFunctions.route()
                    .GET("/", request -> {
                        if (hops.incrementAndGet() < MAX_HOPS) {
                            builder.build()
                                    .get()
                                    .uri("http://orders/")
                                    .retrieve()
                                    .toBodilessEntity();
                        }
                        return ServerResponse.ok().build();
                    })
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class ReactiveIngress {
        @Bean
        AtomicInteger hops() {
            return new AtomicInteger();
        }

        @Bean
        @LoadBalanced
        WebClient.Builder balanced() {
            return WebClient.builder();
        }

        @Bean
        WebFilter forward(WebClient.Builder builder, AtomicInteger hops) {
            return (exchange, chain) -> hops.incrementAndGet() < MAX_HOPS
                    ? builder.build()
                            .get()
                            .uri("http://orders/")
                            .retrieve()
                            .toBodilessEntity()
                            .then()
                    : Mono.empty();
        }
    }
}
