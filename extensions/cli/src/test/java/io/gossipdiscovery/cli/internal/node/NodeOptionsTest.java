package io.gossipdiscovery.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class NodeOptionsTest {
    private record Shared(List<String> seeds) implements SharedOptions {
        @Override
        public NodeConfig applyTo(NodeConfig preset) {
            return preset;
        }
    }

    private static NodeConfig config(List<String> seeds, String... options) {
        return CommandLine.populateCommand(new NodeOptions(), options).config(new Shared(seeds));
    }

    @Test
    void withoutOptionsANodeLooksAtTheStartersPortsOnLoopback() {
        NodeConfig config = config(List.of());

        assertThat(config.bind()).isEqualTo(NodeConfig.local().bind().withPorts(7946, 7955));
        assertThat(config.seeds()).hasSize(10).contains("127.0.0.1:7946", "127.0.0.1:7955");
        assertThat(config.tuning()).isEqualTo(NodeConfig.local().tuning());
    }

    @Test
    void beyondLoopbackANameOfSeedsGetsTheOwnPort() {
        NodeConfig config = config(
                List.of("dns:shop", "10.0.0.8"),
                "--bind=0.0.0.0",
                "--bind-port=7000",
                "--advertise=10.0.0.7",
                "--zone=a");

        assertThat(Seeds.of(config, List.of()).answers())
                .extracting(SeedLookup::source)
                .containsExactly("shop:7000", "10.0.0.8");
        assertThat(config.bind().advertisedAddress()).isEqualTo("10.0.0.7");
        assertThat(config.labels()).containsEntry("zone", "a");
        assertThat(config.tuning()).isEqualTo(NodeConfig.lan().tuning());
    }
}
