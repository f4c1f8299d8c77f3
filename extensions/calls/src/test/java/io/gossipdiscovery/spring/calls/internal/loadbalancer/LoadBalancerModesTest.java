package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.CollectionUtils;

/** Which instances are called, with each configuration of Spring Cloud LoadBalancer. */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class LoadBalancerModesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Less than the 35 s for which Spring's cache would keep instances. */
    private static final Duration SOON = Duration.ofSeconds(15);

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);
    private final List<Provider> providers = new ArrayList<>();
    private ConfigurableApplicationContext context;

    @AfterEach
    void close() {
        providers.forEach(Provider::close);
        applications.close();
    }

    @ParameterizedTest
    @CsvSource({
        "default, true",
        "default, false",
        "zone-preference, true",
        "request-based-sticky-session, true",
        "same-instance-preference, true",
        "same-instance-preference, false",
        "weighted, true",
        "subset, false",
        "api-version, true"
    })
    void ejectedAndStoppedInstancesAreNotCalled(String mode, boolean isReactive) {
        assumeFalse(
                SpringBootVersion.getVersion().startsWith("3.") && mode.equals("api-version"),
                "Spring Boot 3 has no API versions");
        start(
                "spring.cloud.loadbalancer.configurations=" + mode,
                "spring.cloud.loadbalancer.api-version.header=X-Version",
                "spring.cloud.loadbalancer.cache.enabled=true",
                "spring.cloud.discovery.reactive.enabled=" + isReactive);

        await().atMost(SOON).until(() -> !chosen("").contains("none"));
        String pinned = chosen("").iterator().next();
        await().atMost(SOON).until(() -> chosen(pinned).contains(pinned));

        refuse(pinned);
        assertThat(chosen(pinned)).isNotEmpty().doesNotContain(pinned, "none");
        Provider other = providers.stream()
                .filter(provider -> !provider.instance.id().equals(pinned))
                .findFirst()
                .orElseThrow();
        other.node.discovery().deregister(other.instance);
        // The only instance left is ejected, so it is called all the same.
        await().atMost(SOON).untilAsserted(() -> assertThat(chosen("")).containsOnly(pinned));

        add(3);

        await().atMost(SOON).untilAsserted(() -> assertThat(chosen("")).containsOnly("cart-3"));
    }

    @Test
    void servicesOfAnotherRegistryAreCalledToo() {
        String stock = "spring.cloud.discovery.client.simple.instances.stock[0].";
        start(stock + "instance-id=stock-1", stock + "uri=http://127.0.0.1:8080");

        assertThat(chosen("stock", "")).containsOnly("stock-1");
        await().atMost(SOON).untilAsserted(() -> assertThat(chosen("")).contains("cart-1", "cart-2"));
    }

    private void start(String... properties) {
        context = applications.start("caller", smallCaller(), properties);
        add(1);
        add(2);
    }

    private void add(int number) {
        GossipNode node = context.getBean(GossipNode.class);
        String seed = node.discovery().self().address().toString();
        providers.add(new Provider("cart", "cart-" + number, node.cluster(), seed));
        await().atMost(LIMIT)
                .until(() -> node.discovery().select("cart").entries().stream()
                        .anyMatch(l -> l.instance().id().equals("cart-" + number)));
    }

    /** Reports a refused connection to an instance. */
    private void refuse(String id) {
        Provider called = providers.stream()
                .filter(provider -> provider.instance.id().equals(id))
                .findFirst()
                .orElseThrow();
        called.stopServing();
        ServiceInstance instance = new GossipServiceInstance(called.instance);
        assertThatIOException()
                .isThrownBy(() -> context.getBean(LoadBalancerClient.class).execute("cart", instance, chosen -> {
                    throw new ConnectException("Connection refused");
                }));
    }

    /** Returns the ids of the instances chosen for six calls with a session cookie. */
    private Set<String> chosen(String cookie) {
        return chosen("cart", cookie);
    }

    private Set<String> chosen(String service, String cookie) {
        LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
        HttpHeaders headers = new HttpHeaders();
        headers.set("X-Version", "1.0");
        Request<RequestDataContext> request = new DefaultRequest<>(new RequestDataContext(new RequestData(
                HttpMethod.GET,
                URI.create("http://" + service + "/"),
                headers,
                CollectionUtils.toMultiValueMap(Map.of("sc-lb-instance-id", List.of(cookie))),
                Map.of())));
        Set<String> chosen = new HashSet<>();
        IntStream.range(0, 6).forEach(i -> {
            ServiceInstance instance = client.choose(service, request);
            chosen.add(instance == null ? "none" : instance.getInstanceId());
        });
        return chosen;
    }
}
