package io.gossipdiscovery.spring.internal.node;

import static io.gossipdiscovery.internal.config.Setting.FAN_OUT;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;
import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.SYNC_QUIET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.Settings;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ConfigMappingTest {
    private static final String KEY = EncryptionKey.generate();

    @Test
    void theDefaultsWorkOnOneMachine() {
        NodeConfig config = map();

        assertThat(config.bind()).isEqualTo(NodeConfig.lan().bind().withPorts(7946, 7955));
        assertThat(config.seeds()).hasSize(10).startsWith("127.0.0.1:7946").endsWith("127.0.0.1:7955");
        assertThat(config.cluster()).isEqualTo("default");
        assertThat(config.tuning()).isEqualTo(NodeConfig.local().tuning());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "9000"})
    void aConfiguredPortKeepsTheDefaultSeeds(String port) {
        NodeConfig config = map("bind.port=" + port);

        assertThat(config.bind().firstPort()).isEqualTo(Integer.parseInt(port));
        assertThat(config.bind().lastPort()).isEqualTo(Integer.parseInt(port));
        assertThat(config.seeds()).hasSize(10).startsWith("127.0.0.1:7946");
    }

    @Test
    void anotherLoopbackAddressHasSeedsOnBothAddresses() {
        assertThat(map("bind.address=127.0.0.2").seeds())
                .hasSize(20)
                .doesNotHaveDuplicates()
                .startsWith("127.0.0.2:7946")
                .contains("127.0.0.2:7955", "127.0.0.1:7946")
                .endsWith("127.0.0.1:7955");
    }

    @Test
    void loopbackCanBeIpv6() {
        NodeConfig config = map("bind.address=::1");

        assertThat(config.seeds()).hasSize(10).startsWith("[::1]:7946");
        assertThat(config.tuning()).isEqualTo(NodeConfig.local().tuning());
    }

    @Test
    void configuredSeedsReplaceTheDefaultSeeds() {
        assertThat(map("seeds=10.0.0.8:7946, seeds.example:7947,[fd00::8]:7948").seeds())
                .containsExactly("10.0.0.8:7946", "seeds.example:7947", "[fd00::8]:7948");
        assertThat(map("seeds= a:1 ,, b:2,").seeds()).containsExactly("a:1", "b:2");
        assertThat(map("seeds[0]=a:1", "seeds[1]=b:2").seeds()).containsExactly("a:1", "b:2");
    }

    @Test
    void seedsCanBeNamesRecordsAndFiles() {
        assertThat(map("seeds=srv:_gossip._udp.example.internal,file:/etc/gossip/seeds")
                        .seeds())
                .containsExactly("srv:_gossip._udp.example.internal", "file:/etc/gossip/seeds");
        assertThat(map("seeds=dns:shop-gossip").seeds()).containsExactly("shop-gossip:7946");
        assertThat(map("seeds=dns:shop-gossip", "bind.port=9000").seeds()).containsExactly("shop-gossip:9000");
        assertThat(map("seeds=dns:shop-gossip", "bind.port=9000", "advertise.port=17")
                        .seeds())
                .containsExactly("shop-gossip:17");
        refuses("gossip.discovery.seeds[0]", "seeds=dns:shop-gossip", "bind.port=0")
                .withMessageContaining("names no port");
    }

    @Test
    void aReaderGivesADnsLineInAFileTheSamePortAsANode(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("seeds"), "dns:127.0.0.1");
        GossipDiscoveryProperties properties = new Binder(new MapConfigurationPropertySource(
                        Map.of("it.seeds", "file:" + file, "it.bind.port", "9000", "it.security.mode", "none")))
                .bindOrCreate("it", GossipDiscoveryProperties.class);

        assertThat(Seeds.lookUp(ConfigMapping.toReaderConfig(properties)))
                .containsExactly(Address.of("127.0.0.1", 9000));
    }

    @Test
    void anEmptyListOfSeedsMeansNoSeeds() {
        assertThat(map("seeds=").seeds()).isEmpty();
    }

    @Test
    void securityModeNoneAllowsOtherAddresses() {
        NodeConfig config = map("bind.address=10.0.0.7", "security.mode=none");

        assertThat(config.security().mode()).isEqualTo(SecurityMode.NONE);
        assertThat(config.seeds()).isEmpty();
        assertThat(config.tuning()).isEqualTo(NodeConfig.lan().tuning());
    }

    @Test
    void aKeyAllowsOtherAddresses() {
        NodeConfig config = map("bind.address=10.0.0.7", "security.key=" + KEY + ", plain");

        assertThat(config.security().keys()).containsExactly(KEY, "plain");
        assertThat(config.security().mode()).isEqualTo(SecurityMode.AUTO);
    }

    @Test
    void theKeyCanBeInAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("key"), KEY + "\r\n");

        NodeConfig config = map("bind.address=10.0.0.7", "security.key-file=" + file);
        assertThat(config.security().keyFile()).isEqualTo(file.toString());

        Files.writeString(file, "\n");
        refuses("gossip.discovery.security.key-file", "security.key-file=" + file)
                .satisfies(e -> assertThat(e.fix()).startsWith("There is no key in the file"));
    }

    @Test
    void theNodeCanListenOnAllInterfaces() {
        assertThat(map(
                                "bind.address=0.0.0.0",
                                "security.mode=none",
                                "advertise.address=10.0.0.7",
                                "advertise.port=17946")
                        .bind())
                .isEqualTo(NodeConfig.lan()
                        .bind()
                        .withAddress("0.0.0.0")
                        .withPorts(7946, 7955)
                        .withAdvertisedAddress("10.0.0.7")
                        .withAdvertisedPort(17946));
    }

    @Test
    void presetsCanBeChosen() {
        assertThatThrownBy(() -> map("preset=wan")).hasMessageContaining("gossip.discovery.preset");
        assertThat(map("preset=lan").tuning()).isEqualTo(NodeConfig.lan().tuning());
        assertThat(map("bind.address=10.0.0.7", "security.mode=none", "preset=local")
                        .tuning())
                .isEqualTo(NodeConfig.local().tuning());
    }

    @Test
    void regionAndZoneBecomeLabels() {
        assertThat(map("region=north", "zone=n1").labels()).isEqualTo(Map.of("region", "north", "zone", "n1"));
        assertThat(map().labels()).isEmpty();
    }

    @Test
    void configuredTimingsReplaceThoseOfThePreset() {
        NodeConfig config = map(
                "probe.interval=2s",
                "probe.lifelines=2",
                "suspicion.minimum=3s",
                "dissemination.fan-out=5",
                "sync.interval=2s");

        NodeConfig preset = NodeConfig.local();
        assertThat(config.get(PROBE_INTERVAL)).isEqualTo(Duration.ofSeconds(2));
        assertThat(config.get(LIFELINES)).isEqualTo(2);
        assertThat(config.get(PROBE_TIMEOUT)).isEqualTo(preset.get(PROBE_TIMEOUT));
        assertThat(config.get(SUSPICION_MINIMUM)).isEqualTo(Duration.ofSeconds(3));
        assertThat(config.get(FAN_OUT)).isEqualTo(5);
        assertThat(config.get(SYNC_INTERVAL)).isEqualTo(Duration.ofSeconds(2));
        assertThat(config.get(SYNC_QUIET)).isEqualTo(preset.get(SYNC_QUIET));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7946",
                ":7946",
                "host:",
                "host:0",
                "host:65536",
                "host:x",
                "::1:7946",
                "my host:7946",
                "host/path:7946",
                "dns:my host",
                "srv:a b",
                "file:",
                "http://host"
            })
    void aMalformedSeedIsRefused(String seed) {
        refuses("gossip.discovery.seeds[1]", "seeds[0]=ok:7946", "seeds[1]=" + seed)
                .withMessageContaining("'" + seed + "'")
                .withMessageContaining("host:port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bind.address=127.1|bind.address is '127.1'|such as 127.0.0.1",
                "bind.address=300.1.1.1|bind.address is '300.1.1.1'|such as 127.0.0.1",
                "bind.address=10.0.0.7|bind.address is 10.0.0.7|gossip.discovery.security.mode=none",
                "bind.address=0.0.0.0|bind.address is 0.0.0.0|gossip.discovery.security.mode=none",
                "bind.address=ff02::1|bind.address is ff02:|an IP address of this machine",
                "registration.health-check-interval=10|registration.health-check-interval is less than|such as 10s",
                "bind.port=70000|bind.port is invalid|within these bounds",
                "advertise.address=10.0.0.7|advertise.address is 10.0.0.7|security.mode",
                "advertise.address=http://shop|advertise.address is 'http://shop'|IPv4 or IPv6",
                "advertise.address=0.0.0.0|advertise.address is 0.0.0.0|at which other nodes",
                "advertise.address=224.0.0.1|advertise.address is 224.0.0.1, a multicast|address",
                "advertise.address=::1|advertise.address is ::1, but|to listen on both",
                "advertise.port=-1|advertise.port is invalid|within these bounds",
                "seeds=198.51.100.8:1|bind.address is 127.0.0.1, which only this machine|the seeds",
                "seeds=198.51.100.8,198.51.100.9|bind.address is 127.0.0.1, which only this machine|the seeds",
                "seeds=198.51.100.8,198.51.100.9:1|bind.address is 127.0.0.1, which only this machine|the seeds",
                "seeds=[fd00::8]|seeds cannot be reached from gossip.discovery.bind|Use IPv4 for",
                "seeds=[fd00::8]:1|seeds cannot be reached from gossip.discovery.bind|Use IPv4 for",
                "security.key=secret|security.key is invalid|openssl rand -base64 32",
                "security.key-file=/none|security.key-file is invalid|Cannot read the file",
                "security.key-file=classpath:none|security.key-file is invalid|Create it, or correct its name",
                "cluster=|cluster is invalid|remove it to use the default",
                "probe.timeout=1ms|probe.timeout must be|within these bounds",
                "probe.timeout=400ms|probe.interval must be at least 3 times probe.timeout|bounds",
                "suspicion.frozen-timeout=1s|suspicion.frozen-timeout must be at least suspicion.minimum (1.5s), but is 1s|bounds",
                "dissemination.packet-bytes=9000|dissemination.packet-bytes must be 512 to 1400|within these bounds",
                "sync.interval=1h|sync.interval must be|within these bounds",
                "join.timeout=-1s|join.timeout is PT-1S|500ms",
                "shutdown.drain=-1s|shutdown.drain is PT-1S|500ms",
                "registration.port=70000|registration.port is 70000|1 to 65535",
                "load-balancer.ejection-time=-1s|load-balancer.ejection-time is PT-1S|500ms"
            })
    void anInvalidPropertyIsRefusedWithTheFix(String setting, String problem, String fix) {
        assertThatExceptionOfType(InvalidGossipPropertyException.class)
                .isThrownBy(() -> map(setting))
                .withMessageStartingWith("gossip.discovery." + problem)
                .satisfies(refusal -> assertThat(refusal.fix()).contains(fix));
    }

    @Test
    void securityPropertiesMustNotContradictEachOther() {
        refuses("gossip.discovery.security", "security.key=" + KEY, "security.mode=none")
                .satisfies(e -> assertThat(e.fix()).contains("remove one of them"));
        refuses("gossip.discovery.security", "security.key=" + KEY, "security.key-file=/key")
                .satisfies(e -> assertThat(e.fix()).contains("remove one"));
    }

    @Test
    void anAddressBeyondLoopbackWithoutAKeyIsRefusedWithEachFix() {
        InvalidGossipPropertyException refusal =
                catchThrowableOfType(InvalidGossipPropertyException.class, () -> map("bind.address=10.0.0.7"));

        assertThat(refusal.fix())
                .contains(
                        "gossip.discovery.security.key",
                        "openssl rand -base64 32",
                        "remove gossip.discovery.bind.address",
                        "gossip.discovery.security.mode=none");
    }

    @Test
    void noTextContainsTheKey() {
        String wrong = KEY.substring(1);
        refuses("gossip.discovery.security.key", "security.key=" + KEY + "," + wrong)
                .withMessageNotContaining(wrong)
                .satisfies(e -> assertThat(e.fix()).doesNotContain(wrong));
        assertThat(Settings.of("security.key=" + KEY).toString()).doesNotContain(KEY);
        assertThat(map("security.key=" + KEY).toString()).doesNotContain(KEY);
    }

    @Test
    void addressesMayBeHostNames() {
        assertThat(map("bind.address=localhost", "advertise.address=localhost")).isEqualTo(map());
    }

    @Test
    void theKeyFileMayBeAResourceLocation(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("the key"), KEY);
        Path jar = folder.resolve("application.jar");
        try (var entries = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.copy(file, entries.getPath("key"));
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader);
            for (String location :
                    List.of("file:" + file, file.toUri().toString(), "classpath:key", "classpath:/key")) {
                assertThat(new KeySource(map("security.key-file=" + location)).readOnlyTexts())
                        .as(location)
                        .containsExactly(EncryptionKey.readOnlyText(KEY));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static NodeConfig map(String... settings) {
        return Settings.config(settings);
    }

    private static ThrowableAssertAlternative<InvalidGossipPropertyException> refuses(
            String property, String... settings) {
        ThrowableAssertAlternative<InvalidGossipPropertyException> refusal = assertThatExceptionOfType(
                        InvalidGossipPropertyException.class)
                .isThrownBy(() -> map(settings))
                .withMessageStartingWith(property + " ");
        refusal.extracting(e -> e.fix(), type(String.class)).isNotNull();
        return refusal;
    }
}
