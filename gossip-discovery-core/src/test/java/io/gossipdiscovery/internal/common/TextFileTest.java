package io.gossipdiscovery.internal.common;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    private static final String MARK = "\uFEFF";

    @TempDir
    Path directory;

    @Test
    void allFormsOfALocationNameTheSameFile() throws IOException {
        Path file = Files.writeString(directory.resolve("my keys"), "text");

        assertThat(List.of(
                        file.toString(),
                        " " + file + "\n",
                        "file:" + file,
                        file.toUri().toString()))
                .allSatisfy(it -> assertThat(read(it)).isEqualTo("text"));
    }

    @Test
    void aResourceIsFoundWithAndWithoutASlash() {
        assertThat(read("classpath:wire/0.1.0.txt")).isNotBlank().isEqualTo(read("classpath:/wire/0.1.0.txt"));
        assertThatThrownBy(() -> read("classpath:absent")).hasMessageStartingWith("Cannot read the file");
    }

    @Test
    void concatenatedFilesLoseAllTheirByteOrderMarks() throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), MARK + "old\n" + MARK + "new\n");

        assertThat(read(file.toString())).isEqualTo("old\nnew\n");
    }

    @Test
    void whatPowerShellWritesIsRefusedWithTheFix() throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), MARK + "UP\r\n", UTF_16LE);

        assertThatThrownBy(() -> read(file.toString())).hasMessageContainingAll("not UTF-8", "-Encoding utf8");
    }

    @Test
    void theLimitIsOneMebibyte() throws IOException {
        Path file = Files.writeString(directory.resolve("seeds"), "x".repeat(1 << 20));
        assertThat(read(file.toString())).hasSize(1 << 20);

        Files.writeString(file, "x".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> read(file.toString())).hasMessageContaining("more than 1 MiB");
    }

    @Test
    void anErrorDoesNotShowTheName() {
        assertThatThrownBy(() -> read("top-secret"))
                .hasMessageNotContaining("top-secret")
                .hasNoCause();
    }

    private static String read(String location) {
        return new TextFile(location, "the file").read();
    }
}
