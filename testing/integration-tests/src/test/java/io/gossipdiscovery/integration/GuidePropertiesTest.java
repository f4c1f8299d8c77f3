package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

/**
 * Binds the application settings that the README and the guides show. It runs on Spring Boot 3 and
 * 4.
 */
@Tag("integration")
class GuidePropertiesTest {
    /** The guides use a comment to mark a line that applies to only one version of Spring Boot. */
    private static final String LINE_FOR_OTHER_VERSION =
            "(?m)^.*#.*Spring Boot " + (BootLine.IS_BOOT_3 ? 4 : 3) + ".*$";

    /** Libraries that are not on this class path. The registry tests use their settings. */
    private static final String OTHER_LIBRARIES = "spring\\.cloud\\.(consul|config)\\..*";

    private static final List<ConfigurationPropertyName> KNOWN = new ArrayList<>();

    @BeforeAll
    static void readTheMetadataOfAllLibraries() throws IOException {
        String name = "META-INF/spring-configuration-metadata.json";
        List<URL> files =
                Collections.list(GuidePropertiesTest.class.getClassLoader().getResources(name));
        for (URL file : files) {
            try (InputStream json = file.openStream()) {
                JsonPath.<List<String>>read(json, "$.properties[?(!@.deprecation)].name")
                        .forEach(it -> KNOWN.add(ConfigurationPropertyName.adapt(it, '.')));
            }
        }
    }

    static List<String> blocks() {
        return new GuideBlocks(GuidePropertiesTest.class)
                .all().stream()
                        .map(it -> it.text().replaceAll(LINE_FOR_OTHER_VERSION, ""))
                        .toList();
    }

    @ParameterizedTest
    @MethodSource("blocks")
    void eachSettingExists(String yaml) throws IOException {
        assertThat(load(yaml).getPropertyNames())
                .isNotEmpty()
                .filteredOn(name -> !name.matches(OTHER_LIBRARIES))
                .allMatch(GuidePropertiesTest::isKnown);
    }

    /** Each block is added to the settings for several machines, as a reader would add it. */
    @ParameterizedTest
    @MethodSource("blocks")
    void aNodeAcceptsTheValues(String yaml, @TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("cluster.key"), "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
        MockEnvironment environment =
                new MockEnvironment().withProperty("gossip.discovery.security.key-file", key.toString());
        environment
                .getPropertySources()
                .addLast(load(yaml.replace("com.example", getClass().getPackageName())));
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("machines", Map.of("gossip.discovery.bind.address", "0.0.0.0")));

        NodeConfig config =
                ConfigMapping.toConfig(GossipDiscoveryProperties.current(environment), new InetUtilsProperties());

        assertThat(config.cluster()).isEqualTo(environment.getProperty("gossip.discovery.cluster", "default"));
    }

    private static boolean isKnown(String setting) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(setting, '.');
        return KNOWN.stream().anyMatch(it -> it.equals(name) || it.isAncestorOf(name));
    }

    private static MapPropertySource load(String yaml) throws IOException {
        List<PropertySource<?>> documents = new YamlPropertySourceLoader()
                .load("guide", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)));
        assertThat(documents).hasSize(1);
        return (MapPropertySource) documents.get(0);
    }
}
