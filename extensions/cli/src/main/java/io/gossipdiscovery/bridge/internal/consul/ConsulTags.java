package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.model.Instance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads Consul's tags from the metadata {@code tag.0}, {@code tag.1} and so on. */
public final class ConsulTags {
    private static final String PREFIX = "tag.";
    private static final Pattern NAME = Pattern.compile("tag\\.\\d{1,9}");

    private ConsulTags() {}

    /**
     * Returns the instance's Consul tags in the order of their metadata keys: {@code tag.0}, {@code
     * tag.1} and so on.
     */
    public static List<String> of(Instance instance) {
        return instance.metadata().entrySet().stream()
                .filter(it -> isTag(it.getKey()))
                .sorted(Comparator.comparingInt(it -> number(it.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns whether the list contains the tag, ignoring case as Consul does. */
    public static boolean has(List<String> tags, String tag) {
        return tags.stream().anyMatch(tag::equalsIgnoreCase);
    }

    /** Returns whether a metadata entry with this name is a tag. */
    public static boolean isTag(String name) {
        return name.startsWith(PREFIX) && NAME.matcher(name).matches();
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(PREFIX.length()));
    }
}
