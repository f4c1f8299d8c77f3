package io.gossipdiscovery.spring.serviceregistry;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.discovery.EnableDiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registration of a running application. */
class AutomaticRegistrationTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void anApplicationIsRegisteredWithTheRealPortOfItsWebServer() {
        ConfigurableApplicationContext context = start();

        Registration registration = context.getBean(Registration.class);
        assertThat(registration.getPort()).isEqualTo(Applications.port(context)).isPositive();
        assertThat(registration.getUri().toString()).isEqualTo("http://127.0.0.1:" + Applications.port(context));
        awaitStatus(context, InstanceStatus.UP);
        assertThat(only(context).instance().port()).isEqualTo(Applications.port(context));
    }

    @Test
    void anApplicationWithLazyBeansIsRegistered() {
        ConfigurableApplicationContext context = start("spring.main.lazy-initialization=true");

        awaitStatus(context, InstanceStatus.UP);
        assertThat(only(context).instance().port()).isEqualTo(Applications.port(context));
    }

    @Test
    void aReactiveApplicationIsRegistered() {
        ConfigurableApplicationContext context =
                start("spring.main.web-application-type=reactive", "spring.webflux.base-path=/shop");

        awaitStatus(context, InstanceStatus.UP);
        assertThat(only(context).instance().port()).isEqualTo(Applications.port(context));
        assertThat(context.getBean(Registration.class).getMetadata())
                .containsEntry("management.context-path", "/shop/actuator");
    }

    @Test
    void theStatusFollowsReadiness() {
        ConfigurableApplicationContext context = startSmall();
        awaitStatus(context, InstanceStatus.UP);

        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        awaitStatus(context, InstanceStatus.DRAINING);
        GossipDiscovery node = context.getBean(GossipNode.class).discovery();
        assertThat(node.select("shop").instances()).as("the last resort").hasSize(1);

        awaitStatus(context, InstanceStatus.DOWN);
        assertThat(node.select("shop").instances()).isEmpty();

        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        awaitStatus(context, InstanceStatus.UP);
    }

    @Test
    void callersKnowAnApplicationAsSoonAsItIsReady() {
        ConfigurableApplicationContext caller = startSmall("gossip.discovery.registration.enabled=false");

        startSmall("gossip.discovery.join.timeout=30s");

        assertThat(caller.getBean(GossipNode.class).discovery().select("shop").entries())
                .hasSize(1);
    }

    @Test
    void readinessDoesNotRegisterAgain() {
        ConfigurableApplicationContext context = startSmall();
        GossipServiceRegistry registry = context.getBean(GossipServiceRegistry.class);
        GossipRegistration registration = context.getBean(GossipRegistration.class);
        registry.deregister(registration);

        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(context.getBean(GossipNode.class).discovery().registered()).isEmpty();

        context.getBean(GossipAutoServiceRegistration.class).stop();
        assertThat(context.getBean(GossipNode.class).discovery().registered()).isEmpty();
    }

    @Test
    void afterRegisteringAgainTheStatusFollowsReadiness() {
        ConfigurableApplicationContext context = startSmall();
        GossipServiceRegistry registry = context.getBean(GossipServiceRegistry.class);
        GossipRegistration registration = context.getBean(GossipRegistration.class);
        registry.deregister(registration);
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);

        registry.register(registration);
        awaitStatus(context, InstanceStatus.DRAINING);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        awaitStatus(context, InstanceStatus.UP);
    }

    @Test
    void readinessOfChildContextsIsIgnored() {
        ConfigurableApplicationContext context = start("management.server.port=0");
        awaitStatus(context, InstanceStatus.UP);
        try (ConfigurableApplicationContext child = new SpringApplicationBuilder(Nothing.class)
                .parent(context)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run("--spring.main.banner-mode=off")) {
            AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
        }

        assertThat(only(context).instance().status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void eventsArePublishedBeforeAndAfterRegistration() {
        ConfigurableApplicationContext context = start();

        Recorder recorder = context.getBean(Recorder.class);
        List<ApplicationEvent> events = recorder.events.stream()
                .filter(event ->
                        event instanceof InstancePreRegisteredEvent || event instanceof InstanceRegisteredEvent<?>)
                .toList();
        assertThat(events).hasSize(2);
        assertThat(events.get(0)).isInstanceOf(InstancePreRegisteredEvent.class);
        assertThat(events.get(1)).isInstanceOf(InstanceRegisteredEvent.class);
        InstancePreRegisteredEvent before = (InstancePreRegisteredEvent) events.get(0);
        assertThat(before.getRegistration()).isSameAs(context.getBean(Registration.class));
        assertThat(before.getRegistration().getPort()).isEqualTo(Applications.port(context));
    }

    @Test
    void metadataHasTheRealPortOfTheActuator() {
        ConfigurableApplicationContext context =
                start("management.server.port=0", "management.endpoints.web.base-path=/ops");

        WebServerApplicationContext management = management(context);
        int port = management.getWebServer().getPort();
        assertThat(port).isNotEqualTo(Applications.port(context));
        assertThat(context.getBean(Registration.class).getPort()).isEqualTo(Applications.port(context));
        assertThat(context.getBean(Registration.class).getMetadata())
                .containsEntry("management.port", Integer.toString(port))
                .containsEntry("management.context-path", "/ops");
    }

    @Test
    void withoutRegistrationDiscoveryIsStillReady() {
        for (String off : List.of(
                "gossip.discovery.registration.enabled=false",
                "spring.cloud.service-registry.auto-registration.enabled=false")) {
            ConfigurableApplicationContext context = startSmall(off);

            assertThat(context.getBeansOfType(Registration.class)).hasSize(off.startsWith("gossip") ? 1 : 0);
            assertThat(context.getBeanProvider(AutoServiceRegistration.class).getIfAvailable())
                    .isNull();
            assertThat(context.getBean(ServiceRegistry.class)).isInstanceOf(GossipServiceRegistry.class);
            assertThat(context.getBean(GossipNode.class).discovery().registered())
                    .isEmpty();
            assertThat(context.getBean(Recorder.class).of(InstanceRegisteredEvent.class))
                    .hasSize(1);
        }
    }

    @Test
    void enableDiscoveryClientCanDisableRegistration() {
        ConfigurableApplicationContext context = applications.start("shop", small(NotMe.class));

        assertThat(context.getBeanProvider(Registration.class).getIfAvailable()).isNull();
        assertThat(context.getBean(GossipNode.class).discovery().registered()).isEmpty();
    }

    @Test
    void callersStopCallingBeforeTheWebServerStops() {
        ConfigurableApplicationContext caller = startSmall("gossip.discovery.registration.enabled=false");
        ConfigurableApplicationContext context = start("gossip.discovery.shutdown.drain=2s");
        awaitStatus(caller, InstanceStatus.UP);

        GossipNode others = caller.getBean(GossipNode.class);
        GossipNode node = context.getBean(GossipNode.class);
        List<Boolean> seen = new CopyOnWriteArrayList<>();
        AtWebShutdown.of(context, () -> {
            seen.add(node.isRunning());
            seen.add(others.catalog().all("shop").stream().noneMatch(CatalogEntry::isUp));
        });
        context.close();

        assertThat(seen).containsExactly(true, true);
        assertThat(node.isRunning()).isFalse();
    }

    private ConfigurableApplicationContext start(String... properties) {
        return applications.start("shop", new Class<?>[] {Applications.WebApplication.class, Extras.class}, properties);
    }

    private ConfigurableApplicationContext startSmall(String... properties) {
        return applications.start("shop", small(Extras.class), properties);
    }

    private static WebServerApplicationContext management(ConfigurableApplicationContext context) {
        return context.getBean(ManagementContexts.class).management;
    }

    private static void awaitStatus(ConfigurableApplicationContext context, InstanceStatus status) {
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(only(context).instance().status()).isEqualTo(status));
    }

    private static CatalogEntry only(ConfigurableApplicationContext context) {
        List<CatalogEntry> listings =
                context.getBean(GossipNode.class).catalog().all("shop");
        assertThat(listings).hasSize(1);
        return listings.get(0);
    }

    @Configuration(proxyBeanMethods = false)
    static class Extras {
        @Bean
        Recorder recorder() {
            return new Recorder();
        }

        @Bean
        ManagementContexts managementContexts() {
            return new ManagementContexts();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Nothing {}

    @Configuration(proxyBeanMethods = false)
    @EnableDiscoveryClient(autoRegister = false)
    static class NotMe {}

    /** Remembers the context of the management server. */
    static final class ManagementContexts implements ApplicationListener<WebServerInitializedEvent> {
        private volatile WebServerApplicationContext management;

        @Override
        public void onApplicationEvent(WebServerInitializedEvent event) {
            if (WebServerApplicationContext.hasServerNamespace(event.getApplicationContext(), "management")) {
                management = event.getApplicationContext();
            }
        }
    }
}
