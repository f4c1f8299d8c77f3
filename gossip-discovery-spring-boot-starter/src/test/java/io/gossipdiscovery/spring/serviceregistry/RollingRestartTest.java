package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** An instance stops as soon as its replacement has started. */
@Tag("slow")
@Tag("boot3")
@Tag("boot3-release")
class RollingRestartTest {
    private static final int RESTARTS = 3;

    @Test
    void noCallFailsAlthoughNoOtherInstanceIsUp() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        AtomicBoolean isOver = new AtomicBoolean();
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext caller = applications.start("caller", smallCaller());
            ConfigurableApplicationContext instance = startStock(applications);
            DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !discovery.getInstances("stock").isEmpty());

            Future<List<RuntimeException>> failures = thread.submit(() -> callUntil(isOver, caller));
            for (int i = 0; i < RESTARTS; i++) {
                ConfigurableApplicationContext replacement = startStock(applications);
                instance.close();
                instance = replacement;
            }
            isOver.set(true);

            assertThat(failures.get()).isEmpty();
        } finally {
            isOver.set(true);
            thread.shutdown();
        }
    }

    private static ConfigurableApplicationContext startStock(Applications applications) {
        return applications.start("stock", small(), "gossip.discovery.shutdown.drain=2s");
    }

    /** Calls the service without pause and returns the failures. */
    private static List<RuntimeException> callUntil(AtomicBoolean isOver, ConfigurableApplicationContext caller) {
        List<RuntimeException> failures = new ArrayList<>();
        while (!isOver.get()) {
            try {
                Applications.call(caller, "stock");
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        return failures;
    }
}
