package io.gossipdiscovery.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the boundary between the starter and its extensions, by reading their sources. */
class ExtensionsTest {

    private static final Path STARTER = Path.of("../gossip-discovery-spring-boot-starter");
    private static final Path EXTENSIONS = Path.of("../extensions");

    @ParameterizedTest
    @ValueSource(strings = {"migration", "spring-boot-admin"})
    void anExtensionUsesOnlyTheApiAndTheExtensionPoints(String module) throws IOException {
        Path directory = EXTENSIONS.resolve(module);

        assertThat(filesWith("io\\.gossipdiscovery\\.spring\\.internal", directory)).isEmpty();
        assertThat(STARTER.resolve("pom.xml"))
                .content()
                .doesNotContain("gossip-discovery-" + module);
        // Otherwise, an application on Spring Boot 3 would get the starter for Spring Boot 4.
        assertThat(directory.resolve("pom.xml"))
                .content()
                .containsPattern(
                        "gossip-discovery-spring-boot-starter</artifactId>\\s*<optional>true");
    }

    /** {@link ArchitectureTest} gives the reasons for these rules. */
    @ParameterizedTest
    @ValueSource(strings = {"migration", "spring-boot-admin"})
    void anExtensionFollowsTheRulesOfTheStarter(String module) throws IOException {
        Path directory = EXTENSIONS.resolve(module);

        assertThat(
                        filesWith(
                                "@Autowired|\\b(completeOnTimeout|orTimeout|delayedExecutor|sleep|commonPool|parallel|parallelStream|\\w+Async)\\(",
                                directory))
                .isEmpty();
        assertThat(filesWith("io\\.netty", directory)).isEmpty();
    }

    @Test
    void theArchitectureGivesAReasonForEachPostProcessorAndProxy() throws IOException {
        String page = Files.readString(Path.of("../ARCHITECTURE.md"));
        List<String> rows =
                page.substring(page.indexOf("### Post-processors"))
                        .lines()
                        .dropWhile(line -> !line.startsWith("| `"))
                        .takeWhile(line -> line.startsWith("|"))
                        .toList();

        assertThat(classesIn(rows.stream()))
                .containsExactlyInAnyOrderElementsOf(
                        filesWith("Bean\\w*PostProcessor|ProxyFactory", STARTER, EXTENSIONS));
        assertThat(classesIn(rows.stream().filter(row -> row.contains("| Proxy"))))
                .containsExactlyInAnyOrderElementsOf(
                        filesWith("ProxyFactory", STARTER, EXTENSIONS));
    }

    private static List<String> classesIn(Stream<String> rows) {
        return rows.map(row -> row.split("\\|")[1])
                .flatMap(cell -> Pattern.compile("\\w+").matcher(cell).results())
                .map(MatchResult::group)
                .toList();
    }

    /** Returns the names of the main classes whose source matches the expression. */
    private static List<String> filesWith(String expression, Path... directories)
            throws IOException {
        Map<Path, String> sources = new TreeMap<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(ExtensionsTest::isMainSource).toList()) {
                    sources.put(file, Files.readString(file));
                }
            }
        }
        assertThat(sources).isNotEmpty();
        Pattern pattern = Pattern.compile(expression);
        return sources.keySet().stream()
                .filter(file -> pattern.matcher(sources.get(file)).find())
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .toList();
    }

    private static boolean isMainSource(Path file) {
        return file.toString().replace('\\', '/').matches(".*/src/main/java/.*\\.java");
    }
}
