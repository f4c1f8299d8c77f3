package io.gossipdiscovery.internal.common;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Masks the secrets in metadata and labels that are displayed to people or to Prometheus. What a program reads for
 * discovery must not pass through here, because Spring Boot Admin, for example, logs in with {@code user.password}.
 */
public final class Secrets {
    private static final String MASK = "******";

    /** The end of a secret's name. Only a number or a format may follow a short word, because of names such as {@code author}. */
    private static final String NAME = "(?i)(?:(?:passw|passphrase|secret|token|credential|authorization)[^=&;?]*+"
            + "|(?:keys?|pwd?|pass|auth|jwt|cookies?|sig|signature)(?:[-._\\[]?(?:\\d++]?|pem))?)";

    private static final Pattern SECRET_NAME = Pattern.compile(NAME + "$");

    /**
     * A parameter with such a name, or the user and password of a URL, also in Oracle's form. The user may be a token, and
     * people do not always escape the password, so nobody can tell where the secret ends.
     */
    private static final Pattern SECRET_VALUE =
            Pattern.compile(NAME + "=[^&;]|//(?:[^/:\\s\\[]*+:(?!\\d+/)\\S*|[^/\\s]+)@|jdbc:oracle:\\w+:[^@]++@");

    /** A large cluster has the same few names thousands of times. */
    private static final Map<String, Boolean> IS_SECRET_NAME = Collections.synchronizedMap(new LruMap<>(1024));

    private Secrets() {}

    /** Returns a sorted copy in which each value with a secret is replaced by asterisks. */
    public static Map<String, String> mask(Map<String, String> entries) {
        Map<String, String> masked = new TreeMap<>(entries);
        masked.replaceAll((name, value) -> isSecret(name, value) ? MASK : value);
        return masked;
    }

    private static boolean isSecret(String name, String value) {
        boolean mayHaveSecret = value.indexOf('=') >= 0 || value.indexOf('@') >= 0;
        return IS_SECRET_NAME.computeIfAbsent(
                        name, it -> SECRET_NAME.matcher(it).find())
                || (mayHaveSecret && SECRET_VALUE.matcher(value).find());
    }
}
