package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Services that an application registers in addition to its web server, or without one. */
@Tag("slow")
class AdditionalServicesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String NO_WEB = "spring.main.web-application-type=none";
    private static final String[] GRPC = {
        "gossip.discovery.services[0].name=shop-grpc",
        "gossip.discovery.services[0].port=9090",
        "gossip.discovery.services[0].scheme=grpc"
    };

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext caller;

    @BeforeEach
    void startCaller() {
        caller = start("caller", "gossip.discovery.registration.enabled=false");
    }

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void anAdditionalServiceHasTheStatusOfTheApplication() {
        ConfigurableApplicationContext shop = start("shop", GRPC);
        awaitInstance("shop", InstanceStatus.UP);
        Instance grpc = awaitInstance("shop-grpc", InstanceStatus.UP);

        assertThat(grpc.port()).isEqualTo(9090);
        assertThat(grpc.id()).isEqualTo(shop.getBean(GossipRegistration.class).getInstanceId());
        assertThat(shop.getBean(Recorder.class).of(InstancePreRegisteredEvent.class))
                .extracting(event -> event.getRegistration().getServiceId())
                .containsExactly("shop", "shop-grpc");
        AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
        awaitInstance("shop-grpc", InstanceStatus.DRAINING);
        shop.close();
        await().atMost(LIMIT).until(() -> all("shop-grpc").isEmpty());
    }

    @Test
    void aStartingApplicationIsVisibleButNotCalled() {
        ConfigurableApplicationContext shop = applications.start("shop", small(Slow.class));

        awaitInstance("shop", InstanceStatus.UP);
        assertThat(shop.getBean(SlowRunner.class).seen).containsExactly(InstanceStatus.STARTING);
    }

    @Test
    void withoutAWebServerOnlyAdditionalServicesAreRegistered() {
        start("shop", NO_WEB, GRPC[0], GRPC[1]);

        awaitInstance("shop-grpc", InstanceStatus.UP);
        assertThat(all("shop")).isEmpty();
    }

    @Test
    void withoutAWebServerThePortIsAProperty() {
        start("shop", NO_WEB, "gossip.discovery.registration.port=7000");

        assertThat(awaitInstance("shop", InstanceStatus.UP).port()).isEqualTo(7000);
    }

    @Test
    void thePropertyReplacesThePortOfTheWebServer() {
        ConfigurableApplicationContext shop = start("shop", "gossip.discovery.registration.port=8443");

        assertThat(awaitInstance("shop", InstanceStatus.UP).port()).isEqualTo(8443);
        assertThat(Applications.port(shop)).isNotEqualTo(8443);
    }

    @Test
    void tooMuchMetadataStopsTheStart() {
        String[] tooMuch = tooMuch().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toArray(String[]::new);

        assertThatThrownBy(() -> start("shop", tooMuch))
                .rootCause()
                .isInstanceOf(InvalidGossipPropertyException.class)
                .hasMessageContaining("gossip.discovery.services cannot be registered")
                .hasMessageContaining("65536 bytes");
    }

    /** Returns services that are valid one by one, but too large together. */
    private static Map<String, String> tooMuch() {
        Map<String, String> services = new HashMap<>();
        for (int i = 0; i < 20; i++) {
            String service = "gossip.discovery.services[" + i + "].";
            services.put(service + "name", "shop-" + i);
            services.put(service + "port", "9090");
            for (String name : List.of("a", "b", "c", "d")) {
                services.put(service + "metadata." + name, "x".repeat(1000));
            }
        }
        return services;
    }

    private ConfigurableApplicationContext start(String name, String... properties) {
        return applications.start(name, small(Extras.class), properties);
    }

    /** Waits until the caller sees the service's only instance with that status. */
    private Instance awaitInstance(String service, InstanceStatus status) {
        await().atMost(LIMIT)
                .until(() -> all(service).stream().map(Instance::status).toList(), List.of(status)::equals);
        return all(service).get(0);
    }

    private List<Instance> all(String service) {
        return caller.getBean(GossipNode.class).catalog().all(service).stream()
                .map(CatalogEntry::instance)
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    static class Extras {
        @Bean
        Recorder recorder() {
            return new Recorder();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Slow {
        @Bean
        SlowRunner slowRunner(GossipNode node) {
            return new SlowRunner(node);
        }
    }

    /** Runs before the application is ready, until the application can be seen. */
    static final class SlowRunner implements ApplicationRunner {
        private final GossipNode node;
        private volatile List<InstanceStatus> seen = List.of();

        SlowRunner(GossipNode node) {
            this.node = node;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            await().atMost(LIMIT).until(() -> !node.catalog().all("shop").isEmpty());
            assertThat(node.discovery().select("shop").entries()).isEmpty();
            seen = node.catalog().all("shop").stream()
                    .map(listing -> listing.instance().status())
                    .toList();
        }
    }
}
