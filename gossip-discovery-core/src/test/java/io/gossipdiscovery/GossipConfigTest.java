package io.gossipdiscovery;

import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_MODE;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GossipConfigTest {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    @Test
    void aMessageNamesTheMethodsOfTheBuilder() {
        NodeConfig config =
                GossipConfig.builder().advertise("192.0.2.77", 0).build().settings();

        assertThatThrownBy(() -> config.bind().requireUsable(config))
                .hasMessageStartingWith("the address of advertise()")
                .isInstanceOfSatisfying(
                        BindConfig.UnusableAddressException.class,
                        it -> assertThat(it.fix()).contains("keyFile() or keys()", "withoutEncryption()"));
    }

    @Test
    void eachMethodChangesItsOwnSetting() {
        NodeConfig config = GossipConfig.builder()
                .cluster("shop")
                .advertise("10.0.0.1", 2)
                .bind("0.0.0.0", 1)
                .seeds("a:1")
                .labels(Map.of("zone", "a"))
                .keyFile(Path.of("key"))
                .fanOut(4)
                .disseminationMode(DisseminationMode.PULL)
                .disseminationInterval(Duration.ofSeconds(5))
                .packetBytes(600)
                .bytesPerSecond(20_000)
                .syncInterval(Duration.ofSeconds(6))
                .probeTimeout(Duration.ofSeconds(2))
                .probeInterval(Duration.ofSeconds(7))
                .lifelines(8)
                .suspicionMinimum(Duration.ofSeconds(40))
                .suspicionConfirmations(9)
                .frozenTimeout(Duration.ofSeconds(50))
                .build()
                .settings();

        assertThat(config.cluster()).isEqualTo("shop");
        assertThat(config.bind()).isEqualTo(new BindConfig("0.0.0.0", 1, 1, "10.0.0.1", 2));
        assertThat(config.seeds()).containsExactly("a:1");
        assertThat(config.labels()).containsExactly(entry("zone", "a"));
        assertThat(config.security().keyFile()).isEqualTo("key");
        assertThat(config.get(DISSEMINATION_MODE)).isEqualTo(DisseminationMode.PULL);
        assertThat(config.sharedSettings())
                .contains(
                        entry("dissemination.fan-out", "4"),
                        entry("dissemination.interval", "5s"),
                        entry("dissemination.packet-bytes", "600"),
                        entry("dissemination.bytes-per-second", "20000"),
                        entry("sync.interval", "6s"),
                        entry("probe.timeout", "2s"),
                        entry("probe.interval", "7s"),
                        entry("probe.lifelines", "8"),
                        entry("suspicion.minimum", "40s"),
                        entry("suspicion.confirmations", "9"),
                        entry("suspicion.frozen-timeout", "50s"));
    }

    @Test
    void timingsThatContradictEachOtherAreRefusedAtTheEnd() {
        GossipConfig.Builder builder = GossipConfig.builder().probeTimeout(Duration.ofSeconds(2));

        assertThatIllegalArgumentException()
                .isThrownBy(builder::build)
                .withMessageContainingAll("probe.interval", "probe.timeout");
    }

    @Test
    void aKeyIsNeitherDiscardedNorPrinted() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GossipConfig.builder().keys(KEY).withoutEncryption());
        assertThat(GossipConfig.builder().keys(KEY).build().toString()).doesNotContain(KEY);
    }
}
