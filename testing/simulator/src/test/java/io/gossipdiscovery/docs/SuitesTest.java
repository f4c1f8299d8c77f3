package io.gossipdiscovery.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Maven selects tests by their tags and names, so a mistake in either would leave a test out of every suite. */
class SuitesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([^\"]*)\"\\)");
    private static final Pattern SUITE =
            Pattern.compile("(?m)^\\| `(\\w+)` \\|.*`(?:mvn verify (?:-Psuites )?-Dgroups=|\\.ci/run )\\1`");
    private static final Pattern TEST_METHOD =
            Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RandomSeeds|FuzzTest)\\b");

    /** The tags that may be added to that of a suite. testing/README.md explains them. */
    private static final List<String> OTHER_TAGS = List.of("slow", "linux", "boot3", "boot3-release", "aot", "release");

    private static List<String> suites;
    private static List<Path> sources;

    @BeforeAll
    static void findSuitesAndSources() {
        suites = matches(SUITE, read(ROOT.resolve("CONTRIBUTING.md")));
        sources = sourcesIn(ROOT.toFile())
                .filter(it -> pathOf(it).contains("/src/test/java/"))
                .toList();
    }

    @Test
    void theScriptRunsEachSuiteOfTheTable() {
        String script = read(ROOT.resolve(".ci/run"));
        assertThat(suites)
                .isNotEmpty()
                .allSatisfy(suite -> assertThat(script)
                        .withFailMessage(".ci/run does not run the suite %s", suite)
                        .containsPattern("(?m)^(timed|background|release)_suites=.*[( ]" + scriptName(suite) + "[ )]"));
    }

    @Test
    void theReferenceNamesTheOldestVersionsThatTheScriptTests() {
        String table = read(ROOT.resolve("docs/reference/starter.md"))
                .split("oldest tested version")[1]
                .split("\\R\\R")[0];

        assertThat(matches(Pattern.compile("(\\d+\\.[\\d.]+)"), table))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        matches(Pattern.compile("(?m)^oldest_\\w+=(.*)"), read(ROOT.resolve(".ci/run"))));
    }

    @Test
    void theGradleBuildOfTheGuideHasTheVersionsThatWeBuildWith() {
        Pattern versions = Pattern.compile("<spring-(?:boot|cloud).version>([^<]*)");

        assertThat(matches(
                        Pattern.compile("(?:boot' version '|cloud-dependencies:)([^']*)"),
                        read(ROOT.resolve("docs/guide/start.md"))))
                .hasSize(2)
                .isEqualTo(matches(versions, read(ROOT.resolve("pom.xml"))));
    }

    private static String scriptName(String suite) {
        return suite.equals("kubernetes") ? "kubernetes-all" : suite;
    }

    @Test
    void eachTagIsKnown() {
        assertThat(sources)
                .allSatisfy(source -> assertThat(matches(TAG, read(source)))
                        .as("the tags of %s, and those that CONTRIBUTING.md lists", source)
                        .isSubsetOf(Stream.concat(suites.stream(), OTHER_TAGS.stream())
                                .toList()));
    }

    @Test
    void eachTestClassOutsideTheOrdinaryBuildHasTheTagOfASuite() {
        assertThat(sources)
                .filteredOn(it -> pathOf(it).matches(".*/testing/(?!boot3)\\w+-tests/.*(Test|IT)\\.java"))
                .isNotEmpty()
                .allSatisfy(source -> assertThat(matches(TAG, read(source).split("(?m)^(\\w+ )*class ")[0]))
                        .as("the tags of the class %s", source)
                        .containsAnyElementsOf(suites));
    }

    /** Benchmarks and the pictures run only if somebody names them. */
    @Test
    void eachClassWithTestsHasANameThatMavenFinds() {
        assertThat(sources)
                .filteredOn(it -> !pathOf(it).matches(".*(Test|IT|Benchmark|/ShopTests|/Pictures)\\.java"))
                .filteredOn(it -> !read(it).contains("\nabstract class "))
                .noneMatch(it -> TEST_METHOD.matcher(read(it)).find());
    }

    private static Stream<Path> sourcesIn(File directory) {
        return Stream.of(directory.listFiles())
                .filter(it -> !it.getName().matches("target|node_modules|\\.git"))
                .flatMap(it -> it.isDirectory() ? sourcesIn(it) : Stream.of(it.toPath()))
                .filter(it -> it.toString().endsWith(".java"));
    }

    private static String pathOf(Path file) {
        return file.toString().replace('\\', '/');
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(it -> it.group(1)).toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
