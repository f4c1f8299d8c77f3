package io.gossipdiscovery.sites.internal;

import io.gossipdiscovery.bridge.internal.access.Certificates;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the settings of a link node as text, as the options of an agent do. */
record SiteText(Map<String, String> values, List<LinkText> links) {
    static SiteText of(String name) {
        return new SiteText(Map.of("name", name), List.of());
    }

    SiteText withListen(String address) {
        return new SiteText(LinkText.plus(values, "listen", address), links);
    }

    SiteText withAddress(String pattern) {
        return new SiteText(LinkText.plus(values, "address", pattern), links);
    }

    SiteText withWeightFile(Path file) {
        return new SiteText(LinkText.plus(values, "weight-file", file.toString()), links);
    }

    SiteText withTls(Certificates.Identity own, Path trusted) {
        Map<String, String> all = new HashMap<>(values);
        all.putAll(Map.of(
                "tls-certificate",
                own.certificate().toString(),
                "tls-key",
                own.key().toString(),
                "tls-trust",
                trusted.toString()));
        return new SiteText(all, links);
    }

    SiteText withLink(LinkText link) {
        return new SiteText(
                values, Stream.concat(links.stream(), Stream.of(link)).toList());
    }

    SiteSettings parse() {
        return SiteSettings.parse(values, links.stream().map(LinkText::values).toList());
    }
}
