package io.gossipdiscovery.registries;

import static io.gossipdiscovery.registries.Registry.EUREKA;
import static io.gossipdiscovery.registries.Registry.GOSSIP;
import static io.gossipdiscovery.registries.Servers.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.netflix.appinfo.EurekaInstanceConfig;
import com.netflix.appinfo.InstanceInfo;
import com.netflix.discovery.EurekaClient;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.AopTestUtils;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Applications whose view of each other depends only on the order of the test's steps. Eureka's
 * clients fetch the registry only at their start and in {@link #fetch}, and each other method
 * returns when gossip has spread the change. No failed call is retried.
 */
final class Deployment implements AutoCloseable {
    private final Servers servers;
    private final Set<String> services = new HashSet<>();
    private final List<App> running = new ArrayList<>();
    private final Set<App> drained = new HashSet<>();

    /** One process of a service. */
    record App(String service, Set<Registry> registries, ConfigurableApplicationContext context) {
        int port() {
            return Application.port(context);
        }

        String eurekaId() {
            return context.getBean(EurekaInstanceConfig.class).getInstanceId();
        }
    }

    Deployment(Servers servers) {
        this.servers = servers;
    }

    App start(String service, Set<Registry> registries) {
        return start(service, registries, "localhost", 0);
    }

    App start(String service, Set<Registry> registries, String hostInEureka, int port) {
        String[] arguments = servers.arguments(
                service,
                registries,
                "server.port=" + port,
                "eureka.instance.hostname=" + hostInEureka,
                "eureka.client.registry-fetch-interval-seconds=86400",
                "management.endpoints.web.exposure.include=serviceregistry",
                "spring.cloud.loadbalancer.cache.enabled=false",
                "gossip.discovery.shutdown.drain=0s");
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .registerShutdownHook(false)
                .run(arguments);
        App app = new App(service, registries, context);
        services.add(service);
        running.add(app);
        awaitGossip();
        return app;
    }

    void drain(App app) {
        Application.operate(app.context, "serviceregistry", Map.of("status", "OUT_OF_SERVICE"));
        drained.add(app);
        awaitGossip();
    }

    void stop(App app) {
        running.remove(app);
        if (app.registries.contains(EUREKA)) {
            String id = app.eurekaId();
            app.context.close();
            servers.removeFromEureka(app.service, id);
        } else {
            app.context.close();
        }
        awaitGossip();
    }

    /** Brings the caches of all Eureka clients up to date. */
    void fetch() {
        for (App caller : runningWith(EUREKA)) {
            EurekaClient client = AopTestUtils.getUltimateTargetObject(caller.context.getBean(EurekaClient.class));
            eventually(() -> {
                ReflectionTestUtils.invokeMethod(client, "refreshRegistry");
                services.forEach(service -> assertUpToDate(client, service));
            });
        }
    }

    private void awaitGossip() {
        for (App caller : runningWith(GOSSIP)) {
            GossipNode node = caller.context.getBean(GossipNode.class);
            eventually(() -> services.forEach(service -> assertUpToDate(node, service)));
        }
    }

    private void assertUpToDate(EurekaClient client, String service) {
        assertThat(client.getInstancesByVipAddress(service, false))
                .extracting(InstanceInfo::getId)
                .containsExactlyInAnyOrderElementsOf(
                        inService(service, EUREKA).stream().map(App::eurekaId).toList());
    }

    private void assertUpToDate(GossipNode node, String service) {
        assertThat(node.discovery().select(service).instances())
                .extracting(Instance::port)
                .containsExactlyInAnyOrderElementsOf(
                        inService(service, GOSSIP).stream().map(App::port).toList());
    }

    private List<App> inService(String service, Registry registry) {
        return runningWith(registry).stream()
                .filter(it -> it.service.equals(service) && !drained.contains(it))
                .toList();
    }

    private List<App> runningWith(Registry registry) {
        return running.stream().filter(it -> it.registries.contains(registry)).toList();
    }

    List<App> running() {
        return List.copyOf(running);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }

    @Override
    public void close() {
        running.forEach(it -> it.context.close());
    }
}
