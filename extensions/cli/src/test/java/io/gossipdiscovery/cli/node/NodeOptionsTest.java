package io.gossipdiscovery.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.GossipConfig;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.util.List;
import java.util.Map;

class NodeOptionsTest {
    private record Seeds(List<String> seeds, Map<String, String> environment)
            implements SharedOptions {
        @Override
        public GossipConfig applyTo(GossipConfig preset) {
            return preset;
        }
    }

    private static GossipConfig config(List<String> seeds, String... options) {
        return CommandLine.populateCommand(new NodeOptions(), options)
                .config(new Seeds(seeds, Map.of()));
    }

    @Test
    void withoutOptionsANodeLooksAtTheStartersPortsOnLoopback() {
        GossipConfig config = config(List.of());

        assertThat(config.bind()).isEqualTo(GossipConfig.local().bind().withPorts(7946, 7955));
        assertThat(config.seeds()).hasSize(10).contains("127.0.0.1:7946", "127.0.0.1:7955");
        assertThat(config.probe()).isEqualTo(GossipConfig.local().probe());
    }

    @Test
    void beyondLoopbackANameOfSeedsGetsTheOwnPort() {
        GossipConfig config =
                config(
                        List.of("dns:shop", "10.0.0.8"),
                        "--bind=0.0.0.0",
                        "--bind-port=7000",
                        "--advertise=10.0.0.7",
                        "--zone=a");

        assertThat(config.seeds()).containsExactly("shop:7000", "10.0.0.8:7946");
        assertThat(config.bind().advertisedAddress()).isEqualTo("10.0.0.7");
        assertThat(config.labels()).containsEntry("zone", "a");
        assertThat(config.probe()).isEqualTo(GossipConfig.lan().probe());
    }
}
