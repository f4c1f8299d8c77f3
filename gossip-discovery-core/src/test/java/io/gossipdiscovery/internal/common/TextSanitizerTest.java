package io.gossipdiscovery.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextSanitizerTest {
    @ParameterizedTest
    @ValueSource(strings = {"0000", "000a", "000d", "001b", "0085", "009b", "2028", "202e", "d800"})
    void lineBreaksAndControlCharactersAreEscaped(String hex) {
        String text = "a" + (char) Integer.parseInt(hex, 16) + "b";

        assertThat(TextSanitizer.of(text)).isEqualTo("a\\u" + hex + "b");
    }

    @Test
    void otherTextStaysAsItIs() {
        assertThat(TextSanitizer.of("Größe 注文 🙂 a\\b")).isEqualTo("Größe 注文 🙂 a\\b");
    }

    @Test
    void longValuesAreCut() {
        assertThat(TextSanitizer.of("x".repeat(65_000))).isEqualTo("x".repeat(300) + "...");
        assertThat(TextSanitizer.escape("x".repeat(65_000))).hasSize(65_000);
    }
}
