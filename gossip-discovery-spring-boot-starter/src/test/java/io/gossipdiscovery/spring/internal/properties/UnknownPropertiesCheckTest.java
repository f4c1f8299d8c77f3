package io.gossipdiscovery.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.applications.Applications;
import io.gossipdiscovery.spring.autoconfigure.GossipPropertiesCheckAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What an application is told about its properties when it starts. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot3")
class UnknownPropertiesCheckTest {

    private static final String KEY = "A".repeat(43) + "=";
    private static final String YAML = "gossip:\n  discovery:\n    secuirty:\n      key:\n        - " + KEY + "\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.main.lazy-initialization=false",
                "spring.main.lazy-initialization=true",
                "gossip.discovery.enabled=false"
            })
    void aMisplacedSecurityPropertyStopsTheStart(String setting, CapturedOutput output) {
        startFails(setting, "gossip.discovery.key-file=cluster.key", "gossip.discovery.token-file=tokens");

        assertThat(output)
                .containsSubsequence("APPLICATION FAILED TO START", "looks like a security property", "Action:")
                .contains("correct or remove gossip.discovery.key-file.")
                .contains("correct or remove gossip.discovery.token-file.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bundle", "name", "except", "allow-plaintext"})
    void aPropertyForVerifyingNamesStopsTheStart(String setting, CapturedOutput output) {
        String name = "gossip.discovery.security.verify." + setting;
        String variable = name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);

        assertRefused(onlyTheCheck(), "--" + name + "=shop");
        assertRefused(withVariables(Map.of(variable, "shop")), "--gossip.discovery.enabled=false");

        assertThat(output).contains(name + " looks like a security", variable + " looks like a security");
    }

    @Test
    void aGapInTheListOfKeysIsReportedWithoutTheKey(CapturedOutput output) {
        startFails("gossip.discovery.security.key[1]=" + KEY);

        assertThat(output).contains("indexes have a gap").doesNotContain(KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.security.key", "metadata.security.key[0]", "services[0].metadata.security.key"})
    void aKeyThatIsIndentedTooFarDoesNotBecomeMetadata(String name, CapturedOutput output) {
        assertRefused(onlyTheCheck(), "--gossip.discovery." + name + "=" + KEY);

        assertThat(output).contains(name + " would publish an encryption key").doesNotContain(KEY);
    }

    @Test
    void aKeyDoesNotBecomeMetadataThroughAVariable() {
        assertRefused(withVariables(Map.of("GOSSIP_DISCOVERY_METADATA_SECURITY_KEY", KEY)));
        assertRefused(withVariables(Map.of("KEY", KEY)), "--gossip.discovery.metadata.security.key=${KEY}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"gossip.discovery.security.keyfil\": \"a-secret\"}",
                "{\"gossip\": {\"discovery\": {\"security\": {\"keyfil\": \"a-secret\"}}}}"
            })
    void propertiesInJsonAreChecked(String json, CapturedOutput output) {
        assertRefused(withVariables(Map.of("SPRING_APPLICATION_JSON", json)));
        assertRefused(onlyTheCheck(), "--spring.application.json=" + json);

        assertThat(output).contains("gossip.discovery.security.keyfil").doesNotContain("a-secret");
    }

    @Test
    void metadataThatIsNoKeyMayHaveAnyName() {
        onlyTheCheck().run("--gossip.discovery.metadata.security.key=badge").close();
    }

    @Test
    void theFileOfAProfileIsChecked(CapturedOutput output) throws IOException {
        Files.writeString(directory.resolve("application-prod.yaml"), YAML);
        String location = "--spring.config.additional-location=" + directory.toUri();
        onlyTheCheck().run(location).close();

        assertRefused(onlyTheCheck(), location, "--spring.profiles.active=prod");
        assertThat(output)
                .containsSubsequence("application-prod.yaml", "gossip.discovery.secuirty.key[0]")
                .doesNotContain(KEY);
    }

    @Test
    void importsAreChecked(CapturedOutput output) throws IOException {
        Path file = Files.writeString(directory.resolve("more.yaml"), YAML);
        Path tree = Files.createDirectories(directory.resolve("tree/gossip/discovery/secuirty"));
        Files.writeString(tree.resolve("key"), KEY);

        assertRefused(onlyTheCheck(), "--spring.config.import=" + file.toUri());
        assertRefused(onlyTheCheck(), "--spring.config.import=configtree:" + directory.resolve("tree") + "/");
        assertThat(output).doesNotContain(KEY);
    }

    @Test
    void aPropertySourceOfTheApplicationIsCheckedBeforeItsBeansAreCreated() throws IOException {
        Path file = Files.writeString(directory.resolve("more.properties"), "gossip.discovery.key=x");

        assertRefused(onlyTheCheck().sources(WithPropertySource.class), "--file=" + file.toUri());
    }

    @Test
    void variablesNeedTheApplicationsOwnPrefixIfItHasOne(CapturedOutput output) {
        Map<String, Object> variables = Map.of("SHOP_GOSSIP_DISCOVERY_SECURITY_KEY", KEY);

        try (ConfigurableApplicationContext context =
                withVariables(variables).environmentPrefix("shop").run()) {
            assertThat(Binder.get(context.getEnvironment())
                            .bind("gossip.discovery.security.key", String.class)
                            .get())
                    .isEqualTo(KEY);
        }
        assertRefused(
                withVariables(Map.of("GOSSIP_DISCOVERY_SECURITY_KEY", KEY)).environmentPrefix("shop"));
        assertRefused(withVariables(Map.of("SHOP_GOSSIP_DISCOVERY_KEY", KEY)).environmentPrefix("shop"));
        assertThat(output).contains("SHOP_GOSSIP_DISCOVERY_KEY").doesNotContain(KEY);
    }

    @Test
    void anotherUnknownPropertyCausesOneWarning(CapturedOutput output) {
        try (Applications applications = new Applications()) {
            ConfigurableApplicationContext parent = applications.start("shop", "gossip.discovery.clsuter=confidential");
            onlyTheCheck()
                    .parent(parent)
                    .run("--gossip.discovery.clsuter=confidential")
                    .close();
        }

        assertThat(output.getAll().lines().filter(line -> line.contains("no such property")))
                .singleElement()
                .asString()
                .containsSubsequence(
                        "WARN", "On loopback", "gossip.discovery.clsuter", "commandLineArgs", "stops the start")
                .doesNotContain("confidential");
    }

    private static void startFails(String... settings) {
        try (Applications applications = new Applications()) {
            assertThatThrownBy(() -> applications.start("shop", settings));
        }
    }

    private static void assertRefused(SpringApplicationBuilder application, String... arguments) {
        assertThatThrownBy(() -> application.run(arguments)).isInstanceOf(InvalidGossipPropertyException.class);
    }

    private static SpringApplicationBuilder withVariables(Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        return onlyTheCheck().environment(environment);
    }

    private static SpringApplicationBuilder onlyTheCheck() {
        return new SpringApplicationBuilder(OnlyTheCheck.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false);
    }

    @ImportAutoConfiguration(GossipPropertiesCheckAutoConfiguration.class)
    static class OnlyTheCheck {}

    @PropertySource("${file}")
    static class WithPropertySource {
        @Bean
        Object caller() {
            throw new AssertionError("This bean could have made a call");
        }
    }
}
