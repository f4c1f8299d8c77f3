package io.gossipdiscovery.spring.calls;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.calls.internal.NamedBalancer;
import io.gossipdiscovery.calls.internal.NodeCalls;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** The meters of calls and of the load balancer, over HTTP. */
@Tag("slow")
class CallMetersTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int MAX_UNKNOWN_NAMES = 32;
    private static final String EXPOSED = "management.endpoints.web.exposure.include=metrics,prometheus";

    private final Applications applications = new Applications(Applications.LOAD_BALANCER);

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void callersShowThatAServiceHasNoInstance() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);
        ConfigurableApplicationContext stock = applications.start("stock", smallCaller());
        LoadBalancerClient loadBalancer = shop.getBean(LoadBalancerClient.class);
        await().atMost(LIMIT).until(() -> loadBalancer.choose("stock") != null);
        assertThat(read(shop, "gossip_callable_instances", "stock")).isEqualTo(1);

        stock.close();

        await().atMost(LIMIT).until(() -> read(shop, "gossip_callable_instances", "stock") == 0);
    }

    @Test
    void namesFromRequestsGetOnlyAFewSeriesAndCrowdOutNoService() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);
        LoadBalancerClient loadBalancer = shop.getBean(LoadBalancerClient.class);

        IntStream.rangeClosed(0, MAX_UNKNOWN_NAMES)
                .forEach(it -> catchException(() -> loadBalancer.execute("scan-" + it, any -> "")));
        catchException(() -> loadBalancer.execute("shop", any -> ""));

        assertThat(get(shop, "prometheus").lines().filter(it -> it.startsWith("gossip_retries_total{")))
                .hasSize(MAX_UNKNOWN_NAMES + 1)
                .anyMatch(it -> it.contains("gossip_service=\"shop\""));
        assertThat(get(shop, "prometheus").lines().filter(it -> it.startsWith("gossip_calls_total{")))
                .hasSize(4 * (MAX_UNKNOWN_NAMES + 2))
                .allMatch(it ->
                        it.contains("outcome=\"error\"") || it.contains("service=\"shop\"") || it.endsWith(" 0.0"))
                .anyMatch(it -> it.contains("other services"));
    }

    @Test
    void allSpellingsOfAServiceShareItsSeries() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);

        for (String spelling : List.of("SHOP", "shop", "sHoP")) {
            shop.getBean(LoadBalancerClient.class).choose(spelling);
            shop.getBean(ServiceBalancers.class)
                    .balancer(spelling)
                    .orElseThrow()
                    .retries
                    .increment();
        }

        assertThat(get(shop, "prometheus")
                        .lines()
                        .filter(it -> it.contains("gossip_service=")
                                && !it.matches("gossip_(diagnosis|unresponsive|outage|service_problems).*")))
                .allMatch(it -> it.contains("gossip_service=\"shop\""));
        assertThat(read(shop, "gossip_retries_total", "shop")).isEqualTo(3);
    }

    /** A gRPC channel adds balancers to the node in this way, and removes them when it is idle. */
    @Test
    void theCountOfCallsOutlivesBalancersAndNodes() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);

        for (int round = 1; round <= 2; round++) {
            PriorityBalancer<String> balancer = newBalancer();
            var node = NodeCalls.of(shop.getBean(NodeLifecycle.class).discovery());
            var added = node.add(new NamedBalancer(balancer));
            long now = System.nanoTime();
            for (Outcome outcome : EnumSet.complementOf(EnumSet.of(Outcome.CANCELLED))) {
                balancer.start("10.0.0.1", now).end(outcome, now);
            }
            balancer.countNoInstance(now);
            added.close();
            shop.stop();
            shop.start();

            assertThat(calls(shop, "stock", "success")).isEqualTo(round);
            assertThat(calls(shop, "stock", "client_error")).isEqualTo(2 * round);
            assertThat(calls(shop, "stock", "error")).isEqualTo(5 * round);
        }
    }

    private static PriorityBalancer<String> newBalancer() {
        return new PriorityBalancer<>(
                "stock", host -> new Target(host, 80), () -> 0.5, new Rules(true, true, true, Duration.ZERO));
    }

    static double calls(ConfigurableApplicationContext context, String service, String outcome) {
        return read(context, "gossip_calls_total", service + "\",outcome=\"" + outcome);
    }

    /** Returns the value of a metric that has a label with this value. */
    static double read(ConfigurableApplicationContext context, String metric, String label) {
        return get(context, "prometheus")
                .lines()
                .filter(line -> line.startsWith(metric + "{") && line.contains(label + "\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    static String get(ConfigurableApplicationContext context, String endpoint) {
        return RestClient.create("http://127.0.0.1:" + Applications.port(context))
                .get()
                .uri("/actuator/" + endpoint)
                .retrieve()
                .body(String.class);
    }
}
