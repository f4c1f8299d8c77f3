package io.gossipdiscovery.spring.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.serviceregistry.GossipRegistration;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaAutoServiceRegistration;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaRegistration;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application that uses Eureka and gossip at the same time. Eureka's server is down. */
@Tag("slow")
@Tag("boot3")
class BesideEurekaTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static ConfigurableApplicationContext context;

    @BeforeAll
    static void start() {
        SpringApplication application = new SpringApplication(Shop.class);
        application.setRegisterShutdownHook(false);
        context = application.run(
                "--spring.application.name=shop",
                "--server.port=0",
                "--gossip.discovery.bind.port=0",
                "--gossip.discovery.cluster=test-" + UUID.randomUUID(),
                "--gossip.discovery.seeds=",
                "--eureka.client.enabled=true",
                "--eureka.client.jersey.enabled=false",
                "--eureka.client.fetch-registry=false",
                "--eureka.client.should-unregister-on-shutdown=false",
                "--eureka.client.service-url.defaultZone=http://127.0.0.1:1/eureka/",
                "--eureka.instance.hostname=localhost",
                "--management.endpoints.web.exposure.include=serviceregistry",
                "--spring.main.banner-mode=off",
                "--logging.level.root=error");
    }

    @AfterAll
    static void close() {
        context.close();
    }

    @Test
    void codeThatInjectsOneRegistryStillGetsEureka() {
        assertThat(context.getBean(Registration.class)).isInstanceOf(EurekaRegistration.class);
        assertThat(context.getBean(ServiceRegistry.class)).isInstanceOf(EurekaServiceRegistry.class);
        assertThat(context.getBean(AutoServiceRegistration.class)).isInstanceOf(EurekaAutoServiceRegistration.class);
    }

    /** A gateway makes the ids of its routes from the class name of the discovery client. */
    @Test
    void springsOwnClientsStayAndListTheInstancesOfGossip() {
        DiscoveryClient blocking = context.getBean(DiscoveryClient.class);
        ReactiveDiscoveryClient reactive = context.getBean(ReactiveDiscoveryClient.class);

        assertThat(blocking).isExactlyInstanceOf(CompositeDiscoveryClient.class);
        assertThat(reactive).isExactlyInstanceOf(ReactiveCompositeDiscoveryClient.class);
        await().atMost(LIMIT).until(() -> blocking.getInstances("shop").size() == 1);
        assertThat(blocking.getServices()).containsExactly("shop");
        assertThat(reactive.getInstances("shop").collectList().block())
                .isEqualTo(blocking.getInstances("shop"))
                .extracting(ServiceInstance::getPort)
                .containsExactly(port());
    }

    @Test
    void bothRegistriesHaveTheSameIdAlsoAfterARefresh() {
        String id = SharedInstanceId.of(context.getBean(GossipRegistration.class));
        assertThat(id).isNotBlank();

        context.getBean(ContextRefresher.class).refreshEnvironment();

        assertThat(SharedInstanceId.of(context.getBean(GossipRegistration.class)))
                .isEqualTo(id);
        assertThat(SharedInstanceId.of(context.getBean(EurekaRegistration.class)))
                .isEqualTo(id);
    }

    @Test
    void anOperatorChangesTheStatusInGossipAlthoughEurekaIsDown() throws Exception {
        setStatus("OUT_OF_SERVICE");
        await().atMost(LIMIT).until(() -> registered() == InstanceStatus.OUT_OF_SERVICE);

        setStatus("UP");
        await().atMost(LIMIT).until(() -> registered() == InstanceStatus.UP);
    }

    private static InstanceStatus registered() {
        return context.getBean(GossipNode.class)
                .catalog()
                .all("shop")
                .get(0)
                .instance()
                .status();
    }

    private static void setStatus(String status) throws Exception {
        URI endpoint = URI.create("http://localhost:" + port() + "/actuator/serviceregistry");
        HttpRequest request = HttpRequest.newBuilder(endpoint)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"status\": \"" + status + "\"}"))
                .build();
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());
    }

    private static int port() {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {}
}
