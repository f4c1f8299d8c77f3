package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import de.codecentric.boot.admin.server.config.EnableAdminServer;
import io.gossipdiscovery.applications.AspectOnEverything;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** An aspect matches the beans of the modules for calls, the bus, the migration and Spring Boot Admin. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("integration")
@Tag("release")
class AspectsTest {
    private final Applications applications = new Applications("management.endpoints.web.exposure.include=*");
    private Eureka eureka;
    private String orders;

    @BeforeAll
    void start() {
        eureka = Eureka.start(applications);
        orders = Applications.port(applications.start("orders", ShopApplication.class));
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void anAdminServerBesideEurekaStarts() {
        ConfigurableApplicationContext admin =
                applications.start("admin", Admin.class, eureka.client(Applications.LOAD_BALANCER));

        assertThat(AopUtils.isAopProxy(admin.getBean("gossipDiscoveryClient"))).isTrue();
        assertThat(admin.getBean(LoadBalancerClient.class).choose("orders").getPort())
                .hasToString(orders);
        await().atMost(LIMIT)
                .until(() ->
                        Http.get(Applications.port(admin), "/instances").body().contains("\"orders\""));
    }

    @Test
    void aGatewayRoutes() {
        ConfigurableApplicationContext gateway = applications.start(
                WebApplicationType.REACTIVE,
                "gateway",
                Advised.class,
                Applications.LOAD_BALANCER,
                "spring.cloud.gateway.server.webflux.enabled=true",
                "spring.cloud.gateway.server.webflux.discovery.locator.enabled=true");

        assertThat(AopUtils.isAopProxy(gateway.getBean("gossipDiscoveryClient")))
                .isTrue();
        await().atMost(LIMIT)
                .until(() -> Http.get(Applications.port(gateway), "/orders/port")
                        .body()
                        .equals(orders));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(AspectOnEverything.class)
    static class Advised {}

    @Configuration(proxyBeanMethods = false)
    @EnableAdminServer
    @Import(Advised.class)
    static class Admin {}
}
