package io.gossipdiscovery.sites.internal;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the settings of one link as text, for a {@link SiteText}. */
record LinkText(Map<String, String> values) {
    static LinkText of(String site, Path keyFile) {
        return new LinkText(Map.of("site", site, "key-file", keyFile.toString()));
    }

    LinkText withUrls(List<URI> urls) {
        return with("url", urls);
    }

    LinkText withExport(List<String> services) {
        return with("export", services);
    }

    LinkText withImport(List<String> services) {
        return with("import", services);
    }

    LinkText withFailover(List<String> services) {
        return with("failover", services);
    }

    private LinkText with(String name, List<?> items) {
        return new LinkText(
                plus(values, name, items.stream().map(String::valueOf).collect(Collectors.joining(","))));
    }

    static Map<String, String> plus(Map<String, String> values, String name, String value) {
        Map<String, String> all = new HashMap<>(values);
        all.put(name, value);
        return all;
    }
}
