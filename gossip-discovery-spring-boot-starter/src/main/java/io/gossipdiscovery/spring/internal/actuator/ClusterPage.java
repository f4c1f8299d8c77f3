package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.internal.common.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.function.SingletonSupplier;

/**
 * HTML page served at {@code /actuator/gossip}. Scripts and styles are inlined, so the endpoint
 * needs no other URLs.
 *
 * <p>Each {@code [[name]]} in {@code page.html} is replaced by the file with this name. The build
 * makes one of these files, {@code bundle.js}, from the modules in {@code src/main/js}. The
 * Content-Security-Policy of the page allows only these scripts and styles, by their hashes.
 */
public final class ClusterPage {
    private static final Pattern FILE = Pattern.compile("\\[\\[([\\w/-]+\\.\\w+)]]");
    private static final String HASHES = "[[hashes]]";
    private static final Supplier<String> HTML = SingletonSupplier.of(() -> html(ClusterPage::read));

    private ClusterPage() {}

    /** Returns the page as HTML. It is put together when it is first requested. */
    public static String html() {
        return HTML.get();
    }

    static String html(UnaryOperator<String> files) {
        // A browser converts line endings to LF before it checks the hashes.
        String html = FILE.matcher(files.apply("page.html"))
                .replaceAll(it -> Matcher.quoteReplacement(files.apply(it.group(1))))
                .replace("\r\n", "\n");
        return html.replace(HASHES, "script-src " + hashes("script", html) + "; style-src " + hashes("style", html));
    }

    static String read(String file) {
        try (InputStream in = ClusterPage.class.getResourceAsStream("page/" + file)) {
            if (in == null) {
                throw new IllegalStateException("The cluster page lacks its file " + file
                        + ". If an IDE has built the starter, run 'mvn compile' once to bundle the page's scripts.");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the Content-Security-Policy hashes of all HTML elements with the given tag. */
    private static String hashes(String element, String html) {
        return Pattern.compile("<" + element + "[^>]*>(.*?)</" + element + ">", Pattern.DOTALL)
                .matcher(html)
                .results()
                .map(ClusterPage::hash)
                .collect(Collectors.joining(" "));
    }

    private static String hash(MatchResult element) {
        byte[] hash = Hashes.sha256(element.group(1).getBytes(StandardCharsets.UTF_8));
        return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
    }

    /** Includes the page's resources in native images. Registered in {@code aot.factories}. */
    static final class Hints implements RuntimeHintsRegistrar {
        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            String directory = ClusterPage.class.getPackageName().replace('.', '/') + "/page";
            hints.resources().registerPattern(directory + "/**");
        }
    }
}
