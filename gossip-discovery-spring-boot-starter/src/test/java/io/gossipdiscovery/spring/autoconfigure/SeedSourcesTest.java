package io.gossipdiscovery.spring.autoconfigure;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.internal.actuator.ClusterDescriptor;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Seeds from beans of the application. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class SeedSourcesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @Test
    void beansAddSeedsAndOneFailureDoesNotHideOthers(CapturedOutput output) {
        NodeLifecycle one = node(applications.start("one", small()));
        ConfigurableApplicationContext context = applications.start(
                "two",
                small(TwoSources.class),
                "gossip.discovery.seeds=",
                "management.endpoints.web.exposure.include=gossip");
        NodeLifecycle two = node(context);
        await().atMost(LIMIT).until(() -> two.discovery().diagnostics().seeds().size() == 2);
        assertThat(two.discovery().members()).hasSize(1);

        context.getBean(Known.class).addresses.add(one.discovery().self().address());

        await().atMost(LIMIT).until(() -> two.discovery().members().size() == 2);
        String warning = "Cannot look up seed nowhere: on purpose";
        await().atMost(LIMIT).untilAsserted(() -> assertThat(output).containsOnlyOnce(warning));
        assertThat(((ClusterDescriptor) context.getBean(GossipEndpoint.class).report(null, null, null))
                        .self()
                        .seeds())
                .anySatisfy(seed -> assertThat(seed.failure()).isEqualTo("on purpose"))
                .anySatisfy(seed -> assertThat(seed.addresses())
                        .containsExactly(one.discovery().self().address().toString()));
        assertThat(context.getBean(GossipHealthIndicator.class).health().getDetails())
                .containsEntry("failingSeeds", Map.of("nowhere", "on purpose"));
    }

    private static NodeLifecycle node(ConfigurableApplicationContext context) {
        return context.getBean(NodeLifecycle.class);
    }

    @Configuration(proxyBeanMethods = false)
    static class TwoSources {
        @Bean
        Known known() {
            return new Known();
        }

        @Bean
        SeedSource nowhere() {
            return new SeedSource() {
                @Override
                public List<Address> resolve() {
                    throw new IllegalStateException("on purpose");
                }

                @Override
                public String toString() {
                    return "nowhere";
                }
            };
        }
    }

    static final class Known implements SeedSource {
        private final List<Address> addresses = new CopyOnWriteArrayList<>();

        @Override
        public List<Address> resolve() {
            return addresses;
        }
    }
}
