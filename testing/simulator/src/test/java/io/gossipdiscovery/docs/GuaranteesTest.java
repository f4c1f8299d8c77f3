package io.gossipdiscovery.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each promise in {@code docs/internals/guarantees.md} names tests as {@code Class#method}. */
class GuaranteesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path GUARANTEES = ROOT.resolve("docs/internals/guarantees.md");
    private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");

    @Test
    void eachGuaranteeNamesTestsThatExistAndRun() throws IOException {
        List<Path> sources = testSources();
        String[] guarantees = Files.readString(GUARANTEES).split("(?m)^## ");
        assertThat(guarantees).hasSizeGreaterThan(10);
        for (int i = 1; i < guarantees.length; i++) {
            Matcher test = TEST.matcher(guarantees[i]);
            assertThat(test.find()).as("names a test: %s", guarantees[i]).isTrue();
            do {
                assertThat(isEnabled(sources, test.group(1), test.group(2)))
                        .as(test.group())
                        .isTrue();
            } while (test.find());
        }
    }

    /** Whether a test method exists, and neither it nor its class is disabled. */
    private static boolean isEnabled(List<Path> sources, String className, String method) throws IOException {
        for (Path file : sources) {
            String source = file.endsWith(className + ".java") ? Files.readString(file) : "";
            int at = source.indexOf(" void " + method + "(");
            if (at >= 0) {
                String annotations = source.substring(source.lastIndexOf("\n\n", at), at);
                String beforeClass = source.substring(0, source.indexOf("class "));
                return annotations.matches("(?s).*@(Test|ParameterizedTest|RandomSeeds)\\b.*")
                        && !(beforeClass + annotations).contains("@Disabled");
            }
        }
        return false;
    }

    private static List<Path> testSources() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> file.toString().replace('\\', '/').contains("/src/test/"))
                    .toList();
        }
    }
}
