package io.gossipdiscovery.conversations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Short examples of the protocol as text, in {@code src/test/resources/conversations}. If the
 * protocol behaves differently, {@code -Dconversations.rewrite=true} updates the files. Read the
 * differences before you commit them.
 */
class ConversationsTest {
    private static final Path FOLDER = Path.of("src/test/resources/conversations");

    @ParameterizedTest
    @MethodSource("files")
    void theProtocolBehavesAsDescribed(Path file) throws IOException {
        List<String> expected = Files.readAllLines(file);
        List<String> actual = Conversation.of(expected).run().text();
        if (Boolean.getBoolean("conversations.rewrite")) {
            Files.write(file, actual);
            return;
        }
        assertThat(actual)
                .as("%s; -Dconversations.rewrite updates it", file.getFileName())
                .containsExactlyElementsOf(expected);
    }

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(f -> f.toString().endsWith(".txt")).sorted().toList().stream();
        }
    }
}
