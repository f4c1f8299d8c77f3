package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.integration.Backend.Arrival;
import io.gossipdiscovery.spring.internal.loadbalancer.LbScheme;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Every client and both gateways send what they send with plain Spring Cloud, and exactly as often. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class SameRequestsTest {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    /** Matches the names of the interfaces through which a bean takes part in a request. */
    private static final String CALL_HANDLING =
            ".*(Filter|FilterFunction|Interceptor|Transformer|LoadBalancer|LoadBalancerClient|ListSupplier|ProxyExchange|Capability|ServletContextInitializer)";

    private final Backend first = Backend.plain();
    private final Backend second = Backend.plain();
    private final List<Backend> backends = List.of(first, second);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final Callers ours = new Callers(Http.LIMIT, READ_TIMEOUT);
    private final Callers control = new Callers(
            Http.LIMIT,
            READ_TIMEOUT,
            "gossip.discovery.enabled=false",
            "spring.cloud.discovery.client.simple.instances.store[0].uri=http://127.0.0.1:" + first.port(),
            "spring.cloud.discovery.client.simple.instances.store[1].uri=http://127.0.0.1:" + second.port());

    SameRequestsTest() throws IOException {}

    @AfterAll
    void close() throws IOException {
        threads.shutdownNow();
        ours.close();
        control.close();
        first.close();
        second.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RestTemplate", "WebFlux gateway"})
    void theBalancersFiltersAndInterceptorsAreThoseOfPlainSpringCloud(String client) {
        List<String> expected =
                new ArrayList<>(callHandlingOf(control.byName.get(client).application()));
        // These replace the scheme lb, for which Eureka's instances need no help.
        expected.add(LbScheme.ForRestClient.class.getName());
        expected.add(LbScheme.ForWebClient.class.getName());

        // This subclass passes over the instances that do not answer.
        assertThat(Collections.replaceAll(
                        expected,
                        RoundRobinLoadBalancer.class.getName(),
                        LbScheme.class.getPackageName() + ".GossipLoadBalancer"))
                .isTrue();

        assertThat(callHandlingOf(ours.byName.get(client).application())).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void theSchemeLbSendsTheSameRequestAsHttp() throws IOException {
        try (Backend only = Backend.plain()) {
            ours.register(only.port(), only.port());
            ours.byName.forEach((name, caller) -> {
                if (name.matches("(RestClient|RestTemplate|WebClient).*")) {
                    only.arrivals.clear();

                    assertThat(List.of("http", "lb", "LB"))
                            .as(name)
                            .allMatch(it -> caller.succeeds(it, "POST", "order"));

                    assertThat(only.arrivals).as(name).hasSize(3).containsOnly(only.arrivals.get(0));
                }
            });
        }
    }

    /** Returns the classes of all beans that can touch a request. A proxy or a subclass has another name. */
    private static List<String> callHandlingOf(ApplicationContext application) {
        LoadBalancerClientFactory factory = application.getBean(LoadBalancerClientFactory.class);
        List<Object> parts = new ArrayList<>();
        for (Object bean : factory.getInstances(Callers.SERVICE, Object.class).values()) {
            if (ClassUtils.getAllInterfacesAsSet(bean).stream()
                    .anyMatch(it -> it.getSimpleName().matches(CALL_HANDLING))) {
                parts.add(bean);
            }
            for (Object it = bean;
                    it instanceof DelegatingServiceInstanceListSupplier outer;
                    it = outer.getDelegate()) {
                parts.add(outer.getDelegate());
            }
        }
        // The filter of WebClient has a proxy, which only keeps a malformed cookie from failing the call.
        return parts.stream().map(it -> ClassUtils.getUserClass(it).getName()).toList();
    }

    @Test
    void noFaultMakesARequestRunMoreOftenThanWithPlainSpringCloud() throws IOException {
        ours.register(first.port(), second.port());
        backends.forEach(it -> it.hangUp(true));
        // Load the classes of all clients before their timeouts matter.
        arrivalsFrom(control);
        arrivalsFrom(ours);

        assertThat(arrivalsFrom(ours))
                .as("broken connections")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(arrivalsFrom(control));

        backends.forEach(it -> it.hangUp(false));
        backends.forEach(Backend::neverAnswer);
        assertThat(arrivalsFrom(ours))
                .as("timeouts")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(arrivalsFrom(control));

        first.close();
        second.close();
        assertThat(attemptsOf(ours)).as("refused connections").isPositive().isEqualTo(attemptsOf(control));
    }

    private List<Arrival> arrivalsFrom(Callers callers) {
        backends.forEach(it -> it.arrivals.clear());
        callWithEach(callers);
        return backends.stream().flatMap(it -> it.arrivals.stream()).toList();
    }

    private int attemptsOf(Callers callers) {
        callers.takeAttempts();
        callWithEach(callers);
        return callers.takeAttempts();
    }

    /** Sends a GET and a POST with each client. The tenant header tells which client a request came from. */
    private void callWithEach(Callers callers) {
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        callers.byName.forEach((name, caller) -> {
            for (String method : List.of("GET", "POST")) {
                calls.add(CompletableFuture.supplyAsync(
                        () -> {
                            Callers.TENANT.set(name);
                            return caller.succeeds("http", method, "");
                        },
                        threads));
            }
        });
        assertThat(calls).noneMatch(CompletableFuture::join);
    }
}
