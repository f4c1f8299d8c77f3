package io.gossipdiscovery.spring.verifiednames;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encodes an instance's host and the requested service as a single host name that cannot be
 * resolved (RFC 6761, section 6.4). This carries the service name from the load balancer to the
 * code that opens the connection, because the URL is the only thing that every HTTP client passes
 * along.
 */
record MaskedHost(String service, String host) {
    /**
     * The suffix of every placeholder host name that this class creates. Its random part prevents
     * an attacker from forging such a name, for example in a hyperlink.
     */
    private static final String SUFFIX = "." + UUID.randomUUID() + ".needs-name-check.invalid";

    private static final Pattern IN_TEXT =
            Pattern.compile("[0-9a-f]++\\.((?:[0-9a-f]{2})++)" + Pattern.quote(SUFFIX));

    /** Decodes a masked host name, or returns null if the name is not masked. */
    static @Nullable MaskedHost parse(@Nullable String masked) {
        if (masked == null || !masked.endsWith(SUFFIX)) {
            return null;
        }
        String[] parts = masked.split("\\.", 3);
        return new MaskedHost(decode(parts[0]), decode(parts[1]));
    }

    static boolean isIn(String text) {
        return text.contains(SUFFIX);
    }

    /**
     * Replaces each placeholder host name in the text with the real host that it encodes. Used for
     * exception messages and metric tags.
     */
    static String unmaskAll(String text) {
        return IN_TEXT.matcher(text)
                .replaceAll(it -> Matcher.quoteReplacement(decode(it.group(1))));
    }

    String masked() {
        return encode(service.toLowerCase(Locale.ROOT)) + "." + encode(host) + SUFFIX;
    }

    /**
     * Returns the URL with the scheme {@code https} and the real host. Percent-encoding is
     * preserved.
     */
    URI unmask(URI url) {
        String address = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return URI.create("https://" + address + port + url.getRawPath() + query);
    }

    private static String encode(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
    }
}
