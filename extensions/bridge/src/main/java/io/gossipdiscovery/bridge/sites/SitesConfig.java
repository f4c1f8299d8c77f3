package io.gossipdiscovery.bridge.sites;

import io.gossipdiscovery.bridge.BridgeSettingException;
import io.gossipdiscovery.bridge.internal.exports.Ingress;
import io.gossipdiscovery.bridge.internal.runtime.Ports;
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of {@link Links}. Immutable: each {@code with} method returns a copy, or throws a
 * {@link BridgeSettingException}.
 */
public final class SitesConfig {
    private final String name;
    private final @Nullable InetSocketAddress listen;
    private final @Nullable String address;
    private final List<LinkConfig> links;

    private SitesConfig(
            String name,
            @Nullable InetSocketAddress listen,
            @Nullable String address,
            List<LinkConfig> links) {
        this.name = name;
        this.listen = listen;
        this.address = address;
        this.links = links;
    }

    /**
     * Returns the settings of a site without links.
     *
     * @param name of this site: up to 32 lower-case letters, digits and single hyphens
     */
    public static SitesConfig of(String name) {
        return new SitesConfig(LinkConfig.checkSite("name", name), null, null, List.of());
    }

    /**
     * Opens the port that other sites poll. Exports need this. The keys of the links protect it.
     *
     * @param address {@code PORT} for loopback, or {@code HOST:PORT}. Port 0 takes a free one
     */
    public SitesConfig withListen(String address) {
        return new SitesConfig(name, Ports.parse("listen", address, 7950), this.address, links);
    }

    /**
     * Exports the address of an ingress in place of the instances. Use it if other sites cannot
     * reach them.
     *
     * @param pattern such as <code>https://{service}.eu.example.com</code>. It may have a port, but
     *     no path. <code>{service}</code> is optional
     */
    public SitesConfig withAddress(String pattern) {
        new Ingress(pattern).check("service");
        return new SitesConfig(name, listen, pattern, links);
    }

    /** Adds the link to another site. Add up to 64 links, in the order of fail-over. */
    public SitesConfig withLink(LinkConfig link) {
        if (link.site().equals(name)) {
            throw new BridgeSettingException(
                    "{site} is %s, as is {name}. Write the name of the other site."
                            .formatted(name));
        }
        if (links.stream().anyMatch(it -> it.site().equals(link.site()))) {
            throw new BridgeSettingException(
                    "{site} is %s in two links. Write one link, with all addresses in {url}."
                            .formatted(link.site()));
        }
        if (links.size() == SiteLink.MAX_LINKS) {
            throw new BridgeSettingException(
                    "There are more than %d links. Give {site} %s to other link nodes."
                            .formatted(SiteLink.MAX_LINKS, link.site()));
        }
        return new SitesConfig(
                name, listen, address, Stream.concat(links.stream(), Stream.of(link)).toList());
    }

    /** Returns the name of this site. */
    public String name() {
        return name;
    }

    /** Returns the address of the port that other sites poll. */
    public Optional<InetSocketAddress> listen() {
        return Optional.ofNullable(listen);
    }

    /** Returns the pattern for the address of this site's ingress. */
    public Optional<String> address() {
        return Optional.ofNullable(address);
    }

    /** Returns the links in the order of fail-over. */
    public List<LinkConfig> links() {
        return links;
    }
}
