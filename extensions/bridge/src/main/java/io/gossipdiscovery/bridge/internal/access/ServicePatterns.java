package io.gossipdiscovery.bridge.internal.access;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Matches service names against patterns such as {@code stock-*}, in which {@code *} stands for any
 * text. Matching ignores case. Immutable.
 */
public final class ServicePatterns {
    public static final ServicePatterns NONE = new ServicePatterns(List.of());
    public static final ServicePatterns ALL = new ServicePatterns(List.of("*"));

    private final List<Pattern> patterns;

    public ServicePatterns(List<String> names) {
        patterns = names.stream().map(ServicePatterns::compile).toList();
    }

    private static Pattern compile(String name) {
        String regex =
                Arrays.stream(name.strip().split("\\*", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*"));
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    public boolean matches(String service) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(service).matches());
    }
}
