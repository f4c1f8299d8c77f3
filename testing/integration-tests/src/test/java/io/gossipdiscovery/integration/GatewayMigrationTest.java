package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.GatewayTest.Gateway;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.context.ConfigurableApplicationContext;

/** Gateways with both clients use the discovery locator while the last instance of a service leaves a real Eureka. */
@Tag("slow")
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
@Tag("release")
class GatewayMigrationTest {
    private static final String PREFIX = "spring.cloud.gateway.server.webflux.";
    private static final String WARNING = "will answer 404";

    @AutoClose
    private final Applications applications = new Applications();

    @Test
    void aGatewayKeepsItsRoutesUnlessItHasWarned(CapturedOutput output) throws Exception {
        Eureka eureka = Eureka.start(applications);
        ConfigurableApplicationContext former = applications.start(
                "orders", ShopApplication.class, eureka.client("eureka.client.should-unregister-on-shutdown=true"));
        ConfigurableApplicationContext advised = gateway(
                eureka,
                "discovery.locator.lower-case-service-id=true",
                "routes[0].uri=lb://orders",
                "routes[0].predicates[0]=Path=/ORDERS/**",
                "routes[0].filters[0]=StripPrefix=1");
        assertThat(output).doesNotContain(WARNING);
        ConfigurableApplicationContext unchanged = gateway(eureka);
        assertThat(output).contains(WARNING);
        await().atMost(LIMIT)
                .until(() -> status(advised, "orders") == 200
                        && status(advised, "ORDERS") == 200
                        && status(unchanged, "ORDERS") == 200);

        int successor = Integer.parseInt(Applications.port(applications.start("orders", ShopApplication.class)));
        former.close();
        // Tests use a short drain, so the gateway may not know of the replacement yet.
        GossipDiscovery node = advised.getBean(GossipNode.class).discovery();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.select("orders").instances())
                        .extracting(Instance::port)
                        .containsExactly(successor));

        for (ConfigurableApplicationContext gateway : List.of(advised, unchanged)) {
            DiscoveryClient eurekaClient = gateway.getBean("discoveryClient", DiscoveryClient.class);
            await().atMost(LIMIT).until(() -> {
                boolean hasLeft = !eurekaClient.getServices().contains("orders");
                gateway.publishEvent(new RefreshRoutesEvent(this));
                assertThat(status(advised, "orders")).isEqualTo(200);
                assertThat(status(advised, "ORDERS")).isEqualTo(200);
                return hasLeft;
            });
        }
        await().atMost(LIMIT).until(() -> status(unchanged, "ORDERS") == 404);
        assertThat(status(advised, "orders")).isEqualTo(200);
        assertThat(status(advised, "ORDERS")).isEqualTo(200);
    }

    private ConfigurableApplicationContext gateway(Eureka eureka, String... settings) {
        Stream<String> properties = Stream.concat(
                        Stream.of("enabled=true", "discovery.locator.enabled=true"), Stream.of(settings))
                .map(PREFIX::concat);
        return applications.start(
                WebApplicationType.REACTIVE,
                "gateway",
                Gateway.class,
                eureka.client(properties.toArray(String[]::new)));
    }

    private static int status(ConfigurableApplicationContext gateway, String service)
            throws IOException, InterruptedException {
        return Http.get(Applications.port(gateway), "/" + service + "/port").statusCode();
    }
}
