package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.PathDestinationFactory;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** Spring Cloud Bus works without a message broker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class BusTest {
    private final Applications applications = new Applications();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
    private Path file;

    @BeforeAll
    void startThreeApplications(@TempDir Path directory) throws IOException {
        file = directory.resolve("shared.properties");
        Files.writeString(file, "price=1");
        for (String name : List.of("cart", "cart", "stock")) {
            contexts.add(applications.start(
                    name,
                    BusApplication.class,
                    "spring.config.import=file:" + file,
                    "spring.cloud.bus.trace.enabled=true",
                    "spring.cloud.bus.env.enabled=true",
                    "management.endpoint.env.post.valid-keys-regex=color",
                    // Without it, both carts have one bus id, because they share a JVM.
                    "spring.application.index=" + contexts.size(),
                    "management.endpoints.web.exposure.include=busrefresh,busenv",
                    "gossip.discovery.join.required=" + !contexts.isEmpty()));
        }
    }

    @AfterAll
    void stop() {
        applications.close();
    }

    @Test
    void oneCallRefreshesAllApplications() throws Exception {
        assertThat(prices()).containsExactly("1", "1", "1");
        Files.writeString(file, "price=2");

        post("/actuator/busrefresh", "");

        await().atMost(LIMIT).untilAsserted(() -> assertThat(prices()).containsExactly("2", "2", "2"));
    }

    @Test
    void aDestinationSelectsApplications() throws Exception {
        post("/actuator/busenv/cart:**", "{\"name\": \"color\", \"value\": \"red\"}");
        post("/actuator/busenv/stock", "{\"name\": \"color\", \"value\": \"blue\"}");

        // With Spring Boot 3, the sender also applies what it sends to others.
        String atSender = BootLine.IS_BOOT_3 ? "blue" : "red";
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(contexts)
                        .extracting(it -> it.getEnvironment().getProperty("color"))
                        .containsExactly(atSender, "red", "blue"));
    }

    @Test
    void aTeamSendsItsOwnEventsAndGetsAcknowledgements() {
        ConfigurableApplicationContext sender = contexts.get(0);
        String self = sender.getBean(ServiceMatcher.class).getBusId();
        SaleStarted sale = new SaleStarted(this, self, "shoes");

        sender.publishEvent(sale);

        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(contexts)
                    .allSatisfy(it -> assertThat(received(it, SaleStarted.class))
                            .extracting(SaleStarted::getProduct)
                            .containsExactly("shoes"));
            assertThat(received(sender, AckRemoteApplicationEvent.class))
                    .filteredOn(ack -> ack.getAckId().equals(sale.getId()))
                    .extracting(RemoteApplicationEvent::getOriginService)
                    .containsExactlyInAnyOrderElementsOf(busIds());
        });
    }

    private List<String> busIds() {
        return contexts.stream()
                .map(it -> it.getBean(ServiceMatcher.class).getBusId())
                .toList();
    }

    private List<String> prices() {
        return contexts.stream().map(it -> it.getBean(Price.class).value()).toList();
    }

    private void post(String path, String json) throws Exception {
        assertThat(Http.postJson(Applications.port(contexts.get(0)), path, json).statusCode())
                .isEqualTo(204);
    }

    private static <T> List<T> received(ConfigurableApplicationContext context, Class<T> type) {
        return context.getBean(Received.class).events.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @RemoteApplicationEventScan(basePackageClasses = BusTest.class)
    static class BusApplication {
        @Bean
        @RefreshScope
        Price price(Environment environment) {
            return new Price(environment.getRequiredProperty("price"));
        }

        @Bean
        Received received() {
            return new Received();
        }
    }

    /** Reads the configuration once, until it is refreshed. */
    static class Price {
        private final String value;

        Price() { // for the proxy
            this("");
        }

        Price(String value) {
            this.value = value;
        }

        String value() {
            return value;
        }
    }

    static class Received {
        final Collection<RemoteApplicationEvent> events = new ConcurrentLinkedQueue<>();

        @EventListener
        void add(RemoteApplicationEvent event) {
            events.add(event);
        }
    }

    /** An event of a team. */
    @SuppressWarnings("serial")
    public static class SaleStarted extends RemoteApplicationEvent {
        private String product = "";

        public SaleStarted() {}

        public SaleStarted(Object source, String origin, String product) {
            super(source, origin, new PathDestinationFactory().getDestination(null));
            this.product = product;
        }

        public String getProduct() {
            return product;
        }

        public void setProduct(String product) {
            this.product = product;
        }
    }
}
