package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.sites.LinkConfig;
import io.gossipdiscovery.bridge.sites.SitesConfig;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings of links as text: the options of an agent, or the properties of Spring. A list has
 * commas.
 *
 * @param site the values of {@link #SITE_NAMES}
 * @param links for each link the values of {@link #LINK_NAMES}
 */
public record SitesText(Map<String, String> site, List<Map<String, String>> links) {
    public static final List<String> SITE_NAMES = List.of("name", "listen", "address");
    public static final List<String> LINK_NAMES =
            List.of("site", "url", "key-file", "export", "import", "fail-over");

    /** Returns whether nothing is set. */
    public boolean isEmpty() {
        return links.isEmpty() && site.values().stream().allMatch(String::isBlank);
    }

    /** Converts and checks the settings, or throws a {@link BridgeSettingException}. */
    public SitesConfig toConfig() {
        SitesConfig config = SitesConfig.of(text(site, "name"));
        if (!text(site, "listen").isEmpty()) {
            config = config.withListen(text(site, "listen"));
        }
        if (!text(site, "address").isEmpty()) {
            config = config.withAddress(text(site, "address"));
        }
        for (Map<String, String> link : links) {
            String name = text(link, "site");
            config =
                    config.withLink(
                            LinkConfig.of(name, keyFile(name, text(link, "key-file")))
                                    .withUrls(
                                            list(link, "url").stream().map(SitesText::url).toList())
                                    .withExport(list(link, "export"))
                                    .withImport(list(link, "import"))
                                    .withFailOver(list(link, "fail-over")));
        }
        SitesCheck.check(config);
        return config;
    }

    private static Path keyFile(String site, String text) {
        try {
            if (!text.isEmpty() || site.isEmpty()) {
                return Path.of(text);
            }
        } catch (InvalidPathException e) {
            // see below
        }
        throw new BridgeSettingException(
                "The link to %s needs {key-file}, with the same key in both sites. This command creates a key: openssl rand -base64 32"
                        .formatted(site));
    }

    /** An invalid text gives an empty URL, which the link refuses without quoting it. */
    private static URI url(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return URI.create("");
        }
    }

    private static String text(Map<String, String> values, String name) {
        return values.getOrDefault(name, "").strip();
    }

    private static List<String> list(Map<String, String> values, String name) {
        return Stream.of(text(values, name).split(","))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    /** Hides the values, which may have a secret by mistake. */
    @Override
    public String toString() {
        return "SitesText with " + links.size() + " links";
    }
}
