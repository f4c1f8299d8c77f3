package io.gossipdiscovery.internal.common;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Masks the secrets in metadata and labels that are displayed to people or to Prometheus. What a program reads for
 * discovery must not pass through here, because Spring Boot Admin, for example, logs in with {@code user.password}.
 */
public final class Secrets {
    private static final String MASK = "******";

    /** The end of a secret's name. The short words must come last, because of names such as {@code author}. */
    private static final String NAME =
            "(?i)(?:(?:passw|passphrase|secret|token|credential|authorization)[^=&;?]*+|keys?|pwd|pass|auth)";

    private static final Pattern SECRET_NAME = Pattern.compile(NAME + "$");

    /** A parameter, such as the one in {@code jdbc:postgresql://db/shop?password=x}. */
    private static final Pattern PARAMETER = Pattern.compile("(" + NAME + "=)[^&;]+");

    /** The user and password of a URL. The user may be a token, and people do not always escape the password. */
    private static final Pattern USER_INFO = Pattern.compile("//(?:[^/:\\s\\[]*+:(?!\\d+/)\\S*|[^/\\s]+)@");

    private Secrets() {}

    /** Returns a sorted copy in which each secret is replaced by asterisks. */
    public static Map<String, String> mask(Map<String, String> entries) {
        Map<String, String> masked = new TreeMap<>(entries);
        masked.replaceAll((name, value) -> SECRET_NAME.matcher(name).find() ? MASK : maskUrls(value));
        return masked;
    }

    private static String maskUrls(String value) {
        String withoutUser = USER_INFO.matcher(value).replaceAll("//" + MASK + "@");
        return PARAMETER.matcher(withoutUser).replaceAll("$1" + MASK);
    }
}
