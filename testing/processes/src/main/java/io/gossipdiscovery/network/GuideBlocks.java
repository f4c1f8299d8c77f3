package io.gossipdiscovery.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code blocks of the documentation whose marker names a given test class, on whichever page they are. */
public final class GuideBlocks {
    private static final Path ROOT = Path.of("../..");

    /** A marker, its block, and the sample output if that follows directly. */
    private static final Pattern BLOCK =
            Pattern.compile("<!-- test: ([^\n]+) -->\n```\\w+\n(.*?)```\n(?:\n```text\n(.*?)```)?", Pattern.DOTALL);

    /** What differs between runs: times, durations, generated ids and those of keys. */
    private static final Pattern VARIABLE =
            Pattern.compile("[\\d-]{10}T[\\d:.]+Z|[\\d.]+ ms|(?<=-)[0-9a-f]{8}\\b|\"[0-9a-f]{2}\"");

    private final List<Block> blocks;
    private final Set<Block> used = ConcurrentHashMap.newKeySet();

    /**
     * A code block.
     *
     * @param sample the output that the page shows for it, or empty. "..." stands for any text
     */
    public record Block(String text, String sample) {
        /** Fails unless the output contains each line of the sample. */
        public void assertSampleIsIn(String output) {
            List<String> lines = output.lines().map(GuideBlocks::normalize).toList();
            for (String expected : sample.lines().filter(it -> !it.isBlank()).toList()) {
                String pattern = Stream.of(normalize(expected).split(" ?\\.{3} ?", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*"));
                if (lines.stream().noneMatch(line -> line.matches(pattern))) {
                    throw new AssertionError(
                            "The guide shows '%s', but%n%sprinted:%n%s".formatted(expected, text, output));
                }
            }
        }
    }

    public GuideBlocks(Class<?> test) {
        blocks = pages().flatMap(page -> BLOCK.matcher(page).results())
                .filter(it -> List.of(it.group(1).split(", ")).contains(test.getSimpleName()))
                .map(it -> new Block(it.group(2), Objects.toString(it.group(3), "")))
                .toList();
    }

    private static Stream<String> pages() {
        List<String> pages = new ArrayList<>();
        for (String folder : List.of(".", "docs/guide", "docs/extensions")) {
            try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
                for (Path page : files.filter(it -> it.toString().endsWith(".md"))
                        .sorted()
                        .toList()) {
                    pages.add(Files.readString(page));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return pages.stream();
    }

    public List<Block> all() {
        return blocks;
    }

    /** Returns the first block that contains a text, and counts it as used. */
    public Block block(String part) {
        Block block = blocks.stream()
                .filter(it -> it.text.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No block contains: " + part));
        used.add(block);
        return block;
    }

    /** Fails if a page names the test above a block that the test has not asked for. */
    public void assertAllBlocksUsed() {
        List<String> unused = blocks.stream()
                .filter(it -> !used.contains(it))
                .map(Block::text)
                .toList();
        if (!unused.isEmpty()) {
            throw new AssertionError("These blocks were not run:\n" + String.join("\n", unused));
        }
    }

    private static String normalize(String line) {
        return VARIABLE.matcher(line).replaceAll("*").replaceAll("\\s+", " ").strip();
    }
}
