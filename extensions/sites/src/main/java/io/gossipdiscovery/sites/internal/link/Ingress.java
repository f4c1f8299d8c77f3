package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Instance;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the single instance that represents a service when a site is reached through its ingress.
 * Immutable.
 */
public final class Ingress {
    private static final Pattern ADDRESS =
            Pattern.compile("(https?)://(?:\\[([^]]+)]|([^:/]+))(?::([1-9]\\d{0,4}))?/?");

    /**
     * Other sites are told how many instances of a service are behind the ingress. Up to this
     * limit, they get the exact number. Larger numbers are rounded down to a power of two.
     */
    private static final int MAX_EXACT = 16;

    private static final String SCHEME = "scheme";

    private final boolean isSecure;
    private final String host;
    private final int port;

    /**
     * Parses the URL pattern of the ingress.
     *
     * @param pattern the value of {@code --site-address}, such as {@code
     *     https://{service}.east.example.com}
     * @throws IllegalArgumentException if the pattern is invalid
     */
    public Ingress(String pattern) {
        Matcher parts = ADDRESS.matcher(pattern);
        if (!parts.matches()) {
            throw wrong("is wrong");
        }
        isSecure = parts.group(1).equals("https");
        host = parts.group(2) != null ? parts.group(2) : parts.group(3);
        port = parts.group(4) != null ? Integer.parseInt(parts.group(4)) : isSecure ? 443 : 80;
    }

    /**
     * Checks that the ingress URL has a valid host and port once the given service name is filled
     * into its placeholder. Throws an {@link IllegalArgumentException} otherwise.
     */
    public void check(String service) {
        try {
            bare(service);
        } catch (IllegalArgumentException e) {
            throw wrong("gives no valid host and port");
        }
    }

    private static IllegalArgumentException wrong(String problem) {
        return new IllegalArgumentException(
                "--site-address %s. Write one such as https://{service}.east.example.com, with or without a port, and without a path."
                        .formatted(problem));
    }

    private Instance bare(String service) {
        String name = host.replace("{service}", service.toLowerCase(Locale.ROOT));
        return Instance.of(service, "ingress", name, port).withSecure(isSecure);
    }

    /**
     * Builds one instance with the address of this site's ingress proxy. Other sites receive this
     * instance instead of the given ones, so that their calls go through the proxy. It has only the
     * version and the metadata that all the given instances have in common.
     *
     * @param site the name of this site
     */
    public Instance of(String site, List<CatalogEntry> entries) {
        List<Instance> all = entries.stream().map(CatalogEntry::instance).toList();
        Instance first = all.get(0);
        Map<String, String> metadata = SharedMetadata.of(first.metadata());
        all.forEach(it -> metadata.entrySet().retainAll(it.metadata().entrySet()));
        List<String> hosts = entries.stream().flatMap(Ingress::hosts).distinct().toList();
        metadata.values().removeIf(value -> hosts.stream().anyMatch(value::contains));
        metadata.remove(MetadataKeys.GRPC_PORT);
        metadata.remove(SCHEME);
        metadata.replace("secure", String.valueOf(isSecure)); // Spring Cloud Consul reads it
        if (all.stream().allMatch(it -> it.metadata().containsKey(MetadataKeys.GRPC_PORT))) {
            metadata.put(MetadataKeys.GRPC_PORT, String.valueOf(port));
        }
        if (all.stream().allMatch(it -> it.metadata().getOrDefault(SCHEME, "").matches("(?i)grpcs?"))) {
            metadata.put(SCHEME, isSecure ? "grpcs" : "grpc");
        }
        boolean hasOneVersion = all.stream().allMatch(it -> it.version().equals(first.version()));
        Instance ingress = bare(first.service())
                .withVersion(hasOneVersion ? first.version() : "")
                .withRemote(new Instance.Remote(site, false, false, rounded(all.size())));
        try {
            return ingress.withMetadata(metadata);
        } catch (IllegalArgumentException e) { // The metadata exceeds its size limit.
            metadata.keySet().retainAll(List.of(SCHEME, MetadataKeys.GRPC_PORT));
            return ingress.withMetadata(metadata);
        }
    }

    /**
     * Rounds a large instance count down to a power of two, so that it rarely changes. The count is
     * sent to other sites, and each of them has to gossip every change to all its nodes.
     */
    private static int rounded(int instances) {
        return instances <= MAX_EXACT ? instances : Integer.highestOneBit(instances);
    }

    /**
     * Returns the internal hosts of an instance and its node, which must not appear in exported
     * metadata.
     */
    private static Stream<String> hosts(CatalogEntry entry) {
        Instance instance = entry.instance();
        return Stream.of(
                        instance.host(),
                        entry.node().address().host(),
                        instance.metadata().getOrDefault(Instance.MANAGEMENT_ADDRESS, ""))
                .filter(it -> !it.isEmpty());
    }
}
