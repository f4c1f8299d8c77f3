package io.gossipdiscovery.internal.config;

import static io.gossipdiscovery.internal.config.Setting.FAN_OUT;
import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeConfigTest {
    @Test
    void aClusterNameLosesInvisiblePaddingAndMustBeResolved() {
        for (String name : List.of("\u00a0shop\u00a0", "\ufeffshop", "shop\u200b \n")) {
            assertThat(NodeConfig.lan().cluster(name).cluster()).isEqualTo("shop");
        }
        for (String name : List.of("$CLUSTER", "@project.name@", "shop # prod", "“shop”", "„shop“", "\ufeff")) {
            assertThatIllegalArgumentException()
                    .as(name)
                    .isThrownBy(() -> NodeConfig.lan().cluster(name));
        }
    }

    @Test
    void allPresetsAreValid() {
        for (NodeConfig config : List.of(NodeConfig.local(), NodeConfig.lan())) {
            assertThat(config.nanos(PROBE_TIMEOUT) * config.get(PROBE_ATTEMPTS))
                    .isLessThanOrEqualTo(config.nanos(PROBE_INTERVAL));
            assertThat(config.nanos(SUSPICION_MINIMUM)).isGreaterThan(config.nanos(PROBE_INTERVAL));
        }
    }

    @Test
    void aPresetCanBeChanged() {
        NodeConfig config =
                NodeConfig.local().cluster("shop").bind("10.0.0.7", 7946).seeds("a:1");
        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.bind().firstPort()).isEqualTo(7946);
        assertThat(config.tuning()).isEqualTo(NodeConfig.local().tuning());
        assertThat(config.seeds()).containsExactly("a:1");
    }

    @Test
    void namesAreTrimmed() {
        NodeConfig config =
                NodeConfig.lan().cluster(" shop\r\n").labels(Map.of("zone", "a\n", "region", "eu ", "note", "as is "));

        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.labels()).isEqualTo(Map.of("zone", "a", "region", "eu", "note", "as is "));
    }

    @Test
    void aNameInQuotesOrWithAPlaceholderIsRefused() {
        for (String name : List.of("\"shop\"", " 'shop'", "${CLUSTER}", "shop-$(STAGE)")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> NodeConfig.lan().cluster(name))
                    .withMessageContainingAll("cluster", name.strip());
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> NodeConfig.lan().labels(Map.of("zone", name)))
                    .withMessageContainingAll("zone", name.strip());
        }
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
                .isThrownBy(() -> NodeConfig.lan().with(SUSPICION_MINIMUM, Duration.ofMillis(1)))
                .withMessageContaining("suspicion.minimum");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> NodeConfig.lan().bind().withAddress("10.0.0.1").withPorts(70_000, 70_000))
                .withMessageContaining("bind.port");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeConfig.lan()
                        .with(PROBE_TIMEOUT, Duration.ofMillis(400))
                        .checked())
                .withMessageContaining("probe.timeout")
                .withMessageContaining("probe.interval");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NodeConfig.lan().cluster(" "))
                .withMessageContaining("cluster");
    }

    @Test
    void aMissingSettingIsRefusedAtOnce() {
        NodeConfig lan = NodeConfig.lan();
        assertThatNullPointerException().isThrownBy(() -> lan.bind(it -> null)).withMessage("bind");
        assertThatNullPointerException()
                .isThrownBy(() -> lan.with(FAN_OUT, null))
                .withMessage("dissemination.fan-out");
        assertThatNullPointerException()
                .isThrownBy(() -> lan.security(it -> it.withKeyFile(null)))
                .withMessage("security.key-file");
    }

    @Test
    void settingsThatDependOnEachOtherChangeInAnyOrder() {
        Duration timeout = Duration.ofSeconds(1);
        Duration interval = Duration.ofSeconds(5);
        assertThat(NodeConfig.lan().with(PROBE_TIMEOUT, timeout).with(PROBE_INTERVAL, interval))
                .isEqualTo(NodeConfig.lan().with(PROBE_INTERVAL, interval).with(PROBE_TIMEOUT, timeout))
                .isNotEqualTo(NodeConfig.lan());
    }
}
