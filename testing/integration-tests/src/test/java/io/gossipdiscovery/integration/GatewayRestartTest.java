package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * All instances behind a gateway restart, one after another. The next one stops as soon as the last
 * one is ready.
 */
@Tag("integration")
@Tag("boot3-release")
class GatewayRestartTest {
    private static final List<String> SERVICES =
            List.of(System.getProperty("restart.services", "cart,shop").split(","));
    private static final int INSTANCES = 2;
    private static final int ROUNDS = Integer.getInteger("restart.rounds", 1);

    private final Applications applications = new Applications();

    @Test
    void noCallFailsWhileAllInstancesRestart() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        AtomicBoolean isOver = new AtomicBoolean();
        try (applications) {
            String gateway = startGateway();
            Deque<ConfigurableApplicationContext> running = new ArrayDeque<>();
            for (int i = 0; i < INSTANCES; i++) {
                SERVICES.forEach(service -> running.add(start(service)));
            }
            for (String service : SERVICES) {
                await().atMost(LIMIT).until(() -> call(gateway, service) == 200);
            }

            Future<List<String>> failures = thread.submit(() -> callUntil(isOver, gateway));
            for (int i = 0; i < ROUNDS * INSTANCES * SERVICES.size(); i++) {
                ConfigurableApplicationContext oldest = running.remove();
                oldest.close();
                running.add(start(oldest.getId()));
            }
            isOver.set(true);

            assertThat(failures.get()).isEmpty();
        } finally {
            isOver.set(true);
            thread.shutdown();
        }
    }

    private String startGateway() {
        return Applications.port(applications.start(
                WebApplicationType.REACTIVE,
                "gateway",
                Gateway.class,
                "spring.cloud.gateway.server.webflux.enabled=true",
                "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true"));
    }

    private ConfigurableApplicationContext start(String service) {
        return applications.start(service, ShopApplication.class, "gossip.discovery.shutdown.drain=2s");
    }

    /** Calls the services in turn, without pause, and returns the failures. */
    private static List<String> callUntil(AtomicBoolean isOver, String gateway)
            throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        int calls = 0;
        while (!isOver.get()) {
            String service = SERVICES.get(calls++ % SERVICES.size());
            int status = call(gateway, service);
            if (status != 200) {
                failures.add(service + " " + status);
            }
        }
        System.out.println(failures.size() + " of " + calls + " calls failed");
        return failures;
    }

    private static int call(String gateway, String service) throws IOException, InterruptedException {
        return Http.get(gateway, "/" + service + "/port").statusCode();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Gateway {}
}
