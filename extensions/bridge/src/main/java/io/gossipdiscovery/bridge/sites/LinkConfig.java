package io.gossipdiscovery.bridge.sites;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.internal.link.Poll;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The settings of the link to one other site. Immutable: each {@code with} method returns a copy,
 * or throws a {@link BridgeSettingException}. Names of services may have any case. Each list has up
 * to 200 of them.
 */
public final class LinkConfig {
    private final String site;
    private final Path keyFile;
    private final List<URI> urls;
    private final List<String> exports;
    private final List<String> imports;
    private final List<String> failOver;

    private LinkConfig(
            String site,
            Path keyFile,
            List<URI> urls,
            List<String> exports,
            List<String> imports,
            List<String> failOver) {
        this.site = site;
        this.keyFile = keyFile;
        this.urls = urls;
        this.exports = exports;
        this.imports = imports;
        this.failOver = failOver;
    }

    /**
     * Returns the settings of a link that exports and imports nothing.
     *
     * @param site the name of the other site
     * @param keyFile has the keys of this pair of sites, each as 32 bytes in base64 on a line. The
     *     first one encrypts, and all are accepted. The node reads it again when it changes
     */
    public static LinkConfig of(String site, Path keyFile) {
        return new LinkConfig(
                checkSite("site", site),
                Objects.requireNonNull(keyFile, "keyFile"),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    static String checkSite(String setting, String name) {
        if (!SiteLink.isName(name)) {
            throw new BridgeSettingException(
                    "{%s} is '%s'. Write the name of a site, such as eu-1: up to 32 lower-case letters, digits and single hyphens, with a letter first."
                            .formatted(setting, name));
        }
        return name;
    }

    /**
     * Sets where the link nodes of the other site listen. Imports need this.
     *
     * @param urls such as {@code http://link.us.example.com:7950}, also with {@code https} or a
     *     path. If an address fails, the node uses the next one
     */
    public LinkConfig withUrls(List<URI> urls) {
        for (URI url : urls) {
            if (url.getHost() == null
                    || !String.valueOf(url.getScheme()).matches("https?")
                    || url.getPort() == 0
                    || url.getPort() > 65535
                    || url.getRawUserInfo() != null
                    || url.getRawQuery() != null) {
                throw new BridgeSettingException(
                        "{url} of the link to %s is wrong. Write one such as http://link.example.com:7950, without a password or a query."
                                .formatted(site));
            }
        }
        return new LinkConfig(site, keyFile, List.copyOf(urls), exports, imports, failOver);
    }

    /** Lets the other site import these services. */
    public LinkConfig withExport(List<String> services) {
        return new LinkConfig(site, keyFile, urls, names("export", services), imports, failOver);
    }

    /**
     * Imports these services. Callers find them under names such as {@code ledger--us}. If the node
     * has no room for all, the last ones are left out.
     */
    public LinkConfig withImport(List<String> services) {
        return new LinkConfig(site, keyFile, urls, exports, names("import", services), failOver);
    }

    /**
     * Imports these services, and gives them the calls to their plain names while this site has too
     * few instances. If the node has no room, they are left out before those of {@link
     * #withImport}.
     */
    public LinkConfig withFailOver(List<String> services) {
        return new LinkConfig(site, keyFile, urls, exports, imports, names("fail-over", services));
    }

    private List<String> names(String setting, List<String> services) {
        if (services.size() > Poll.MAX_SERVICES / 2) {
            throw new BridgeSettingException(
                    "{%s} of the link to %s has %d services. Name at most %d."
                            .formatted(setting, site, services.size(), Poll.MAX_SERVICES / 2));
        }
        for (String service : services) {
            try {
                Instance.of(service, "id", "host", 0).withService(Site.nameIn(service, site));
            } catch (IllegalArgumentException e) {
                throw new BridgeSettingException(
                        "{%s} of the link to %s has '%s'. Write the full name of each service: letters, digits, hyphens and dots."
                                .formatted(setting, site, service));
            }
        }
        return services.stream().map(it -> it.toLowerCase(Locale.ROOT)).distinct().toList();
    }

    /** Returns the name of the other site. */
    public String site() {
        return site;
    }

    /** Returns the file with the keys of this pair of sites. */
    public Path keyFile() {
        return keyFile;
    }

    /** Returns where the link nodes of the other site listen. */
    public List<URI> urls() {
        return urls;
    }

    /** Returns the services that the other site may import, in lower case. */
    public List<String> exports() {
        return exports;
    }

    /** Returns the services that are listed under names with the site, in lower case. */
    public List<String> imports() {
        return imports;
    }

    /** Returns the services that fail over to the other site, in lower case. */
    public List<String> failOver() {
        return failOver;
    }
}
