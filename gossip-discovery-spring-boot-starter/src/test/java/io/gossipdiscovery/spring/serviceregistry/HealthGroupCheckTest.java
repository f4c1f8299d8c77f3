package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;

/** The health group of {@code registration.health-group} in a running application. */
@Tag("slow")
class HealthGroupCheckTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void anInstanceThatFailsIsALastResortAndThenGetsNoCalls() {
        ConfigurableApplicationContext context = start();
        Database database = context.getBean(Database.class);
        awaitStatus(context, InstanceStatus.UP);

        database.status = Status.OUT_OF_SERVICE;
        awaitStatus(context, InstanceStatus.DRAINING);
        awaitStatus(context, InstanceStatus.DOWN);

        database.status = Status.UP;
        awaitStatus(context, InstanceStatus.UP);
    }

    /** The control is the answer that the platform's probe gets. */
    @ParameterizedTest
    @CsvSource({
        "UP, DOWN=503, true",
        "DOWN, DOWN=503, false",
        "UNKNOWN, DOWN=503, true",
        "DOWN, DOWN=200, true",
        "FATAL, FATAL=500, false"
    })
    void byDefaultAnInstanceIsUpOnlyIfItsReadinessProbePasses(String health, String mapping, boolean isReady) {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                smallWithEndpoints(Checks.class),
                "test.health=" + health,
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.health.group.readiness.include=readinessState,database",
                "management.endpoint.health.status.order=FATAL,DOWN,OUT_OF_SERVICE,UP,UNKNOWN",
                "management.endpoint.health.status.http-mapping." + mapping);

        boolean probePasses = RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + Applications.port(context) + "/actuator/health/readiness")
                .exchange((request, response) -> response.getStatusCode().is2xxSuccessful());

        assertThat(probePasses).isEqualTo(isReady);
        assertThat(context.getBean(GossipServiceRegistry.class)
                        .<String>getStatus(context.getBean(GossipRegistration.class)))
                .isEqualTo(isReady ? "UP" : "DOWN");
    }

    @Test
    void aCheckThatNeverEndsDoesNotStopTheNextOne() {
        ConfigurableApplicationContext context = start("test.health=DOWN");
        Database database = context.getBean(Database.class);
        CompletableFuture<Void> stale = new CompletableFuture<>();
        database.nextConnection.set(stale);
        await().atMost(LIMIT).until(() -> database.nextConnection.get() == null);

        database.status = Status.UP;

        awaitStatus(context, InstanceStatus.UP);
        stale.complete(null);
    }

    @Test
    void anUnhealthyInstanceIsNeverUpDuringStartup() {
        Set<InstanceStatus> seen = ConcurrentHashMap.newKeySet();
        applications
                .start("caller", small())
                .getBean(GossipNode.class)
                .discovery()
                .watch(catalog -> seen.addAll(statuses(catalog)));

        start("test.health=DOWN");

        await().atMost(LIMIT).until(() -> seen.contains(InstanceStatus.DOWN));
        assertThat(seen).doesNotContain(InstanceStatus.UP);
    }

    @Test
    void anOperatorCannotGiveCallsToAnUnhealthyInstance() {
        ConfigurableApplicationContext context = start("test.health=DOWN");
        GossipServiceRegistry registry = context.getBean(GossipServiceRegistry.class);
        GossipRegistration registration = context.getBean(GossipRegistration.class);
        awaitStatus(context, InstanceStatus.DOWN);

        registry.setStatus(registration, "OUT_OF_SERVICE");
        awaitStatus(context, InstanceStatus.OUT_OF_SERVICE);

        registry.setStatus(registration, "UP");
        awaitStatus(context, InstanceStatus.DOWN);
    }

    @Test
    void theGroupIsCheckedAfterARestartOfTheContext() {
        ConfigurableApplicationContext context = start();
        awaitStatus(context, InstanceStatus.UP);
        context.stop();
        context.getBean(Database.class).status = Status.DOWN;

        context.start();

        awaitStatus(context, InstanceStatus.DOWN);
    }

    private ConfigurableApplicationContext start(String... properties) {
        return applications.start(
                "shop",
                small(Checks.class),
                Stream.concat(
                                Stream.of(
                                        "management.endpoint.health.group.callers.include=database",
                                        "gossip.discovery.registration.health-group=callers"),
                                Stream.of(properties))
                        .toArray(String[]::new));
    }

    private static void awaitStatus(ConfigurableApplicationContext context, InstanceStatus status) {
        GossipNode node = context.getBean(GossipNode.class);
        await().atMost(LIMIT).until(() -> statuses(node.catalog()), List.of(status)::equals);
    }

    private static List<InstanceStatus> statuses(Catalog catalog) {
        return catalog.all("shop").stream().map(it -> it.instance().status()).toList();
    }

    @Configuration(proxyBeanMethods = false)
    static class Checks {
        @Bean
        Database database(Environment environment) {
            return new Database(environment.getProperty("test.health", "UP"));
        }
    }

    static final class Database implements HealthIndicator {
        private final AtomicReference<CompletableFuture<Void>> nextConnection = new AtomicReference<>();
        private volatile Status status;

        Database(String status) {
            this.status = new Status(status);
        }

        @Override
        public Health health() {
            Optional.ofNullable(nextConnection.getAndSet(null)).ifPresent(CompletableFuture::join);
            return Health.status(status).build();
        }
    }
}
