package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.node.StartupJoin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class UnlistedWarningTest {
    private static CapturedOutput output;

    private final Applications applications = new Applications();

    @BeforeEach
    void capture(CapturedOutput captured) {
        output = captured;
    }

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {EndlessRunner.class, EndlessListener.class})
    void theWarningMentionsRunnersAndListenersIfStartupIsBlocked(Class<?> blocking) {
        applications.start("shop", small(blocking));

        assertThat(output).contains("after all runners and listeners have returned");
    }

    @ParameterizedTest
    @CsvSource({"slow, takes more than 5 s", "failing, reports a failure"})
    void theWarningNamesTheHealthGroupThatIsNotUp(String indicator, String cause) {
        warnNow(applications.start(
                "shop",
                small(Indicators.class),
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.health.group.readiness.include=" + indicator));

        assertThat(output).contains("because its health group 'readiness' " + cause);
    }

    @Test
    void refusingTrafficCausesAWarningButBeingOutOfServiceDoesNot(@TempDir Path folder) throws IOException {
        Path status = Files.writeString(folder.resolve("status"), "anything-else");
        ApplicationContext shop = applications.start(
                "shop",
                small(),
                "gossip.discovery.registration.initial-status=out-of-service",
                "gossip.discovery.registration.status-file=" + status.toUri());
        assertThat(shop.getBean(GossipAutoServiceRegistration.class).reasonsForNoCalls())
                .isEmpty();

        AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
        warnNow(shop);

        assertThat(output).contains("because it has published ReadinessState.REFUSING_TRAFFIC");
    }

    private static void warnNow(ApplicationContext context) {
        var registration = context.getBean(GossipAutoServiceRegistration.class);
        try (UnlistedWarning warning =
                new UnlistedWarning(registration, context.getBean(StartupJoin.class), Duration.ZERO)) {
            warning.onApplicationEvent(new InstanceRegisteredEvent<>(registration, ""));
            awaitWarning();
        }
    }

    private static void awaitWarning() {
        await().atMost(Duration.ofMinutes(1)).until(() -> output.getAll().contains("gets no calls yet"));
    }

    record EndlessRunner(ApplicationContext context) implements ApplicationRunner {
        @Override
        public void run(ApplicationArguments arguments) {
            warnNow(context);
        }
    }

    static class EndlessListener {
        @EventListener
        void run(ApplicationReadyEvent event) {
            warnNow(event.getApplicationContext());
        }
    }

    static class Indicators {
        @Bean
        HealthIndicator slow() {
            return () -> {
                awaitWarning();
                return Health.up().build();
            };
        }

        @Bean
        HealthIndicator failing() {
            return () -> Health.down().build();
        }
    }
}
