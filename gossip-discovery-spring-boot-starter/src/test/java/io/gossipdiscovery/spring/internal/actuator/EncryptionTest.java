package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.applications.SmallApplication.small;
import static io.gossipdiscovery.applications.SmallApplication.smallCaller;
import static io.gossipdiscovery.applications.SmallApplication.smallWithEndpoints;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.actuator.GossipHealthIndicator;
import io.gossipdiscovery.spring.node.GossipNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** What an application shows of the encryption, and that it never shows a key. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class EncryptionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String NOT_ENCRYPTED = "accepts packets that are not encrypted";
    private static final String KEY = "A".repeat(43) + "=";
    private static final String NEXT_KEY = "E".repeat(43) + "=";

    /** Looks like a key, but is none. */
    private static final String OTHER_VALUE = "I".repeat(43) + "=";

    @TempDir
    Path folder;

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "always"})
    void noEndpointAndNoLogLineContainsAKey(String showValues, CapturedOutput output) {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                "gossip.discovery.security.key=${GOSSIP_DISCOVERY_SECURITY_KEY}," + NEXT_KEY,
                "GOSSIP_DISCOVERY_SECURITY_KEY=" + KEY, // an environment variable
                "GOSSIP_KEY=" + KEY, // as in security.key: ${GOSSIP_KEY}
                "copy={'key': '" + NEXT_KEY + "'}",
                "other=" + OTHER_VALUE,
                "management.endpoints.web.exposure.include=*",
                "management.endpoint.health.show-details=always",
                "management.endpoint.env.show-values=" + showValues,
                "management.endpoint.configprops.show-values=" + showValues,
                "logging.level.io.gossipdiscovery=trace");

        String environment = get(context, "env");
        String properties = get(context, "configprops");
        assertThat(environment).contains("gossip.discovery.security.key", "GOSSIP_DISCOVERY_SECURITY_KEY");
        assertThat(environment.contains(OTHER_VALUE)).isEqualTo(showValues.equals("always"));
        assertThat(properties).contains("gossip.discovery");
        assertThat(List.of(
                        environment,
                        properties,
                        get(context, "env/gossip.discovery.security.key"),
                        get(context, "env/GOSSIP_KEY"),
                        get(context, "gossip"),
                        get(context, "health"),
                        get(context, "info"),
                        get(context, "beans"),
                        output.getAll()))
                .allSatisfy(text -> assertThat(text).doesNotContain(KEY, NEXT_KEY));
    }

    /** Advertises an address of another machine, but listens on loopback. */
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, none, '', off",
        "127.0.0.1, auto, '', on",
        "127.0.0.1, auto, key, on",
        "192.0.2.77, auto, key, on",
        "192.0.2.77, auto, 'key,plain', unprotected",
        "192.0.2.77, none, '', unprotected"
    })
    void healthShowsWhetherPacketsAreEncrypted(String address, String mode, String keys, String shown) {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                small(),
                "gossip.discovery.advertise.address=" + address,
                "gossip.discovery.security.mode=" + mode,
                "gossip.discovery.security.key=" + keys.replace("key", KEY));

        assertThat(health(context)).containsEntry("encryption", shown);
    }

    @Test
    void healthShowsWhoLacksTheNextKey() {
        String oldKey = "gossip.discovery.security.key=" + KEY;
        ConfigurableApplicationContext ready = applications.start("ready", small(), oldKey + "," + NEXT_KEY);
        ConfigurableApplicationContext late = applications.start("late", small(), oldKey);
        ConfigurableApplicationContext alsoReady = applications.start("also-ready", small(), oldKey + "," + NEXT_KEY);
        await().atMost(LIMIT).until(() -> health(ready).get("peers").equals(2L));

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(health(ready)).containsEntry("membersWithoutLastKey", addresses(late)));

        assertThat((List<?>) health(alsoReady).get("keys")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "file:%s", "classpath:test.key"})
    void keysFromAFileAreHiddenEvenIfGossipIsSwitchedOff(String location) throws IOException {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                smallWithEndpoints(),
                "gossip.discovery.enabled=false",
                "gossip.discovery.security.key-file=" + location.formatted(writeKeys(KEY)),
                "mounted.secret=" + KEY, // as from spring.config.import=configtree:
                "management.endpoints.web.exposure.include=env",
                "management.endpoint.env.show-values=always");

        assertThat(get(context, "env")).contains("mounted.secret").doesNotContain(KEY);
    }

    @Test
    void healthNamesTheNodeThatStillAcceptsTheRetiredKey() {
        String newKey = "gossip.discovery.security.key=" + NEXT_KEY;
        ConfigurableApplicationContext done = applications.start("done", small(), newKey);
        ConfigurableApplicationContext late = applications.start("late", small(), newKey + "," + KEY);
        applications.start("also-done", small(), newKey);

        await().atMost(LIMIT).until(() -> health(done).get("peers").equals(2L));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(health(done)).containsEntry("membersWithoutLastKey", addresses(late)));
    }

    /** As behind a port mapping. The node exchanges no packets, because it has no seeds. */
    @ParameterizedTest
    @ValueSource(strings = {"mode=none", "key=plain"})
    void aNodeThatListensOnAllAddressesIsOpenWhateverItAdvertises(String setting, CapturedOutput output) {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                smallCaller(),
                "gossip.discovery.bind.address=0.0.0.0",
                "gossip.discovery.advertise.address=127.0.0.1",
                "gossip.discovery.security." + setting);

        assertThat(output).contains(NOT_ENCRYPTED);
        assertEncryption(context, "unprotected");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, off", "192.0.2.77, unprotected"})
    void plainInTheKeyFileIsReported(String address, String shown, CapturedOutput output) throws IOException {
        ConfigurableApplicationContext context = applications.start(
                "shop",
                smallCaller(),
                "gossip.discovery.advertise.address=" + address,
                "gossip.discovery.security.key-file=" + writeKeys(KEY));
        assertEncryption(context, "on");
        assertThat(output).doesNotContain(NOT_ENCRYPTED);

        writeKeys(KEY, "plain");

        await().atMost(LIMIT).untilAsserted(() -> assertThat(output).contains(NOT_ENCRYPTED));
        assertEncryption(context, shown);
    }

    @ParameterizedTest
    @CsvSource({"rw-r--r--, false, 1", "rw-r-----, false, 0", "rw-r--r--, true, 0"})
    @Tag("linux")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
    void aKeyFileThatAllUsersCanReadIsReportedOnce(
            String mode, boolean isKubernetesVolume, int warnings, CapturedOutput output) throws IOException {
        Path file = Files.setPosixFilePermissions(writeKeys(KEY), PosixFilePermissions.fromString(mode));
        if (isKubernetesVolume) {
            Files.createSymbolicLink(folder.resolve("..data"), Path.of("."));
        }

        applications.start("shop", small(), "gossip.discovery.security.key-file=" + file);

        assertThat(output.getAll().lines().filter(it -> it.contains("All users of this machine")))
                .hasSize(warnings);
    }

    private Path writeKeys(String... keys) throws IOException {
        Path next = Files.write(folder.resolve("next"), List.of(keys));
        return Files.move(next, folder.resolve("keys"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void assertEncryption(ConfigurableApplicationContext context, String shown) {
        assertThat(health(context)).containsEntry("encryption", shown);
        assertThat(context.getBean(MeterRegistry.class).get("gossip.encryption").gauges())
                .filteredOn(gauge -> gauge.value() == 1)
                .extracting(gauge -> gauge.getId().getTag("status"))
                .containsExactly(shown);
    }

    private static List<String> addresses(ConfigurableApplicationContext context) {
        return List.of(
                context.getBean(GossipNode.class).discovery().self().address().toString());
    }

    private static Map<String, Object> health(ConfigurableApplicationContext context) {
        return context.getBean(GossipHealthIndicator.class).health().getDetails();
    }

    private static String get(ConfigurableApplicationContext context, String path) {
        return RestClient.create("http://127.0.0.1:" + Applications.port(context) + "/actuator/")
                .get()
                .uri(path)
                .retrieve()
                .body(String.class);
    }
}
