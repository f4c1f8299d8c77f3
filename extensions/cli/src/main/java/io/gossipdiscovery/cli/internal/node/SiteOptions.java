package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The command line options for links to other sites. Options that belong to one link, such as
 * {@code --url}, apply to the preceding {@code --link}.
 */
final class SiteOptions {
    private final Map<String, String> site = new HashMap<>();
    private final List<Map<String, String>> links = new ArrayList<>();
    private String misplaced = "";

    @Option(names = "--site", paramLabel = "NAME", description = "Name of this site, for links")
    void name(String name) {
        site.put("name", name);
    }

    @Option(
            names = "--site-listen",
            paramLabel = "[HOST:]PORT",
            description = "Let other sites poll this port, usually 7950")
    void listen(String address) {
        site.put("listen", address);
    }

    @Option(
            names = "--site-address",
            paramLabel = "URL",
            description = "Export this ingress in place of instances: https://{service}.example.com")
    void address(String pattern) {
        site.put("address", pattern);
    }

    @Option(
            names = "--site-weight-file",
            paramLabel = "FILE",
            description = "Percentage of its usual failover calls that this site takes. Reloaded")
    void weightFile(String file) {
        site.put("weight-file", file);
    }

    @Option(
            names = "--site-tls-certificate",
            paramLabel = "FILE",
            description = "Use mutual TLS on all links, with this certificate (PEM). Reloaded")
    void tlsCertificate(String file) {
        site.put("tls-certificate", file);
    }

    @Option(names = "--site-tls-key", paramLabel = "FILE", description = "Its private key (PEM, PKCS #8)")
    void tlsKey(String file) {
        site.put("tls-key", file);
    }

    @Option(
            names = "--site-tls-trust",
            paramLabel = "FILE",
            description = "Authorities that certify the other sites (PEM)")
    void tlsAuthorities(String file) {
        site.put("tls-trust", file);
    }

    // picocli calls each of the following methods whenever its option occurs. The list contains all
    // values of that option so far, so only the last element is new.

    @Option(
            names = "--link",
            paramLabel = "SITE",
            description = "Link to this site. Its options follow. Repeat in the order of failover")
    void link(List<String> all) {
        if (all.size() > links.size()) {
            links.add(new HashMap<>(Map.of("site", all.get(all.size() - 1))));
        }
    }

    @Option(names = "--url", paramLabel = "URLS", description = "Where that site's link nodes listen")
    void url(List<String> all) {
        add("--url", "url", all);
    }

    @Option(names = "--link-key-file", paramLabel = "FILE", description = "Keys of this pair of sites")
    void keyFile(List<String> all) {
        add("--link-key-file", "key-file", all);
    }

    @Option(names = "--export", paramLabel = "SERVICES", description = "Let that site import these")
    void export(List<String> all) {
        add("--export", "export", all);
    }

    @Option(names = "--import", paramLabel = "SERVICES", description = "List these as SERVICE--SITE")
    void imports(List<String> all) {
        add("--import", "import", all);
    }

    @Option(
            names = "--failover",
            paramLabel = "SERVICES",
            description = "Call these in that site if this one has none that work")
    void failover(List<String> all) {
        add("--failover", "failover", all);
    }

    private void add(String option, String setting, List<String> all) {
        if (!all.isEmpty() && links.isEmpty()) {
            misplaced = option;
        } else if (!all.isEmpty()) {
            links.get(links.size() - 1).merge(setting, all.get(all.size() - 1), (a, b) -> a + "," + b);
        }
    }

    /**
     * Returns the site settings, or empty if no site option is given.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    Optional<SiteSettings> config() {
        if (!misplaced.isEmpty()) {
            throw new IllegalArgumentException(misplaced + " belongs to a link. Write --link and a name before it.");
        }
        return links.isEmpty() && site.values().stream().allMatch(String::isBlank)
                ? Optional.empty()
                : Optional.of(SiteSettings.parse(site, links));
    }
}
