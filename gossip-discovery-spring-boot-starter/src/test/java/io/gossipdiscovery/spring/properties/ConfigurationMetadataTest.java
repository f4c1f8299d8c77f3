package io.gossipdiscovery.spring.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.util.StreamUtils;

/** Checks the metadata by which IDEs complete and describe the properties. */
class ConfigurationMetadataTest {
    private static final Map<String, String> DESCRIPTIONS = descriptions();

    @Test
    void everyPropertyIsDescribed() {
        List<String> names = new ArrayList<>();
        collect(GossipDiscoveryProperties.PREFIX, GossipDiscoveryProperties.class, names);

        assertThat(names).hasSizeGreaterThan(30);
        assertThat(DESCRIPTIONS).containsKeys(names.toArray(String[]::new));
        assertThat(DESCRIPTIONS.values()).allSatisfy(text -> assertThat(text).endsWith("."));
    }

    @Test
    void theDefaultConstructorHasTheDefaultProperties() {
        assertThat(new GossipDiscoveryProperties()).isEqualTo(Settings.of());
    }

    @Test
    void timingsHaveTheNamesOfTheCore() {
        List<String> names = new ArrayList<>();
        collect("probe", GossipDiscoveryProperties.Probe.class, names);
        collect("suspicion", GossipDiscoveryProperties.Suspicion.class, names);
        collect("dissemination", GossipDiscoveryProperties.Dissemination.class, names);
        collect("sync", GossipDiscoveryProperties.Sync.class, names);

        assertThat(NodeConfig.lan().sharedSettings()).containsKeys(names.toArray(String[]::new));
    }

    private static void collect(String prefix, Class<?> type, List<String> names) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name = prefix + "." + dashed(component.getName());
            if (component.getType().isRecord()) {
                collect(name, component.getType(), names);
            } else {
                names.add(ConfigurationPropertyName.of(name).toString());
            }
        }
    }

    private static String dashed(String name) {
        return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static Map<String, String> descriptions() {
        Map<String, String> descriptions = new TreeMap<>();
        Map<String, Object> metadata =
                JsonParserFactory.getJsonParser().parseMap(read("/META-INF/spring-configuration-metadata.json"));
        for (Object entry : (List<?>) metadata.get("properties")) {
            Map<?, ?> property = (Map<?, ?>) entry;
            descriptions.put((String) property.get("name"), (String) property.get("description"));
        }
        return descriptions;
    }

    private static String read(String resource) {
        try (InputStream in = GossipDiscoveryProperties.class.getResourceAsStream(resource)) {
            return StreamUtils.copyToString(in, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
