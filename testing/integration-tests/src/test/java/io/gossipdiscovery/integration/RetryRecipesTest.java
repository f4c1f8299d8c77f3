package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** The retries that calling-services.md recommends, and the limits of which it warns. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
@Tag("release")
class RetryRecipesTest {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    /** Without the property, Spring retries the calls of blocking clients, because spring-retry is present. */
    private final Callers callers = new Callers(Http.LIMIT, READ_TIMEOUT, "spring.cloud.loadbalancer.retry.enabled");

    /** Stays open until the end, because closing an application stops Reactor Netty's global threads. */
    private final Callers retrying = new Callers("spring.cloud.loadbalancer.retry.enabled=true");

    private final ConfigurableApplicationContext application =
            callers.byName.get("RestTemplate").application();
    private final WebClient webClient = application
            .getBean(WebClient.Builder.class)
            .clone()
            .clientConnector(
                    ClientHttpConnectorBuilder.reactor().build(ClientSettings.REACTIVE.withReadTimeout(READ_TIMEOUT)))
            .build();

    private Backend faulty;
    private Backend healthy;

    enum Fault {
        REFUSED,
        BROKEN,
        TIMED_OUT
    }

    static Mono<String> stock(WebClient client, String tenant) {
        return client.get()
                .uri("http://store/stock")
                .header("X-Tenant", tenant)
                .retrieve()
                .bodyToMono(String.class)
                .retryWhen(Retry.max(1)
                        .filter(WebClientRequestException.class::isInstance)
                        .onRetryExhaustedThrow((retry, signal) -> signal.failure()));
    }

    @BeforeEach
    void start() throws IOException {
        faulty = Backend.plain();
        healthy = Backend.plain();
    }

    @AfterEach
    void stop() throws IOException {
        Callers.TENANT.remove();
        faulty.close();
        healthy.close();
    }

    @AfterAll
    void close() {
        callers.close();
        retrying.close();
    }

    static Stream<String> clients() {
        return Stream.of(
                "RestClient on Apache",
                "RestTemplate",
                "Feign on Apache",
                "WebClient on Reactor",
                "WebFlux gateway",
                "WebMVC gateway on JDK");
    }

    static Stream<Arguments> faults() {
        return clients().flatMap(client -> Stream.of(Fault.values()).map(fault -> Arguments.of(client, fault)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aGetSucceedsOnAnotherInstanceAndKeepsItsTenant(String client, Fault fault) {
        faulty.hangUp(fault == Fault.BROKEN);
        faulty.neverAnswer();
        callers.register(fault == Fault.REFUSED ? faulty.refusingPort() : faulty.port(), healthy.port());
        callers.takeAttempts();

        await("a call with a retry").atMost(Http.LIMIT).pollInSameThread().until(() -> {
            Callers.TENANT.set(UUID.randomUUID().toString());
            healthy.arrivals.clear();
            assertThat(succeeds(client, "GET")).isTrue();
            assertThat(healthy.arrivals)
                    .singleElement()
                    .matches(it -> it.headers().contains("x-tenant: " + Callers.TENANT.get()));
            return callers.takeAttempts() > 1;
        });
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aGetIsTriedTwiceAndAPostOnce(String client) {
        breakBothInstances(callers);

        assertThat(succeeds(client, "POST")).isFalse();
        assertThat(faulty.arrivals.size() + healthy.arrivals.size()).isOne();
        callers.takeAttempts();
        assertThat(succeeds(client, "GET")).isFalse();
        assertThat(callers.takeAttempts()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anErrorResponseIsNotRetried(String client) {
        List.of(faulty, healthy).forEach(it -> it.answerWith("500 Internal Server Error"));
        callers.register(faulty.port(), healthy.port());

        assertThat(succeeds(client, "GET")).isFalse();
        assertThat(faulty.arrivals.size() + healthy.arrivals.size()).isOne();
    }

    @Test
    void onlySpringBoot3SkipsALaterInterceptorInARetry() {
        breakBothInstances(callers);
        AtomicInteger runs = new AtomicInteger();
        RestClient client = application
                .getBean("balanced", RestClient.Builder.class)
                .clone()
                .requestInterceptor((request, body, next) -> {
                    runs.incrementAndGet();
                    return next.execute(request, body);
                })
                .build();

        assertThatThrownBy(() -> client.get().uri("http://store/").retrieve().toBodilessEntity());
        assertThat(runs).hasValue(BootLine.IS_BOOT_3 ? 1 : 2);
    }

    @Test
    void theFiltersOfAWebClientRunAgainOnAnotherThread() {
        breakBothInstances(callers);
        List<Thread> threads = new CopyOnWriteArrayList<>();
        WebClient client = webClient
                .mutate()
                .filter((request, next) -> {
                    threads.add(Thread.currentThread());
                    return next.exchange(request);
                })
                .build();

        assertThatThrownBy(() -> stock(client, "b").block(Http.LIMIT)).isInstanceOf(WebClientRequestException.class);
        assertThat(threads).hasSize(2).last().isNotSameAs(Thread.currentThread());
    }

    @Test
    void springsRetryForWebClientRepeatsAPost() {

        breakBothInstances(retrying);

        retrying.byName.get("WebClient on Reactor").succeeds("http", "POST", "");

        assertThat(faulty.arrivals.size() + healthy.arrivals.size()).isEqualTo(2);
    }

    private void breakBothInstances(Callers of) {
        faulty.hangUp(true);
        healthy.hangUp(true);
        of.register(faulty.port(), healthy.port());
    }

    private boolean succeeds(String client, String method) {
        if (client.startsWith("WebClient") && method.equals("GET")) {
            return stock(webClient, String.valueOf(Callers.TENANT.get()))
                    .thenReturn(true)
                    .onErrorReturn(false)
                    .block(Http.LIMIT);
        }
        return callers.byName.get(client).succeeds(client.contains("gateway") ? "stock" : "http", method, "");
    }
}
