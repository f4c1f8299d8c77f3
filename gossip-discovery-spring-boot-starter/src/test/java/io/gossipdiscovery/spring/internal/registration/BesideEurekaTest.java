package io.gossipdiscovery.spring.internal.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.registration.GossipRegistration;

import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaAutoServiceRegistration;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaRegistration;
import org.springframework.cloud.netflix.eureka.serviceregistry.EurekaServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;

import java.time.Duration;

/** An application that uses Eureka and gossip at the same time. */
class BesideEurekaTest {

    @Test
    void anApplicationLivesWithBothRegistries() {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext context =
                    applications.start(
                            "shop",
                            "eureka.client.enabled=true",
                            "eureka.client.register-with-eureka=false",
                            "eureka.client.fetch-registry=false",
                            "eureka.client.service-url.defaultZone=http://127.0.0.1:1/eureka/",
                            "logging.level.com.netflix=off");

            // Code that injects one registry still gets Eureka.
            assertThat(context.getBean(Registration.class)).isInstanceOf(EurekaRegistration.class);
            assertThat(context.getBean(ServiceRegistry.class))
                    .isInstanceOf(EurekaServiceRegistry.class);
            assertThat(context.getBean(AutoServiceRegistration.class))
                    .isInstanceOf(EurekaAutoServiceRegistration.class);

            assertThat(context.getBean(GossipRegistration.class).getPort())
                    .isEqualTo(Applications.port(context));
            assertThat(context.getBean(GossipServiceRegistry.class)).isNotNull();
            CompositeDiscoveryClient composite =
                    (CompositeDiscoveryClient) context.getBean(DiscoveryClient.class);
            assertThat(composite.getDiscoveryClients())
                    .hasAtLeastOneElementOfType(GossipDiscoveryClient.class);
            await().atMost(Duration.ofSeconds(30))
                    .until(
                            () ->
                                    context.getBean(GossipNode.class)
                                                    .discovery()
                                                    .route("shop")
                                                    .entries()
                                                    .size()
                                            == 1);
        }
    }
}
