package io.gossipdiscovery.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.applications.Applications;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Spring derives an application's bean names from Java identifiers, which contain no dot. */
class BeanNamesTest {
    @Test
    void anApplicationCanUseTheObviousNames() {
        try (Applications applications = new Applications()) {
            var shop =
                    applications.start("shop", new Class<?>[] {Applications.WebApplication.class, GossipConfig.class});

            assertThat(Applications.call(shop, "shop")).isEqualTo(Applications.port(shop));
        }
    }

    @Configuration(value = "gossipConfig", proxyBeanMethods = false)
    static class GossipConfig {
        @Bean
        Object gossipNode() {
            return new Object();
        }

        @Bean
        Object gossipEvents() {
            return new Object();
        }

        @Bean
        Object gossipHealthIndicator() {
            return new Object();
        }

        @Bean
        Object gossipFallbackCheck() {
            return new Object();
        }
    }
}
