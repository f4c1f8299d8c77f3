package io.gossipdiscovery.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.spring.Applications;

import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Spring derives an application's bean names from Java identifiers, which contain no dot. */
class BeanNamesTest {
    private static final Pattern BEAN_WITHOUT_DOT =
            Pattern.compile("(?ms)^ *@Bean\\b(?!\\(\"gossip\\.).*?[\\w>]\\s+([a-z]\\w*)\\(");

    @Test
    void onlyTheNamesThatSpringUsersExpectHaveNoDot() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("ARCHITECTURE.md"))) {
            root = root.getParent();
        }
        List<String> names = new ArrayList<>();
        for (String module : List.of("gossip-discovery-spring-boot-starter", "extensions")) {
            try (Stream<Path> files = Files.walk(root.resolve(module))) {
                for (Path file : files.filter(BeanNamesTest::isMainSource).toList()) {
                    BEAN_WITHOUT_DOT
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(it -> names.add(it.group(1)));
                }
            }
        }

        assertThat(names)
                .containsOnly(
                        "gossipDiscoveryClient",
                        "gossipReactiveDiscoveryClient",
                        "gossipServiceRegistry",
                        "gossipRegistration",
                        "gossipAutoServiceRegistration",
                        "gossipHealthIndicator",
                        "readinessStateHealthIndicator");
    }

    @Test
    void anApplicationCanUseTheObviousNames() {
        try (Applications applications = new Applications()) {
            var shop =
                    applications.start(
                            "shop",
                            new Class<?>[] {Applications.WebApplication.class, GossipConfig.class});

            assertThat(Applications.call(shop, "shop")).isEqualTo(Applications.port(shop));
        }
    }

    private static boolean isMainSource(Path file) {
        return file.toString().replace('\\', '/').matches(".*/src/main/java/.*\\.java");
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
        Object retryingLoadBalancerClient() {
            return new Object();
        }
    }
}
