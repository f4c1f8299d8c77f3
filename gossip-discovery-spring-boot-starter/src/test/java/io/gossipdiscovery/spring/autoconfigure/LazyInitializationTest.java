package io.gossipdiscovery.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.client.RestClient;

/** The starter with {@code spring.main.lazy-initialization=true}. */
@Tag("slow")
@Tag("boot3")
class LazyInitializationTest {
    /** Beans that only work when another bean calls them. */
    private static final Set<String> ASKED = Set.of(
            "gossip.pauseHandler", // by the pause endpoint
            "gossip.monitoredInstances", // by Spring Boot Admin
            "gossipDiscoveryClient",
            "gossipHealthIndicator",
            "gossip.endpoint",
            "gossip.targetsWebExtension",
            "gossip.failedStart",
            "gossip.propertiesRefreshListener",
            "gossipReactiveDiscoveryClient",
            "gossip.webClientLbScheme");

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void beansThatWorkInTheBackgroundAreNotLazy() {
        Set<String> eager = ours(start("spring.main.lazy-initialization=false"));
        Set<String> lazy = ours(start("spring.main.lazy-initialization=true"));

        assertThat(eager).contains("gossip.healthGroupCheck");
        eager.removeAll(lazy);
        assertThat(ASKED).containsAll(eager);
    }

    private ConfigurableApplicationContext start(String property) {
        return applications.start(
                "shop",
                new Class<?>[] {Everything.class},
                property,
                "management.endpoints.web.exposure.include=*",
                "management.endpoint.health.probes.enabled=true",
                "gossip.discovery.registration.health-group=readiness");
    }

    /** Returns the beans of the starter that exist after startup. */
    private static Set<String> ours(ConfigurableApplicationContext context) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return Arrays.stream(beans.getSingletonNames())
                .filter(name -> beans.getSingleton(name).getClass().getName().startsWith("io.gossipdiscovery.spring."))
                .filter(name -> !name.contains("Configuration") && !name.contains("Test"))
                .collect(Collectors.toSet());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Everything {
        @Bean
        RestClient restClient() {
            return RestClient.create();
        }
    }
}
