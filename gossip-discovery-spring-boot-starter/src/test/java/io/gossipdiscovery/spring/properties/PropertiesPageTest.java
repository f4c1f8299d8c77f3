package io.gossipdiscovery.spring.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.json.JsonParserFactory;

/**
 * Compares {@code docs/reference/properties.md} with the configuration metadata of the starter. To
 * write the table of the page again, run this test with {@code -Dproperties.rewrite=true}.
 */
class PropertiesPageTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Path PAGE = DOCS.resolve("reference/properties.md");
    private static final Path README = Path.of("../README.md");
    private static final String TABLE = "| property | default | meaning |\n|---|---|---|\n";
    private static final Pattern NAME = Pattern.compile("gossip\\.discovery(\\.[a-z][a-z-]*)+(?![a-z*])");

    /** The properties in these groups have no default of their own: the preset sets them. */
    private static final Pattern TIMING =
            Pattern.compile("gossip\\.discovery\\.(probe|suspicion|dissemination|sync)\\..*");

    /** The tables of the page. A property belongs to the last one that matches it. */
    private static final List<Pattern> SECTIONS = List.of(
            Pattern.compile(".*"),
            Pattern.compile(
                    ".*\\.(health|load-balancer(?!\\.(enabled|fallback))|shutdown|order|preset|security\\.mode)(\\..*)?"),
            TIMING,
            Pattern.compile("(?!.*\\.dissemination\\.(fan-out|interval|mode))" + TIMING));

    private final Map<String, Map<?, ?>> properties = properties();

    @Test
    void thePageListsAllProperties() throws IOException {
        String page = Files.readString(PAGE);
        Iterator<Pattern> sections = SECTIONS.iterator();
        String expected = Pattern.compile(Pattern.quote(TABLE) + "(\\|.*\\n)*")
                .matcher(page)
                .replaceAll(table -> Matcher.quoteReplacement(TABLE + rows(sections.next())));
        assertThat(sections).isExhausted();
        if (Boolean.getBoolean("properties.rewrite")) {
            Files.writeString(PAGE, expected);
        } else {
            assertThat(page).isEqualTo(expected);
        }
    }

    private String rows(Pattern section) {
        return properties.entrySet().stream()
                .filter(property -> sectionOf(property.getKey()) == section)
                .map(property -> row(property.getKey(), property.getValue()))
                .collect(Collectors.joining());
    }

    private static Pattern sectionOf(String name) {
        return SECTIONS.stream()
                .filter(it -> it.matcher(name).matches())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static String row(String name, Map<?, ?> property) {
        Object value = property.get("defaultValue");
        String cell = value == null ? " " : " `" + value + "` ";
        // The introduction of the last table says this for all of its rows.
        String meaning =
                property.get("description").toString().replace(" This property may change in any release.", "");
        return "| `" + name + "` |" + cell + "| " + meaning + " |\n";
    }

    @Test
    void otherPagesNameOnlyExistingProperties() throws IOException {
        try (Stream<Path> docs = Files.walk(DOCS)) {
            List<Path> pages = Stream.concat(docs.filter(it -> it.toString().endsWith(".md")), Stream.of(README))
                    .toList();
            assertThat(pages).hasSizeGreaterThan(5);
            for (Path page : pages) {
                assertThat(NAME.matcher(Files.readString(page)).results().map(MatchResult::group))
                        .as("%s", page)
                        .allMatch(this::exists);
            }
        }
    }

    /** Accepts a property, the prefix of several properties, and an entry of a map. */
    private boolean exists(String name) {
        return properties.keySet().stream().anyMatch(it -> it.equals(name) || it.startsWith(name + "."))
                || properties.entrySet().stream()
                        .filter(it -> it.getValue().get("type").toString().contains("Map<"))
                        .anyMatch(map -> name.startsWith(map.getKey() + "."));
    }

    @ParameterizedTest
    @MethodSource("presets")
    void descriptionsNameTheTimingsOfEachPreset(NodeConfig preset) {
        for (Map.Entry<String, Map<?, ?>> property : properties.entrySet()) {
            if (TIMING.matcher(property.getKey()).matches()) {
                assertThat((String) property.getValue().get("description"))
                        .as(property.getKey())
                        .contains(" " + text(value(preset, property.getKey())));
            }
        }
    }

    static Stream<NodeConfig> presets() {
        return Stream.of(NodeConfig.local(), NodeConfig.lan());
    }

    /** Returns the value of a property such as {@code gossip.discovery.suspicion.frozen-timeout}. */
    private static Object value(NodeConfig config, String name) {
        return config.get(config.tuning().keySet().stream()
                .filter(it -> name.equals(PREFIX + "." + it))
                .findAny()
                .orElseThrow());
    }

    /** Returns a value as the descriptions write it, such as "1.5 s" or "256,000". */
    private static String text(Object value) {
        if (value instanceof Duration time) {
            long millis = time.toMillis();
            return millis < 1_000
                    ? millis + " ms"
                    : millis < 60_000
                            ? BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + " s"
                            : millis < 3_600_000 ? millis / 60_000 + " min" : millis / 3_600_000 + " h";
        }
        return value instanceof Number number
                ? String.format(Locale.ROOT, "%,d", number.longValue())
                : value.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads the properties of this starter, sorted by name. */
    private static Map<String, Map<?, ?>> properties() {
        Map<String, Map<?, ?>> properties = new TreeMap<>();
        try (InputStream in =
                GossipDiscoveryProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Object all = JsonParserFactory.getJsonParser().parseMap(json).get("properties");
            for (Object entry : (List<?>) all) {
                Map<?, ?> property = (Map<?, ?>) entry;
                String name = (String) property.get("name");
                if (name.startsWith(PREFIX + ".")) {
                    properties.put(name, property);
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return properties;
    }
}
