package io.gossipdiscovery.spring.calls;

import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.loadbalancer.CallReporter;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.web.client.RestClient;

/** The endpoint presents what the load balancer has decided. */
@Tag("slow")
@Tag("boot3")
class EjectionEndpointTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Applications APPLICATIONS = new Applications(Applications.LOAD_BALANCER);

    private static ConfigurableApplicationContext shop;
    private static ConfigurableApplicationContext stock;

    @BeforeAll
    static void start() {
        shop = start("shop");
        stock = start("stock");
        await().atMost(LIMIT).until(() -> serves(shop, "stock") && serves(stock, "shop"));
    }

    @AfterAll
    static void close() {
        APPLICATIONS.close();
    }

    @Test
    void theEndpointExplainsWhyAnInstanceIsEjected() {
        ServiceInstance called =
                shop.getBean(DiscoveryClient.class).getInstances("stock").get(0);
        call(called, new SSLException("stock has no TLS"));
        call(called, new SSLException("stock has no TLS"));

        await().atMost(LIMIT).until(() -> get(shop, "gossip").contains("\"kind\":\"EJECTED\""));
        String json = get(shop, "gossip");
        assertThat(JsonPath.<Map<String, Object>>read(json, "$.services.stock[0]"))
                .containsEntry("state", "EJECTED")
                .containsEntry("callable", true) // because there is no other one
                .extractingByKey("ejection", MAP)
                .containsOnlyKeys("since", "failures", "reason")
                .hasEntrySatisfying("failures", it -> assertThat((int) it).isGreaterThanOrEqualTo(2))
                .containsEntry("reason", "TLS");
        assertThat(JsonPath.<List<String>>read(json, "$.events[?(@.kind == 'EJECTED')].reason"))
                .containsExactly("TLS");
        assertThat(JsonPath.<Map<String, Object>>read(get(shop, "gossip/members/" + called.getInstanceId()), "$.calls"))
                .containsOnlyKeys("failed", "last", "reason")
                .hasEntrySatisfying("failed", it -> assertThat((int) it).isGreaterThanOrEqualTo(2));

        call(called, null);
        assertThat(JsonPath.<String>read(get(shop, "gossip"), "$.services.stock[0].state"))
                .isEqualTo("UP");
    }

    /** Tells the load balancer's listener about a call with TLS, as a client would. */
    private void call(ServiceInstance called, @Nullable Throwable exception) {
        shop.getBean(LoadBalancerClient.class).choose("stock");
        CallReporter reporter = shop.getBean(LoadBalancerClientFactory.class).getInstance("stock", CallReporter.class);
        var data = new RequestData(new MockClientHttpRequest(HttpMethod.GET, "https://stock/"));
        var request = new DefaultRequest<Object>(new RequestDataContext(data));
        reporter.onStartRequest(request, new DefaultResponse(called));
        reporter.onComplete(new CompletionContext<>(
                exception == null ? Status.SUCCESS : Status.FAILED, exception, request, new DefaultResponse(called)));
    }

    private static ConfigurableApplicationContext start(String name, String... properties) {
        String[] all = Arrays.copyOf(properties, properties.length + 2);
        all[properties.length] = "management.endpoints.web.exposure.include=*";
        all[properties.length + 1] = "management.endpoint.health.show-details=always";
        return APPLICATIONS.start(name, smallWithEndpoints(), all);
    }

    private static boolean serves(ConfigurableApplicationContext context, String service) {
        return !context.getBean(GossipNode.class)
                .discovery()
                .select(service)
                .entries()
                .isEmpty();
    }

    private static String get(ConfigurableApplicationContext context, String path) {
        return client(context).get().uri(path).retrieve().body(String.class);
    }

    private static RestClient client(ConfigurableApplicationContext context) {
        String port = context.getEnvironment()
                .getProperty("local.management.port", Integer.toString(Applications.port(context)));
        return RestClient.create("http://127.0.0.1:" + port + "/actuator/");
    }
}
