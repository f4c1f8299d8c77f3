package io.gossipdiscovery.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;

class NodeConfigTest {
    @Test
    void allPresetsAreValid() {
        for (NodeConfig config : List.of(NodeConfig.local(), NodeConfig.lan())) {
            assertThat(config.probe().timeout().toNanos() * config.probe().attempts())
                    .isLessThanOrEqualTo(config.probe().interval().toNanos());
            assertThat(config.suspicion().minimum().toNanos())
                    .isGreaterThan(config.probe().interval().toNanos());
        }
    }

    @Test
    void aPresetCanBeChanged() {
        NodeConfig config = NodeConfig.local().cluster("shop").bind("10.0.0.7", 7946).seeds("a:1");
        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.bind().firstPort()).isEqualTo(7946);
        assertThat(config.probe()).isEqualTo(NodeConfig.local().probe());
        assertThat(config.seeds()).containsExactly("a:1");
    }

    @Test
    void labelsAreCheckedAtOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeConfig.lan().labels(Map.of("zone", "z".repeat(20_000))))
                .withMessageContaining("zone");
    }

    @Test
    void aNumberOutOfRangeIsNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeConfig.lan().suspicion().withMinimum(Duration.ofMillis(1)))
                .withMessageContaining("suspicion.minimum");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () ->
                                NodeConfig.lan()
                                        .bind()
                                        .withAddress("10.0.0.1")
                                        .withPorts(70_000, 70_000))
                .withMessageContaining("bind.port");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> NodeConfig.lan().probe(it -> it.withTimeout(Duration.ofMillis(400))))
                .withMessageContaining("probe.timeout")
                .withMessageContaining("probe.interval");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeConfig.lan().cluster(" "))
                .withMessageContaining("cluster");
    }

    @Test
    void aMissingGroupOfSettingsIsRefusedAtOnce() {
        NodeConfig lan = NodeConfig.lan();
        assertThatNullPointerException().isThrownBy(() -> lan.bind(it -> null)).withMessage("bind");
        assertThatNullPointerException().isThrownBy(() -> lan.sync(it -> null)).withMessage("sync");
        assertThatNullPointerException()
                .isThrownBy(() -> lan.security(it -> it.withKeyFile(null)))
                .withMessage("security.key-file");
    }

    @Test
    void settingsThatDependOnEachOtherChangeInAnyOrder() {
        Duration timeout = Duration.ofSeconds(1);
        Duration interval = Duration.ofSeconds(5);
        assertThat(NodeConfig.lan().probe(it -> it.withTimeout(timeout).withInterval(interval)))
                .isEqualTo(
                        NodeConfig.lan()
                                .probe(it -> it.withInterval(interval).withTimeout(timeout)))
                .isNotEqualTo(NodeConfig.lan());
    }
}
