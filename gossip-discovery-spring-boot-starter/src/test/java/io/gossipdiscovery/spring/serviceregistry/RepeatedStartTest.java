package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static io.gossipdiscovery.spring.BootLine.IS_BOOT_3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** An application whose context stops and starts again several times. */
@Tag("slow")
class RepeatedStartTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int ROUNDS = 3;

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @EnumSource
    void aStoppedContextDisappearsAndComesBack(Way way) {
        ConfigurableApplicationContext observer = applications.start("observer", smallCaller());
        ConfigurableApplicationContext shop = applications.start("shop");
        DiscoveryClient client = shop.getBean(DiscoveryClient.class);
        registerByHand(shop);
        awaitBoth(observer, shop);
        long threads = ourThreads();
        NodeId former = self(shop);

        for (int round = 0; round < ROUNDS; round++) {
            way.down.accept(shop);
            await().atMost(LIMIT)
                    .until(() -> ports(observer, "shop").isEmpty()
                            && ports(observer, "by-hand").isEmpty());
            way.up.accept(shop);
            awaitBoth(observer, shop);

            NodeId self = self(shop);
            assertThat(self.equals(former)).isEqualTo(!way.isNewLife);
            former = self;
            await().atMost(LIMIT).until(() -> client.getInstances("observer").size() == 1);
            await().atMost(LIMIT).until(() -> called(observer) == Applications.port(shop));
            await().atMost(LIMIT).until(() -> ourThreads() <= threads);
        }
    }

    @Test
    void anInstanceRegisteredInCodeIsDrained() {
        ConfigurableApplicationContext observer = applications.start("observer", small());
        ConfigurableApplicationContext worker = applications.start(
                "worker", small(), "spring.main.web-application-type=none", "gossip.discovery.shutdown.drain=2s");
        registerByHand(worker);
        await().atMost(LIMIT).until(() -> ports(observer, "by-hand").equals(List.of(9090)));
        Catalog[] seen = new Catalog[1];
        AtWebShutdown.of(
                worker, () -> seen[0] = observer.getBean(GossipNode.class).catalog());

        SpringApplication.exit(worker);

        assertThat(seen[0].all("by-hand")).noneMatch(CatalogEntry::isUp);
    }

    @Test
    void anInstanceRegisteredInCodeStaysDrainingIfItsMetadataChanges() {
        ConfigurableApplicationContext observer = applications.start("observer", small());
        ConfigurableApplicationContext worker =
                applications.start("worker", small(), "spring.main.web-application-type=none");
        GossipRegistration byHand = registerByHand(worker);
        await().atMost(LIMIT).until(() -> ports(observer, "by-hand").equals(List.of(9090)));
        Supplier<Instance> seen = () -> observer.getBean(GossipNode.class)
                .catalog()
                .all("by-hand")
                .get(0)
                .instance();

        worker.getBean(ShutdownDrain.class).stop();
        byHand.getMetadata().put("jobs", "0");

        await().atMost(LIMIT).until(() -> seen.get().metadata().containsKey("jobs"));
        assertThat(seen.get().status()).isEqualTo(InstanceStatus.DRAINING);
    }

    private static GossipRegistration registerByHand(ConfigurableApplicationContext context) {
        GossipRegistration registration =
                new GossipRegistration(Instance.of("by-hand", "by-hand-1", "127.0.0.1", 9090));
        context.getBean(GossipServiceRegistry.class).register(registration);
        return registration;
    }

    private static void awaitBoth(ConfigurableApplicationContext observer, ConfigurableApplicationContext shop) {
        awaitPort(observer, "shop", shop);
        await().atMost(LIMIT).until(() -> ports(observer, "by-hand").equals(List.of(9090)));
    }

    private static void awaitPort(
            ConfigurableApplicationContext observer, String service, ConfigurableApplicationContext context) {
        await().atMost(LIMIT).until(() -> ports(observer, service).equals(List.of(Applications.port(context))));
    }

    private static List<Integer> ports(ConfigurableApplicationContext context, String service) {
        return context.getBean(DiscoveryClient.class).getInstances(service).stream()
                .map(ServiceInstance::getPort)
                .toList();
    }

    private static NodeId self(ConfigurableApplicationContext context) {
        return context.getBean(GossipNode.class).discovery().self();
    }

    private static int called(ConfigurableApplicationContext context) {
        return Applications.call(context, "shop");
    }

    private static long ourThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.matches("gossip-(\\d|seeds|watch).*"))
                .count();
    }

    /** Ways to stop and start a context. */
    enum Way {
        STOP(ConfigurableApplicationContext::stop, ConfigurableApplicationContext::start, true),
        /** Used by Spring for the cached contexts of tests. */
        PAUSE(context -> onContext(context, "pause"), context -> onContext(context, "restart"), false),
        /** Used around a checkpoint of the JVM (CRaC). */
        CHECKPOINT(
                context -> onProcessor(context, "stopForRestart"),
                context -> onProcessor(context, "restartAfterStop"),
                true);

        private final Consumer<ConfigurableApplicationContext> down;
        private final Consumer<ConfigurableApplicationContext> up;
        private final boolean isNewLife;

        Way(
                Consumer<ConfigurableApplicationContext> down,
                Consumer<ConfigurableApplicationContext> up,
                boolean isNewLife) {
            this.down = down;
            this.up = up;
            this.isNewLife = isNewLife;
        }

        private static void onContext(ConfigurableApplicationContext context, String method) {
            assumeFalse(IS_BOOT_3, "Spring Boot 3 has no pause");
            ReflectionTestUtils.invokeMethod(context, method);
        }

        private static void onProcessor(ConfigurableApplicationContext context, String method) {
            ReflectionTestUtils.invokeMethod(
                    context.getBean(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, LifecycleProcessor.class),
                    method);
        }
    }
}
