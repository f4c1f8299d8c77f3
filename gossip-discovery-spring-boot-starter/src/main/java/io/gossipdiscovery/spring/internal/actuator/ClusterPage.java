package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.internal.common.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * HTML page served at {@code /actuator/gossip}. Scripts and styles are inlined, so the endpoint
 * needs no other URLs.
 *
 * <p>Each {@code [[name]]} in {@code page.html} is replaced by the file with this name, and {@code
 * [[main.js]]} by that module with all that it imports. The Content-Security-Policy of the page
 * allows only these scripts and styles, by their hashes.
 */
final class ClusterPage {
    private static final Pattern FILE = Pattern.compile("\\[\\[([\\w/-]+\\.\\w+)]]");
    private static final String HASHES = "[[hashes]]";
    private static final String MAIN_MODULE = "main.js";

    private ClusterPage() {}

    /** Returns the page as HTML. Reads its files each time. */
    static String html() {
        return html(ClusterPage::read);
    }

    static String html(UnaryOperator<String> files) {
        // A browser converts line endings to LF before it checks the hashes.
        String html = FILE.matcher(files.apply("page.html"))
                .replaceAll(it -> Matcher.quoteReplacement(content(it.group(1), files)))
                .replace("\r\n", "\n");
        return html.replace(HASHES, "script-src " + hashes("script", html) + "; style-src " + hashes("style", html));
    }

    private static String content(String file, UnaryOperator<String> files) {
        return file.equals(MAIN_MODULE) ? JavaScriptBundler.link(file, files) : files.apply(file);
    }

    static String read(String file) {
        try (InputStream in = ClusterPage.class.getResourceAsStream("page/" + file)) {
            if (in == null) {
                throw new IllegalStateException("The jar lacks page/" + file);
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
