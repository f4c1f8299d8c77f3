package io.gossipdiscovery.spring.discovery;

import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;

/** Three running applications call each other. */
class ThreeApplicationsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void threeApplicationsFindAndCallEachOther() {
        try (Applications applications = new Applications()) {
            List<ConfigurableApplicationContext> all = three(applications, Applications.WebApplication.class);
            awaitPorts(all, all);
            for (ConfigurableApplicationContext one : all) {
                awaitCalls(one, all);
                await().atMost(LIMIT)
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(reactivePorts(one)).isEqualTo(portsOf(all)));
                assertThat(one.getBean(DiscoveryClient.class).getServices()).contains("three");
            }
        }
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    @Tag("boot3-release")
    void aStoppedApplicationIsNotCalled() {
        try (Applications applications = new Applications()) {
            List<ConfigurableApplicationContext> all = three(applications, smallCaller());
            awaitPorts(all, all);
            List<ConfigurableApplicationContext> rest = all.subList(0, 2);
            awaitCalls(all.get(0), all);

            all.get(2).close();

            awaitPorts(rest, rest);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(calledPorts(all.get(0), 6)).isEqualTo(portsOf(rest)));
        }
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    @Tag("boot3-release")
    void aCrashedApplicationIsNotCalled() {
        try (Applications applications = new Applications()) {
            List<ConfigurableApplicationContext> all = three(applications, smallCaller());
            awaitPorts(all, all);
            List<ConfigurableApplicationContext> rest = all.subList(0, 2);
            awaitCalls(all.get(0), all);

            // For other nodes this looks like a crash: the node does not leave.
            all.get(2).getBean(NodeLifecycle.class).close();

            awaitPorts(rest, rest);
            awaitCalls(all.get(0), rest);
        }
    }

    @Test
    @Tag("slow")
    @Tag("boot3")
    @Tag("boot3-release")
    void aRestartedContextIsANewGeneration() {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext first = applications.start("again", smallCaller());
            ConfigurableApplicationContext second = applications.start("again", smallCaller());
            List<ConfigurableApplicationContext> both = List.of(first, second);
            awaitPorts(both, both);
            String id = second.getBean(Registration.class).getInstanceId();

            second.stop();
            awaitPorts(List.of(first), List.of(first));
            second.start();

            awaitPorts(both, both);
            assertThat(second.getBean(Registration.class).getInstanceId()).isEqualTo(id);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(calledPorts(first, 4)).isEqualTo(portsOf(both)));
        }
    }

    private static List<ConfigurableApplicationContext> three(Applications applications, Class<?>... sources) {
        return Stream.generate(() -> applications.start("three", sources))
                .limit(3)
                .toList();
    }

    /** Waits, because a node that replies late gets no calls for a moment. No call may fail. */
    private static void awaitCalls(
            ConfigurableApplicationContext caller, List<ConfigurableApplicationContext> expected) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(calledPorts(caller, 6)).isEqualTo(portsOf(expected)));
    }

    private static void awaitPorts(
            List<ConfigurableApplicationContext> observers, List<ConfigurableApplicationContext> expected) {
        await().atMost(LIMIT).untilAsserted(() -> {
            for (ConfigurableApplicationContext observer : observers) {
                assertThat(seenPorts(observer)).isEqualTo(portsOf(expected));
            }
        });
    }

    private static Set<Integer> portsOf(List<ConfigurableApplicationContext> contexts) {
        Set<Integer> ports = new HashSet<>();
        contexts.forEach(context -> ports.add(Applications.port(context)));
        return ports;
    }

    private static Set<Integer> seenPorts(ConfigurableApplicationContext context) {
        Set<Integer> ports = new HashSet<>();
        String name = context.getEnvironment().getProperty("spring.application.name");
        context.getBean(DiscoveryClient.class).getInstances(name).forEach(instance -> ports.add(instance.getPort()));
        return ports;
    }

    private static Set<Integer> reactivePorts(ConfigurableApplicationContext context) {
        Set<Integer> ports = new HashSet<>();
        context.getBean(ReactiveDiscoveryClient.class)
                .getInstances("three")
                .map(ServiceInstance::getPort)
                .collectList()
                .block(LIMIT)
                .forEach(ports::add);
        return ports;
    }

    private static Set<Integer> calledPorts(ConfigurableApplicationContext context, int calls) {
        String name = context.getEnvironment().getProperty("spring.application.name");
        return IntStream.range(0, calls)
                .mapToObj(call -> Applications.call(context, name))
                .collect(Collectors.toSet());
    }
}
