package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** Meters of the node, over HTTP. */
@Tag("slow")
class MetersTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String EXPOSED = "management.endpoints.web.exposure.include=metrics,prometheus";

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void prometheusReadsTheMeters() {
        ConfigurableApplicationContext shop = applications.start("shop", EXPOSED);
        applications.start("stock", small());

        await().atMost(LIMIT).until(() -> read(shop, "gossip_instances", "up") == 2);
        assertThat(read(shop, "gossip_members", "alive")).isEqualTo(2);
        assertThat(read(shop, "gossip_members", "dead")).isZero();
        assertThat(read(shop, "gossip_isolated", "")).isZero();
        assertThat(read(shop, "gossip_sent_bytes_total", "udp")).isPositive();
        assertThat(read(shop, "gossip_cpu_time_seconds_total", "")).isPositive();
    }

    @Test
    void theActuatorShowsTheMeters() {
        ConfigurableApplicationContext context = applications.start("shop", smallWithEndpoints(), EXPOSED);

        String json = get(context, "metrics/gossip.members?tag=status:alive");

        assertThat(JsonPath.<Double>read(json, "$.measurements[0].value")).isEqualTo(1);
    }

    @Test
    void aPropertyDisablesTheMeters() {
        ConfigurableApplicationContext context =
                applications.start("shop", EXPOSED, "management.metrics.enable.gossip=false");

        assertThat(get(context, "prometheus")).doesNotContain("gossip_");
    }

    @Test
    void callersShowThatAServiceHasNoInstance() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);
        ConfigurableApplicationContext stock = applications.start("stock", small());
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

        IntStream.rangeClosed(0, GossipMeters.MAX_UNKNOWN_NAMES).forEach(it -> loadBalancer.choose("scan-" + it));
        loadBalancer.choose("shop");

        assertThat(get(shop, "prometheus").lines().filter(it -> it.startsWith("gossip_callable_instances{")))
                .hasSize(GossipMeters.MAX_UNKNOWN_NAMES + 1)
                .anyMatch(it -> it.contains("gossip_service=\"shop\""));
    }

    @Test
    void aNameThatHasNeverHadAnInstanceIsNoOutageButOneThatWasLostBetweenTwoScrapesIs() {
        ConfigurableApplicationContext shop = applications.start("shop", smallWithEndpoints(), EXPOSED);
        LoadBalancerClient loadBalancer = shop.getBean(LoadBalancerClient.class);
        loadBalancer.choose("stock");
        assertThat(read(shop, "gossip_callable_instances", "stock")).isNaN();

        ConfigurableApplicationContext stock = applications.start("stock", small());
        await().atMost(LIMIT).until(() -> loadBalancer.choose("stock") != null);
        stock.close();

        await().atMost(LIMIT).until(() -> read(shop, "gossip_callable_instances", "stock") == 0);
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
