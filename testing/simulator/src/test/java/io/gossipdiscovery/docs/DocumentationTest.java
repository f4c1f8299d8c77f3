package io.gossipdiscovery.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the links of all pages, and that each code block that users copy is tested,
 * as testing/README.md describes.
 */
class DocumentationTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^(?: *<!-- ([a-z ]+): ([^\n]+) -->\n)? *```(\\w*)\n(.*?)^ *```$");
    private static final Pattern LINK =
            Pattern.compile("(?:]\\(|src=\"|srcset=\")(?!\\w+:)([^)\"#\\s]*)(?:#([^)\"]+))?[)\"]");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
    private static final Pattern DEPENDENCY =
            Pattern.compile("(<groupId>[^<]+</groupId><artifactId>[^<]+</artifactId>)(<version>[^<]+</version>)?");

    private static List<Path> files;

    @BeforeAll
    static void findFiles() {
        files = filesIn(ROOT.toFile()).map(File::toPath).sorted().toList();
    }

    private static Stream<File> filesIn(File directory) {
        return Stream.of(directory.listFiles())
                .filter(it -> !it.getName().matches("target|node_modules|\\.git"))
                .flatMap(it -> it.isDirectory() ? filesIn(it) : Stream.of(it));
    }

    static Stream<Path> pages() {
        return files.stream().filter(it -> it.toString().endsWith(".md"));
    }

    static Stream<Path> guides() {
        return pages().filter(it -> Stream.of("README.md", "SECURITY.md", "docs/guide", "docs/extensions")
                .anyMatch(place -> it.startsWith(ROOT.resolve(place))));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void eachLinkLeadsToAFileAndAHeading(Path page) {
        assertThat(LINK.matcher(prose(page))
                        .results()
                        .filter(link -> !exists(page, link))
                        .map(MatchResult::group))
                .as("broken links in %s", page)
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("guides")
    void eachCodeBlockIsTested(Path page) {
        for (MatchResult block : BLOCK.matcher(read(page)).results().toList()) {
            String marker = block.group(2);
            String code = block.group(4);
            switch (block.group(1) == null ? block.group(3) : block.group(1)) {
                case "text", "mermaid", "not run" -> {}
                case "xml" -> assertDependenciesAreBuilt(code);
                case "from" ->
                    assertThat(compact(read(ROOT.resolve(marker))).contains(compact(code)))
                            .as("%s contains this block of %s:%n%s", marker, page, code)
                            .isTrue();
                case "test" ->
                    Stream.of(marker.split(", "))
                            .forEach(test -> assertThat(files.stream().filter(it -> it.endsWith(test + ".java")))
                                    .as("the test %s, named in %s", test, page)
                                    .hasSize(1));
                default -> fail("This block of %s has no marker:%n%s", page, code);
            }
        }
    }

    /**
     * A dependency must occur in a POM of this build, and one of ours must have the latest version
     * in the changelog.
     */
    private static void assertDependenciesAreBuilt(String xml) {
        String poms = files.stream()
                .filter(it -> it.endsWith("pom.xml"))
                .map(it -> compact(read(it)))
                .collect(Collectors.joining());
        String release =
                read(ROOT.resolve("CHANGELOG.md")).replaceFirst("(?s).*?\n## (\\d\\S+).*", "<version>$1</version>");
        List<MatchResult> dependencies =
                DEPENDENCY.matcher(compact(xml)).results().toList();
        assertThat(dependencies).as(xml).isNotEmpty();
        for (MatchResult dependency : dependencies) {
            // Our own modules inherit their group.
            String name = dependency.group(1).replace("<groupId>io.gossipdiscovery</groupId>", "");
            assertThat(poms.contains(name)).as("a POM contains %s", name).isTrue();
            if (dependency.group(2) != null && name.contains("gossip-discovery")) {
                assertThat(dependency.group(2)).isEqualTo(release);
            }
        }
    }

    private static boolean exists(Path page, MatchResult link) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        return Files.exists(target) && (link.group(2) == null || anchors(target).anyMatch(link.group(2)::equals));
    }

    /** Returns the anchors that GitHub generates for the headings of a page. */
    private static Stream<String> anchors(Path page) {
        return HEADING.matcher(prose(page))
                .results()
                .map(it -> it.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
    }

    private static String prose(Path page) {
        return BLOCK.matcher(read(page)).replaceAll("");
    }

    private static String compact(String text) {
        return text.replaceAll("\\s+", "");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
