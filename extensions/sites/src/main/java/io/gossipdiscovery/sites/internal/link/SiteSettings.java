package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.bridge.internal.config.ListenAddress;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.model.SiteLink;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a node that links its site (cluster) to other sites. They come from the agent's
 * options. Create them with {@link #parse}.
 *
 * @param name the name of this site
 * @param listen the address at which other sites poll this node. It is required for exporting
 *     services
 * @param address the URL pattern of this site's {@link Ingress} proxy. If it is set, other sites
 *     call the proxy instead of the individual instances
 * @param weightFile the file with the {@link SiteWeight}, which scales the failover traffic that
 *     this site receives
 * @param tls the files for mutual TLS, which then applies to all links
 * @param links the links to other sites, in failover order
 */
public record SiteSettings(
        String name,
        Optional<InetSocketAddress> listen,
        Optional<String> address,
        Optional<Path> weightFile,
        Optional<Tls> tls,
        List<LinkSettings> links) {

    /**
     * The maximum number of services in a link's {@code import} list, and likewise in its {@code
     * failover} list. Both lists are sent to the other site in one {@link PollRequest}, so each may
     * use half of that request's limit.
     */
    private static final int MAX_SERVICES = PollRequest.MAX_SERVICES / 2;

    /**
     * The settings of the link to one other site. Service names are in lower case.
     *
     * @param keyFile the file with the encryption keys that the two sites share
     * @param urls the URLs of the other site's link nodes, which are required to import services
     * @param exports the local services that the other site may import
     * @param imports the other site's services that this site lists, under names such as {@code
     *     ledger--west}
     * @param failover the services whose calls go to the other site while this one has no working
     *     instance
     */
    public record LinkSettings(
            String site,
            Path keyFile,
            List<URI> urls,
            List<String> exports,
            List<String> imports,
            List<String> failover) {
        /**
         * Returns the services to request from the remote site in order of importance: first {@code
         * imports}, then {@code failover}.
         */
        public List<String> wanted() {
            return Stream.concat(imports.stream(), failover.stream()).distinct().toList();
        }
    }

    /**
     * The PEM files of this site's certificate, of its key, and of the authorities that certify
     * other sites.
     */
    public record Tls(Path certificate, Path key, Path authorities) {}

    /**
     * Converts and checks the settings. The items of a list are separated by commas.
     *
     * @param site the values of the site: name, listen, address, weight-file, tls-certificate,
     *     tls-key and tls-trust
     * @param links the values of each link: site, url, key-file, export, import and failover
     * @throws IllegalArgumentException if a setting is wrong or missing
     */
    public static SiteSettings parse(Map<String, String> site, List<Map<String, String>> links) {
        SiteSettings settings = new SiteSettings(
                siteName("--site", text(site, "name").orElse("")),
                text(site, "listen").map(it -> ListenAddress.parse("site-listen", it, 7950)),
                text(site, "address"),
                text(site, "weight-file").map(Path::of),
                tls(site),
                links.stream().map(SiteSettings::link).toList());
        settings.check();
        return settings;
    }

    private static Optional<Tls> tls(Map<String, String> site) {
        List<Path> files = Stream.of("tls-certificate", "tls-key", "tls-trust")
                .flatMap(it -> text(site, it).stream())
                .map(Path::of)
                .toList();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        require(
                files.size() == 3,
                "Mutual TLS needs --site-tls-certificate, --site-tls-key and --site-tls-trust. Set all three, or none.");
        return Optional.of(new Tls(files.get(0), files.get(1), files.get(2)));
    }

    private static LinkSettings link(Map<String, String> values) {
        String site = siteName("--link", text(values, "site").orElse(""));
        return new LinkSettings(
                site,
                keyFile(site, text(values, "key-file").orElse("")),
                list(values, "url").stream().map(it -> url(site, it)).toList(),
                services(site, values, "export"),
                services(site, values, "import"),
                services(site, values, "failover"));
    }

    private static String siteName(String option, String name) {
        require(
                SiteLink.isName(name),
                "%s is '%s'. Write the name of a site, such as east-1: up to 32 lower-case letters, digits and single hyphens, with a letter first.",
                option,
                name);
        return name;
    }

    private static Path keyFile(String site, String text) {
        try {
            if (!text.isEmpty()) {
                return Path.of(text);
            }
        } catch (InvalidPathException e) {
            // Fall through to the exception below.
        }
        throw wrong(
                "The link to %s needs --link-key-file, with the same key in both sites. This command creates a key: openssl rand -base64 32",
                site);
    }

    /**
     * Parses the URL of a link. The error message does not quote the URL, because it may contain a
     * password.
     */
    private static URI url(String site, String text) {
        try {
            URI url = new URI(text);
            if (url.getHost() != null
                    && String.valueOf(url.getScheme()).matches("https?")
                    && url.getPort() != 0
                    && url.getPort() <= 65535
                    && url.getRawUserInfo() == null
                    && url.getRawQuery() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Fall through to the exception below.
        }
        throw wrong(
                "--url of the link to %s is wrong. Write one such as http://link.example.com:7950, without a password or a query.",
                site);
    }

    private static List<String> services(String site, Map<String, String> values, String setting) {
        List<String> services = list(values, setting);
        require(
                services.size() <= MAX_SERVICES,
                "--%s of the link to %s has %d services. Name at most %d.",
                setting,
                site,
                services.size(),
                MAX_SERVICES);
        for (String service : services) {
            try {
                new Instance.Key(service, Optional.of(site), "id");
            } catch (IllegalArgumentException e) {
                throw wrong(
                        "--%s of the link to %s has '%s'. Write the full name of each service: letters, digits, hyphens and dots.",
                        setting, site, service);
            }
        }
        return services.stream()
                .map(it -> it.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /**
     * Throws an {@link IllegalArgumentException} if the settings are inconsistent, for example if
     * services are exported without a listen address.
     */
    private void check() {
        Optional<Ingress> ingress = address.map(Ingress::new);
        ingress.ifPresent(it -> it.check("service"));
        require(
                !links.isEmpty(),
                "--site is set, but there is no link. Add one with --link. Only link nodes need the name.");
        List<String> sites = new ArrayList<>(List.of(name));
        for (LinkSettings link : links) {
            require(!link.site.equals(name), "--link is %s, as is --site. Write the name of the other site.", name);
            require(
                    !sites.contains(link.site),
                    "--link is %s in two links. Write one link, with all addresses in --url.",
                    link.site);
            require(
                    sites.size() <= SiteLink.MAX_LINKS,
                    "There are more than %d links. Give --link %s to other link nodes.",
                    SiteLink.MAX_LINKS,
                    link.site);
            sites.add(link.site);
        }
        for (LinkSettings link : links) {
            require(
                    link.exports.isEmpty() || listen.isPresent(),
                    "The link to %s has --export, but --site-listen is not set. Set it, for example to 0.0.0.0:7950.",
                    link.site);
            require(
                    link.wanted().isEmpty() || !link.urls.isEmpty(),
                    "The link to %s imports services, but has no --url. Set it to where the link nodes of %1$s listen.",
                    link.site);
            require(
                    tls.isEmpty()
                            || link.urls.stream().allMatch(it -> it.getScheme().equals("https")),
                    "--site-tls-trust is set, but --url of the link to %s has no TLS. Begin it with https://.",
                    link.site);
            requirePlainNames(link, "export", link.exports, sites);
            requirePlainNames(link, "import", link.imports, sites);
            requirePlainNames(link, "failover", link.failover, sites);
            ingress.ifPresent(it -> link.exports.forEach(it::check));
        }
    }

    private static void requirePlainNames(
            LinkSettings link, String setting, List<String> services, List<String> sites) {
        for (String service : services) {
            ServiceName name = ServiceName.parse(service);
            require(
                    name.site().filter(sites::contains).isEmpty(),
                    "--%s of the link to %s has %s, which ends in a site. Write %s. Imports are never passed on.",
                    setting,
                    link.site,
                    service,
                    name.service());
        }
    }

    private static Optional<String> text(Map<String, String> values, String name) {
        return Optional.of(values.getOrDefault(name, "").strip()).filter(it -> !it.isEmpty());
    }

    private static List<String> list(Map<String, String> values, String name) {
        return Stream.of(values.getOrDefault(name, "").split(","))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static void require(boolean isValid, String message, Object... arguments) {
        if (!isValid) {
            throw wrong(message, arguments);
        }
    }

    private static IllegalArgumentException wrong(String message, Object... arguments) {
        return new IllegalArgumentException(message.formatted(arguments));
    }
}
