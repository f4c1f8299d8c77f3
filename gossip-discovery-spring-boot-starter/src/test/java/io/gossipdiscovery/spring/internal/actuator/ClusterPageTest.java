package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterPageTest {
    private final String html = ClusterPage.html();

    @Test
    void isOneFile() {
        assertThat(html)
                .contains(ClusterPage.read("page.css"), ClusterPage.read("bundle.js"))
                .doesNotContain("<script src", "<link rel=\"stylesheet\"")
                .doesNotContain("@import")
                .doesNotContainPattern("\\[\\[[\\w/.-]+]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bundle.js", "lib/preact.js", "lib/htm.js"})
    void noScriptChangesWhereItsElementEnds(String file) {
        assertThat(ClusterPage.read(file)).doesNotContainIgnoringCase("</script", "<!--");
    }

    @Test
    void isBuiltOnlyOnce() {
        assertThat(ClusterPage.html()).isSameAs(html);
    }

    @Test
    void saysHowToMakeAMissingFile() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ClusterPage.read("missing.js"))
                .withMessageContainingAll("missing.js", "mvn compile");
    }

    @Test
    void allowsOnlyItsOwnScriptsAndStyles() {
        assertThat(html)
                .containsPattern("default-src 'none'; .*"
                        + "script-src( 'sha256-[^']{44}'){3}; "
                        + "style-src 'sha256-[^']{44}'\"");
    }

    @Test
    void isTheSameIfItsFilesHaveWindowsLineEndings() {
        assertThat(ClusterPage.html(file -> ClusterPage.read(file).replace("\n", "\r\n")))
                .isEqualTo(html);
    }

    @Test
    void isSmallerThan50KilobytesCompressed() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(html.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(compressed.size()).isLessThan(50_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib/preact.js", "lib/htm.js"})
    void containsTheLibraryAsPublished(String file) throws Exception {
        byte[] library = ClusterPage.read(file).getBytes(StandardCharsets.UTF_8);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(library);
        assertThat(ClusterPage.read("lib/preact-htm.LICENSE"))
                .contains("SHA-256: " + HexFormat.of().formatHex(hash));
    }
}
