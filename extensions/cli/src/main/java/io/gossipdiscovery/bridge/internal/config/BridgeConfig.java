package io.gossipdiscovery.bridge.internal.config;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings of a bridge. The bridge reads the token file and the files for HTTPS again when they change.
 *
 * @param ports the listen address of each enabled API. Any address other than loopback needs a token file, or must be
 *     open. Port 0 selects a free port
 * @param open the APIs that need no token. The encryption of gossip traffic is not affected
 * @param tokenFile a file with one token per line, one of which each HTTP port requires unless it is open
 * @param certificate a PEM file with the chain of certificates, with which all HTTP ports serve HTTPS
 * @param privateKey a PEM file with the key of the certificate in PKCS #8, without a password
 * @param datacenter this cluster's name in Consul's API and in DNS, in lower case
 * @param domain the DNS domain under which services are listed, in lower case and without a trailing dot
 */
public record BridgeConfig(
        Map<Api, InetSocketAddress> ports,
        Set<Api> open,
        Optional<Path> tokenFile,
        Optional<Path> certificate,
        Optional<Path> privateKey,
        String datacenter,
        String domain) {

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /**
     * Normalizes the names.
     *
     * @throws IllegalArgumentException if DNS cannot express one of them
     */
    public BridgeConfig {
        String label = datacenter.toLowerCase(Locale.ROOT);
        if (!LABEL.matcher(label).matches()) {
            throw new IllegalArgumentException(
                    "--datacenter is '" + datacenter + "'. Use up to 63 letters, digits and hyphens.");
        }
        String labels = domain.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (labels.length() > 100 || !List.of(labels.split("\\.", -1)).stream().allMatch(LABEL.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "--domain is '" + domain + "'. Use up to 100 letters, digits, hyphens and dots.");
        }
        ports = Collections.unmodifiableMap(new TreeMap<>(ports));
        open = Set.copyOf(open);
        datacenter = label;
        domain = labels;
    }
}
