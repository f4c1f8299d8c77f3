package io.gossipdiscovery.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.node.MemoryNetwork;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.Applications;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

import java.time.Duration;
import java.util.List;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DroppedInstanceTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String METADATA_ADDRESS = "169.254.169.254";

    @Test
    void anInstanceAtTheMetadataAddressOfACloudIsHiddenCountedAndNamedOnce(CapturedOutput output) {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext caller =
                    applications.start(
                            "caller",
                            new Class<?>[] {
                                Applications.WebApplication.class, MemoryNetwork.class
                            });
            DiscoveryClient client = caller.getBean(DiscoveryClient.class);
            GossipDiscovery other = startAtMetadataAddress(caller);

            try (other) {
                other.register(Instance.of("secrets", "1", METADATA_ADDRESS, 80));
                for (String service : new String[] {"cart", "stock"}) {
                    other.register(Instance.of(service, "1", "192.0.2.1", 80));
                    await().atMost(LIMIT).until(() -> !client.getInstances(service).isEmpty());
                }

                assertThat(client.getServices()).contains("cart").doesNotContain("secrets");
            }
            assertThat(
                            caller.getBean(MeterRegistry.class)
                                    .get("gossip.rejected")
                                    .tag("reason", "invalid_instance")
                                    .functionCounter()
                                    .count())
                    .isGreaterThanOrEqualTo(2);
        }
        assertThat(output.getAll()).containsOnlyOnce("the host of secrets is '169.254.169.254'");
    }

    /**
     * A node can register a link-local address only if that is its own. This one exists only in
     * memory.
     */
    private static GossipDiscovery startAtMetadataAddress(ConfigurableApplicationContext caller) {
        GossipDiscovery seed = caller.getBean(GossipNode.class).discovery();
        NodeConfig config =
                NodeConfig.local()
                        .cluster(seed.cluster())
                        .bind(METADATA_ADDRESS, 7946)
                        .security(it -> it.withMode(SecurityMode.NONE));
        return caller.getBean(MemoryNetwork.class)
                .start(config, () -> List.of(seed.self().address()));
    }

    @ParameterizedTest
    @CsvSource({
        "registration.host, the host of stock",
        "metadata.management.address, the metadata management.address of stock"
    })
    void anApplicationThatAllOthersWouldIgnoreDoesNotStart(String property, String message) {
        try (Applications applications = new Applications()) {
            assertThatThrownBy(
                            () ->
                                    applications.start(
                                            "stock",
                                            "gossip.discovery." + property + "=169.254.169.254"))
                    .hasStackTraceContaining("would be ignored by all other nodes: " + message);
        }
    }
}
