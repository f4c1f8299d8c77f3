package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.internal.exports.Ingress;
import io.gossipdiscovery.bridge.internal.link.LinkKeys;
import io.gossipdiscovery.bridge.sites.LinkConfig;
import io.gossipdiscovery.bridge.sites.SitesConfig;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.config.SecurityConfig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks that the settings of links fit each other. Throws a {@link BridgeSettingException}. */
final class SitesCheck {
    private SitesCheck() {}

    static void check(SitesConfig config) {
        if (config.links().isEmpty()) {
            throw new BridgeSettingException(
                    "{name} is set, but there is no link. Add one with {site}. Only link nodes need the name.");
        }
        for (LinkConfig link : config.links()) {
            if (!link.exports().isEmpty() && config.listen().isEmpty()) {
                throw new BridgeSettingException(
                        "The link to %s has {export}, but {listen} is not set. Set it, for example to 0.0.0.0:7950."
                                .formatted(link.site()));
            }
            if (link.urls().isEmpty() && !(link.imports().isEmpty() && link.failOver().isEmpty())) {
                throw new BridgeSettingException(
                        "The link to %s imports services, but has no {url}. Set it to where the link nodes of %1$s listen."
                                .formatted(link.site()));
            }
            checkNames(config, link, "export", link.exports());
            checkNames(config, link, "import", link.imports());
            checkNames(config, link, "fail-over", link.failOver());
            config.address().map(Ingress::new).ifPresent(it -> link.exports().forEach(it::check));
        }
    }

    private static void checkNames(
            SitesConfig config, LinkConfig link, String setting, List<String> services) {
        for (String service : services) {
            String site = Site.siteOf(service).orElse("");
            if (site.equals(config.name())
                    || config.links().stream().anyMatch(it -> it.site().equals(site))) {
                throw new BridgeSettingException(
                        "{%s} of the link to %s has %s, which ends in a site. Write %s. Imports are never passed on."
                                .formatted(
                                        setting, link.site(), service, Site.withoutSite(service)));
            }
        }
    }

    /**
     * Reads the keys. Another site must get neither the key of this cluster nor of a third site.
     */
    static List<LinkKeys> readKeys(SitesConfig config, SecurityConfig cluster) {
        List<byte[]> clusterKeys = clusterKeys(cluster);
        List<LinkKeys> all = new ArrayList<>();
        for (LinkConfig link : config.links()) {
            LinkKeys keys = new LinkKeys(config.name(), link);
            if (keys.hasAnyOf(clusterKeys)) {
                throw shared(link, "this cluster");
            }
            for (LinkKeys other : all) {
                if (keys.hasAnyOf(other.ciphers().secrets())) {
                    throw shared(link, "the link to " + other.link().site());
                }
            }
            all.add(keys);
        }
        return List.copyOf(all);
    }

    private static BridgeSettingException shared(LinkConfig link, String owner) {
        return new BridgeSettingException(
                "{key-file} of the link to %s has a key of %s. Give each pair of sites a key of its own: openssl rand -base64 32"
                        .formatted(link.site(), owner));
    }

    private static List<byte[]> clusterKeys(SecurityConfig cluster) {
        try {
            return LinkKeys.decode(
                    cluster.keyFile().isBlank()
                            ? cluster.keys()
                            : LinkKeys.lines(Path.of(cluster.keyFile())));
        } catch (IOException e) {
            return List.of(); // the node warns of that file itself
        }
    }
}
