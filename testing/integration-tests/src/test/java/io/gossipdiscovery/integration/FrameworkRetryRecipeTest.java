package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.CallerApplications.AttemptCounter;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/**
 * The recipe of calling-services.md for Spring Framework's own retry. It needs Spring Boot 4, whereas {@link
 * RetryRecipesTest} also runs with Spring Boot 3.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class FrameworkRetryRecipeTest {

    private final Applications applications = new Applications();
    private final ConfigurableApplicationContext shop = applications.start("shop", Shop.class);

    private Backend store;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(AttemptCounter.class)
    static class Shop {
        @Bean
        @LoadBalanced
        RestClient.Builder restClientBuilder(RestClientBuilderConfigurer configurer) {
            RetryTemplate retry = new RetryTemplate(RetryPolicy.builder()
                    .includes(IOException.class)
                    .maxRetries(1)
                    .delay(Duration.ZERO)
                    .build());
            return configurer.configure(RestClient.builder()).requestInterceptor((request, body, next) -> {
                if (!HttpMethod.GET.equals(request.getMethod())) {
                    return next.execute(request, body);
                }
                try {
                    return retry.execute(() -> next.execute(request, body));
                } catch (RetryException e) {
                    // The caller gets the same exception as without a retry.
                    if (e.getCause() instanceof IOException noResponse) {
                        throw noResponse;
                    }
                    throw e.getCause() instanceof RuntimeException other ? other : new IllegalStateException(e);
                }
            });
        }
    }

    @BeforeEach
    void start() throws IOException {
        store = Backend.plain();
        register(store.port(), store.port());
        takeAttempts();
    }

    @AfterEach
    void stop() throws IOException {
        store.close();
    }

    @AfterAll
    void close() {
        applications.close();
    }

    static Stream<Named<ClientHttpRequestFactoryBuilder<?>>> libraries() {
        return Stream.of(
                Named.of("JDK", ClientHttpRequestFactoryBuilder.jdk()),
                Named.of("HttpURLConnection", ClientHttpRequestFactoryBuilder.simple()),
                Named.of("Apache", ClientHttpRequestFactoryBuilder.httpComponents()),
                Named.of("Jetty", ClientHttpRequestFactoryBuilder.jetty()),
                Named.of(
                        "Reactor",
                        ClientHttpRequestFactoryBuilder.reactor()
                                .withHttpClientCustomizer(CallerApplications::withHostsFile)));
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aRefusedGetSucceedsOnAnotherInstance(ClientHttpRequestFactoryBuilder<?> library) {
        register(store.refusingPort(), store.port());
        RestClient client = client(library, Http.LIMIT);

        await("a call with a retry").atMost(Http.LIMIT).pollInSameThread().until(() -> {
            store.arrivals.clear();
            get(client);
            assertThat(store.arrivals).hasSize(1);
            return takeAttempts() == 2;
        });
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void ifConnectionsBreakAGetIsTriedTwiceAndAPostOnce(ClientHttpRequestFactoryBuilder<?> library) {
        store.hangUp(true);
        RestClient client = client(library, Http.LIMIT);

        assertThatThrownBy(() -> client.post().body("one book").retrieve().toBodilessEntity())
                .isInstanceOf(ResourceAccessException.class);
        assertThat(store.arrivals).hasSize(1);
        assertThat(takeAttempts()).isOne();

        assertThatThrownBy(() -> get(client)).isInstanceOf(ResourceAccessException.class);
        assertThat(takeAttempts()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aGetThatTimesOutIsTriedTwice(ClientHttpRequestFactoryBuilder<?> library) {
        store.neverAnswer();

        assertThatThrownBy(() -> get(client(library, Duration.ofMillis(100))))
                .isInstanceOf(ResourceAccessException.class);
        assertThat(takeAttempts()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void anErrorResponseIsNotRetried(ClientHttpRequestFactoryBuilder<?> library) {
        store.answerWith("500 Internal Server Error");

        assertThatThrownBy(() -> get(client(library, Http.LIMIT))).isInstanceOf(HttpServerErrorException.class);
        assertThat(store.arrivals).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aBodyThatBreaksOffIsNotRetried(ClientHttpRequestFactoryBuilder<?> library) {
        store.breakOffBodies();

        // The libraries differ in what they throw, and Jetty's client may pass the body off as empty.
        Throwable failure = catchThrowable(() -> get(client(library, Http.LIMIT)));

        assertThat(store.arrivals)
                .as("the requests of a call that threw %s", failure)
                .hasSize(1);
    }

    @Test
    void aServiceWithoutInstancesFailsAsWithoutARetry() {
        RestClient client = client(ClientHttpRequestFactoryBuilder.jdk(), Http.LIMIT);

        assertThatThrownBy(() -> client.get().uri("http://nobody/").retrieve().toBodilessEntity())
                .hasMessageContaining("No instances available");
    }

    private RestClient client(ClientHttpRequestFactoryBuilder<?> library, Duration readTimeout) {
        return shop.getBean(RestClient.Builder.class)
                .clone()
                .requestFactory(library.build(HttpClientSettings.defaults().withReadTimeout(readTimeout)))
                .baseUrl("http://store/stock")
                .build();
    }

    private static void get(RestClient client) {
        client.get().retrieve().toEntity(String.class);
    }

    /** Replaces the instances of the service. */
    private void register(int... ports) {
        GossipDiscovery node = shop.getBean(GossipNode.class).discovery();
        List<Instance> instances = IntStream.range(0, ports.length)
                .mapToObj(i -> Instance.of("store", "store-" + i, "127.0.0.1", ports[i]))
                .toList();
        instances.forEach(node::register);
        await().atMost(Http.LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> node.select("store").instances().containsAll(instances));
    }

    /** Returns how often the load balancer has chosen an instance since this method was last called. */
    private int takeAttempts() {
        return shop.getBean(AttemptCounter.class).attempts.getAndSet(0);
    }
}
