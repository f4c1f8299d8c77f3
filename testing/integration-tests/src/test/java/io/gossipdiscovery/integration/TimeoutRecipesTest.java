package io.gossipdiscovery.integration;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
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
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Applies the timeouts of calling-services.md, and calls a server that never answers.
 * Without a timeout, a call would outlast the limit of its test.
 */
@Timeout(value = 55, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("integration")
@Tag("boot3-release")
class TimeoutRecipesTest {

    private final Applications applications = new Applications();
    private final Backend frozen = Backend.plain();
    private ConfigurableApplicationContext context;
    private Path settings;

    TimeoutRecipesTest() throws IOException {
        frozen.neverAnswer();
    }

    @BeforeEach
    void copySettings(@TempDir Path folder) throws IOException {
        String yaml = new GuideBlocks(getClass()).block("read-timeout").text();
        settings = Files.writeString(
                folder.resolve("timeouts.yaml"), yaml.replace("5s", "1s").replace("5000", "1000"));
    }

    @AfterEach
    void close() throws IOException {
        frozen.close();
        applications.close();
    }

    @Test
    void eachClientOfAServletApplicationTimesOut() throws Exception {
        start(WebApplicationType.SERVLET, Servlet.class);
        RestClient blocking = context.getBean(RestClient.Builder.class).build();
        WebClient reactive = context.getBean(WebClient.Builder.class).build();

        assertTimesOut(() -> blocking.get().uri("http://store/").retrieve().toBodilessEntity());
        assertTimesOut(() -> reactive.get()
                .uri("http://store/")
                .retrieve()
                .toBodilessEntity()
                .block());
        assertTimesOut(context.getBean(Store.class)::get);
    }

    @Test
    void theWebMvcGatewayTimesOut() throws Exception {
        start(WebApplicationType.SERVLET, ServletGateway.class);

        assertGatewayTimesOut();
    }

    @Test
    void theWebFluxGatewayTimesOut() throws Exception {
        start(WebApplicationType.REACTIVE, Reactive.class);

        assertGatewayTimesOut();
    }

    @ParameterizedTest
    @CsvSource({"false, 5", "true, 20"})
    void theCallsOfHttpClient5QueueForFiveConnectionsWithoutTheRecipe(boolean hasRecipe, int expected)
            throws Exception {
        Files.writeString(settings, "spring.http.clients.read-timeout: 10m");
        start(WebApplicationType.SERVLET, hasRecipe ? WithPool.class : Servlet.class);
        RestClient client = context.getBean(RestClient.Builder.class).build();

        List<Thread> calls = Stream.generate(() -> new Thread(() -> catchException(
                        () -> client.get().uri("http://store/").retrieve().toBodilessEntity())))
                .limit(20)
                .toList();
        calls.forEach(Thread::start);

        await().until(() -> frozen.arrivals.size() == expected
                && calls.stream().filter(TimeoutRecipesTest::waitsForThePool).count() == 20 - expected);
        calls.forEach(Thread::interrupt);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 1"})
    void httpClient5SendsAPostTwiceAfterA503WithoutTheRecipe(boolean hasRecipe, int expected) throws Exception {
        frozen.forgetHangingCalls();
        frozen.answerWith("503 Service Unavailable");
        start(WebApplicationType.SERVLET, hasRecipe ? WithPool.class : Servlet.class);
        RestClient client = context.getBean(RestClient.Builder.class).build();

        assertThatThrownBy(() -> client.post()
                        .uri("http://store/")
                        .body("order")
                        .retrieve()
                        .toBodilessEntity())
                .hasMessageContaining("503");

        assertThat(frozen.arrivals).hasSize(expected);
    }

    private static boolean waitsForThePool(Thread it) {
        return Stream.of(it.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("acquireEndpoint"));
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Servlet.class)
    static class WithPool {
        @Bean
        ClientHttpRequestFactoryBuilder<?> httpClient() {
            return ClientHttpRequestFactoryBuilder.httpComponents()
                    .withConnectionManagerCustomizer(
                            it -> it.setMaxConnPerRoute(200).setMaxConnTotal(1000))
                    .withDefaultRequestConfigCustomizer(it -> it.setConnectionRequestTimeout(1, SECONDS))
                    .withHttpClientCustomizer(it -> it.disableAutomaticRetries());
        }
    }

    private void start(WebApplicationType type, Class<?> application) throws Exception {
        context = applications.start(
                type,
                "shop",
                application,
                "spring.config.import=file:" + settings,
                "spring.cloud.gateway.server.webflux.enabled=" + (type == WebApplicationType.REACTIVE),
                "management.endpoint.health.probes.enabled=true", // as the checklist says for Spring Boot 3
                "logging.level.root=off");
        GossipNode node = context.getBean(GossipNode.class);
        node.discovery().register(Instance.of("store", "store-1", "127.0.0.1", frozen.port()));
        await().until(() -> !node.catalog().all("store").isEmpty());
        assertThat(Http.get(Applications.port(context), "/actuator/health/readiness")
                        .statusCode())
                .isEqualTo(200);
    }

    private void assertTimesOut(ThrowingCallable call) {
        frozen.arrivals.clear();
        assertThatThrownBy(call);
        assertThat(frozen.arrivals).isNotEmpty();
    }

    private void assertGatewayTimesOut() throws Exception {
        frozen.arrivals.clear();
        assertThat(Http.get(Applications.port(context), "/store").statusCode()).isGreaterThanOrEqualTo(500);
        assertThat(frozen.arrivals).isNotEmpty();
    }

    @FeignClient("store")
    interface Store {
        @GetMapping("/")
        String get();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableFeignClients(clients = Store.class)
    static class Servlet {
        @Bean
        @LoadBalanced
        RestClient.Builder restClientBuilder(RestClientBuilderConfigurer configurer) {
            return configurer.configure(RestClient.builder());
        }

        @Bean
        @LoadBalanced
        WebClient.Builder webClientBuilder(ObjectProvider<WebClientCustomizer> customizers) {
            WebClient.Builder builder = WebClient.builder();
            customizers.orderedStream().forEach(it -> it.customize(builder));
            return builder;
        }
    }

    /** An application of its own, because the gateway would use a load-balanced builder too. */
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class ServletGateway {
        @Bean
        RouterFunction<ServerResponse> routes() {
            return GatewayRouterFunctions.route("store")
                    .GET("/store", HandlerFunctions.http())
                    .filter(LoadBalancerFilterFunctions.lb("store"))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Reactive {
        @Bean
        RouteLocator routes(RouteLocatorBuilder routes) {
            return routes.routes()
                    .route(it -> it.path("/store").uri("lb://store"))
                    .build();
        }
    }
}
