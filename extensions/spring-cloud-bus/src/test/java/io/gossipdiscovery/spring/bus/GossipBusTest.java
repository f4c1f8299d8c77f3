package io.gossipdiscovery.spring.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.node.GossipNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.SentApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.SubtypeModule;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class GossipBusTest {
    private static final String SET_URL =
            event("EnvironmentChangeRemoteApplicationEvent", "**", "'values': {'payments.url': 'forged'}");
    private static final String STOP = event("ShutdownRemoteApplicationEvent", "**", "'id': '1'");
    private static final AtomicBoolean IS_INITIALIZED = new AtomicBoolean();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withUserConfiguration(BusApplication.class)
            .withPropertyValues(
                    "gossip.discovery.bind.port=0",
                    "gossip.discovery.seeds=",
                    // Spring Cloud must accept every key, or it would hide a gap in our own checks.
                    "management.endpoint.env.post.valid-keys-regex=.*",
                    "spring.cloud.bus.id=shop",
                    "spring.cloud.bus.trace.enabled=true");

    @Test
    void unknownTypesAreNotCreated() {
        String json = "{\"type\": \"java.io.File\", \"originService\": \"other\"}";
        application.run(context -> {
            publish(context, json);

            Received received = context.getBean(Received.class);
            await().atMost(LIMIT).until(() -> !received.events.isEmpty());
            assertThat(received.events)
                    .extracting(SentApplicationEvent::getType)
                    .containsExactly(UnknownRemoteApplicationEvent.class);
        });
    }

    @Test
    void aMemberCanNeitherSetPropertiesNorStopTheApplication(CapturedOutput output) {
        application.run(context -> {
            receive(context, SET_URL, SET_URL, STOP);

            assertThat(context.getEnvironment().getProperty("payments.url")).isNull();
            assertThat(context.isActive()).isTrue();
            assertThat(output.getAll())
                    .containsOnlyOnce("spring.cloud.bus.env.enabled")
                    .containsOnlyOnce("spring.cloud.bus.shutdown.enabled");
        });
    }

    @Test
    void theFormatDoesNotDependOnTheJacksonSettingsOfTheApplication() {
        application
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .withBean(SubtypeModule.class, () -> new SubtypeModule(Greeting.class))
                .run(context -> {
                    Queue<String> sent = new ConcurrentLinkedQueue<>();
                    context.getBean(GossipNode.class)
                            .discovery()
                            .messaging()
                            .subscribe(
                                    "springCloudBus",
                                    event -> sent.add(new String(event.payload(), StandardCharsets.UTF_8)));

                    publish(context, event("GossipBusTest$Greeting", "shop:**", "'id': '7'"));

                    await().atMost(LIMIT).until(() -> sent.stream().anyMatch(json -> json.contains("\"ackId\":\"7\"")));
                });
    }

    @Test
    void subtypesOfTheApplicationsMapperAreKnown() {
        application
                .withBean(SubtypeModule.class, () -> new SubtypeModule(Greeting.class))
                .run(context -> {
                    receive(context, event("GossipBusTest$Greeting", "**", "'id': '1'"));

                    assertThat(context.getBean(Received.class).events)
                            .extracting(SentApplicationEvent::getType)
                            .contains(Greeting.class);
                });
    }

    @SuppressWarnings("serial")
    static class Greeting extends RemoteApplicationEvent {}

    @Test
    void propertiesFromThisApplicationOrForAnotherCauseNoWarning(CapturedOutput output) {
        application.run(context -> {
            receive(context, SET_URL.replace("other", "shop"), SET_URL.replace("**", "third:**"));

            assertThat(context.getEnvironment().getProperty("payments.url")).isNull();
            assertThat(output.getAll()).doesNotContain("spring.cloud.bus.env.enabled");
        });
    }

    @Test
    void theReceiverCanAllowProperties() {
        application.withPropertyValues("spring.cloud.bus.env.enabled=true").run(context -> {
            receive(
                    context,
                    SET_URL,
                    SET_URL.replace("payments.url", "spring.cloud.bus.shutdown.enabled")
                            .replace("forged", "true"),
                    STOP);

            assertThat(context.getEnvironment().getProperty("payments.url")).isEqualTo("forged");
            assertThat(context.isActive()).isTrue();
        });
    }

    @Test
    void theReceiverCanAllowAShutdown() {
        application.withPropertyValues("spring.cloud.bus.shutdown.enabled=true").run(context -> {
            publish(context, STOP);

            await().atMost(LIMIT).until(() -> !context.isActive());
        });
    }

    @Test
    void anAcknowledgementInitializesNoOtherClass() {
        String named = "'event': '" + GossipBusTest.class.getName() + "$Named'";
        String known = "'event': '" + RefreshRemoteApplicationEvent.class.getName() + "'";
        application.run(context -> {
            receive(
                    context,
                    event("AckRemoteApplicationEvent", "**", named),
                    event("AckRemoteApplicationEvent", "**", known));

            assertThat(IS_INITIALIZED).isFalse();
            assertThat(context.getBean(Received.class).acknowledged)
                    .containsSubsequence(UnknownRemoteApplicationEvent.class, RefreshRemoteApplicationEvent.class);
        });
    }

    @Test
    void aMemberCannotForgeALogLine(CapturedOutput output) {
        application.run(context -> {
            receive(
                    context,
                    SET_URL.replace("other", "other\\nforged line"),
                    event("RefreshRemoteApplicationEvent", "**", "'timestamp': '\\nforged line'"),
                    event("RefreshRemoteApplicationEvent", "**:\\nforged line", "'id': '1'"),
                    "forged\u001bc");

            assertThat(output.getAll()).doesNotContain("\nforged line", "\u001bc");
        });
    }

    /** Returns an event of another application as JSON. */
    private static String event(String type, String destination, String fields) {
        return "{'type': '%s', 'originService': 'other', 'destinationService': '%s', %s}"
                .formatted(type, destination, fields)
                .replace('\'', '"');
    }

    /** Publishes the events, and waits until the application has handled them. */
    private static void receive(ApplicationContext context, String... events) {
        Received received = context.getBean(Received.class);
        Stream.of(events).forEach(event -> publish(context, event));
        publish(context, event("Last", "**", "'id': '1'"));
        await().atMost(LIMIT)
                .until(() ->
                        received.events.stream().anyMatch(it -> it.getType() == UnknownRemoteApplicationEvent.class));
    }

    private static void publish(ApplicationContext context, String json) {
        context.getBean(GossipNode.class)
                .discovery()
                .messaging()
                .publish("springCloudBus", json.getBytes(StandardCharsets.UTF_8));
    }

    static class Named {
        static {
            IS_INITIALIZED.set(true);
        }
    }

    @Test
    void anApplicationWithoutANodeStarts() {
        application
                .withPropertyValues("gossip.discovery.enabled=false")
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(GossipNode.class)
                        .hasSingleBean(BusBridge.class));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class BusApplication {
        @Bean
        Received received() {
            return new Received();
        }
    }

    static class Received {
        final Queue<SentApplicationEvent> events = new ConcurrentLinkedQueue<>();

        final Queue<Class<?>> acknowledged = new ConcurrentLinkedQueue<>();

        @EventListener
        void add(AckRemoteApplicationEvent ack) {
            acknowledged.add(ack.getEvent());
        }

        @EventListener
        void add(SentApplicationEvent event) {
            events.add(event);
        }
    }
}
