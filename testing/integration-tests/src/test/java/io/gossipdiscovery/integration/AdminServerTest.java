package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.jayway.jsonpath.JsonPath;
import de.codecentric.boot.admin.server.config.EnableAdminServer;
import de.codecentric.boot.admin.server.domain.entities.Instance;
import de.codecentric.boot.admin.server.domain.entities.InstanceRepository;
import de.codecentric.boot.admin.server.domain.events.InstanceEvent;
import de.codecentric.boot.admin.server.domain.events.InstanceStatusChangedEvent;
import de.codecentric.boot.admin.server.notify.AbstractStatusChangeNotifier;
import io.gossipdiscovery.spring.admin.GossipAdminAutoConfiguration;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** A real Spring Boot Admin without any setting of its own. It has Eureka's client, too. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("integration")
class AdminServerTest {
    private final Applications applications = new Applications();
    private ConfigurableApplicationContext admin;

    @BeforeAll
    void start() {
        Eureka eureka = Eureka.start(applications);
        applications.start("legacy", ShopApplication.class, eureka.client(Eureka.WITHOUT_GOSSIP));
        admin = applications.start("admin", Admin.class, eureka.client("eureka.client.register-with-eureka=false"));
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void anApplicationIsListedWithItsManagementPortUntilItStops() throws Exception {
        ConfigurableApplicationContext shop = applications.start(
                "shop",
                ShopApplication.class,
                "gossip.discovery.metadata.tags.team=carts",
                "management.server.port=0",
                "management.server.base-path=/manage");
        String management = shop.getEnvironment().getRequiredProperty("local.management.port");
        assertThat(management).isNotEqualTo(Applications.port(shop));

        awaitStatus("shop", "UP");
        assertThat(read("shop", "registration.managementUrl").get(0)).contains(":" + management + "/manage");
        assertThat(read("shop", "registration.healthUrl").get(0))
                .endsWith(":" + management + "/manage/actuator/health");
        assertThat(read("shop", "tags.team")).containsExactly("carts");

        shop.close();

        awaitStatus("shop");
    }

    @Test
    void aCrashedInstanceIsOfflineAlsoAfterAnotherApplicationTookItsGossipPort() throws Exception {
        ConfigurableApplicationContext vets = applications.start("vets", ShopApplication.class);
        int gossipPort =
                vets.getBean(GossipNode.class).discovery().self().address().port();
        awaitStatus("vets", "UP");

        Applications.kill(vets);

        awaitNotification("vets OFFLINE");
        awaitNobodyCalls("vets");

        applications.start("visits", ShopApplication.class, "gossip.discovery.bind.port=" + gossipPort);
        awaitStatus("visits", "UP");
        assertThat(read("vets", "statusInfo.status")).containsExactly("OFFLINE");
    }

    @Test
    void anUnhealthyInstanceIsDownUntilItRecovers() {
        ConfigurableApplicationContext stock = applications.start(
                "stock",
                ShopApplication.class,
                "management.endpoint.health.probes.enabled=true",
                "gossip.discovery.registration.health-check-interval=1s",
                "gossip.discovery.registration.health-group=liveness");
        awaitStatus("stock", "UP");

        AvailabilityChangeEvent.publish(stock, LivenessState.BROKEN);

        awaitNobodyCalls("stock");
        awaitNotification("stock DOWN");
        awaitStatus("stock", "DOWN");

        admin.getBean(Notifications.class).sent.clear();
        AvailabilityChangeEvent.publish(stock, LivenessState.CORRECT);

        awaitNotification("stock UP");
    }

    @Test
    void anInstanceThatOnlyEurekaKnowsIsListed() {
        awaitStatus("LEGACY", "UP");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anAdminServerWithoutOurModuleIsWarned(CapturedOutput output) {
        String advice = "Add the dependency io.gossipdiscovery:gossip-discovery-spring-boot-admin";
        // These servers run until all tests have ended. Closing one would stop Reactor Netty's
        // global event loops, which the Admin server of the other tests also uses.
        applications.start("second-admin", Admin.class);
        assertThat(output).doesNotContain(advice);

        applications.start(
                "third-admin",
                Admin.class,
                Applications.WITHOUT_CALLS + "," + GossipAdminAutoConfiguration.class.getName());
        assertThat(output).containsOnlyOnce(advice);
    }

    /** Waits until Admin lists one instance of the service for each status, and no other. */
    private void awaitStatus(String service, String... statuses) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(read(service, "statusInfo.status"))
                        .as("%s", read(service, "statusInfo"))
                        .containsExactly(statuses));
    }

    private void awaitNotification(String text) {
        List<String> sent = admin.getBean(Notifications.class).sent;
        await().atMost(LIMIT).untilAsserted(() -> assertThat(sent).contains(text));
    }

    private void awaitNobodyCalls(String service) {
        await().atMost(LIMIT)
                .until(() -> admin.getBean(DiscoveryClient.class)
                                .getInstances(service)
                                .isEmpty()
                        && admin.getBean(LoadBalancerClient.class).choose(service) == null);
    }

    /** Returns a field of each instance of a service that Admin lists. */
    private List<String> read(String service, String field) throws IOException, InterruptedException {
        return JsonPath.read(
                Http.get(Applications.port(admin), "/instances").body(),
                "$[?(@.registration.name == '" + service + "')]." + field);
    }

    /** Gets what Admin's notifiers for mail and chats get. */
    static final class Notifications extends AbstractStatusChangeNotifier {
        final List<String> sent = new CopyOnWriteArrayList<>();

        Notifications(InstanceRepository repository) {
            super(repository);
        }

        @Override
        protected Mono<Void> doNotify(InstanceEvent event, Instance instance) {
            String status = ((InstanceStatusChangedEvent) event).getStatusInfo().getStatus();
            sent.add(instance.getRegistration().getName() + " " + status);
            return Mono.empty();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableAdminServer
    static class Admin {
        @Bean
        Notifications notifications(InstanceRepository repository) {
            return new Notifications(repository);
        }
    }
}
