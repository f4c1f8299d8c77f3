package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

import java.net.URI;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adapts an {@link Instance} to Spring Cloud's {@link ServiceInstance}.
 *
 * <p>Immutable. Equality ignores the status, because load balancers use instances as map keys.
 */
public final class GossipServiceInstance implements ServiceInstance {
    /** Metadata key for the version of the application. */
    static final String VERSION = "version";

    /** Metadata key for the scheme of the URI. Default is https if secure, otherwise http. */
    public static final String SCHEME = "scheme";

    /**
     * Metadata key for the other site in which an instance runs. The zone of such an instance ends
     * in the site, as in {@code a--us}. An {@link InstanceFilter} sees neither.
     */
    public static final String SITE = "gossip.site";

    private final Instance instance;
    private final String host;
    private final URI uri;
    private final Map<String, String> metadata;

    /** Wraps an instance for use by Spring Cloud. */
    public GossipServiceInstance(Instance instance) {
        this(instance, metadata(instance));
    }

    /** Wraps an instance of the catalog, which may run in {@linkplain #SITE another site}. */
    public static GossipServiceInstance of(CatalogEntry entry) {
        if (entry.site().isEmpty()) {
            return new GossipServiceInstance(entry.instance());
        }
        String site = entry.site().get();
        Map<String, String> metadata = new TreeMap<>(metadata(entry.instance()));
        metadata.put(SITE, site);
        metadata.computeIfPresent("zone", (key, zone) -> Site.nameIn(zone, site));
        return new GossipServiceInstance(entry.instance(), Collections.unmodifiableMap(metadata));
    }

    private GossipServiceInstance(Instance instance, Map<String, String> metadata) {
        this.instance = instance;
        this.host =
                instance.host().indexOf(':') >= 0 ? "[" + instance.host() + "]" : instance.host();
        this.metadata = metadata;
        String scheme = scheme(metadata.getOrDefault(SCHEME, "http"), instance.secure());
        String port = instance.port() > 0 ? ":" + instance.port() : "";
        this.uri = URI.create(scheme + "://" + host + port);
    }

    /** Returns the instance as its node has announced it. */
    public Instance instance() {
        return instance;
    }

    @Override
    public String getInstanceId() {
        return instance.id();
    }

    @Override
    public String getServiceId() {
        return instance.service();
    }

    /** Returns the host as in a URI: an IPv6 address is in brackets. */
    @Override
    public String getHost() {
        return host;
    }

    @Override
    public int getPort() {
        return instance.port();
    }

    @Override
    public boolean isSecure() {
        return instance.secure() || "https".equalsIgnoreCase(uri.getScheme());
    }

    @Override
    public URI getUri() {
        return uri;
    }

    @Override
    public Map<String, String> getMetadata() {
        return metadata;
    }

    /**
     * Returns {@code https} if the instance has TLS, otherwise null. For the registered scheme, use
     * {@link #getUri}.
     *
     * <p>Spring Cloud replaces the scheme of the caller's URL with this one, unless it is null. Any
     * other value would let a member take TLS away from a call to {@code https://service}.
     */
    @Override
    public @Nullable String getScheme() {
        return isSecure() ? "https" : null;
    }

    @Override
    public boolean equals(Object other) {
        return other == this
                || other instanceof GossipServiceInstance that
                        && instance.key().equals(that.instance.key())
                        && uri.equals(that.uri)
                        && metadata.equals(that.metadata);
    }

    @Override
    public int hashCode() {
        return uri.hashCode();
    }

    @Override
    public String toString() {
        return instance.key() + " at " + uri;
    }

    /** Metadata cannot take TLS away from an instance that has it. */
    private static String scheme(String announced, boolean isSecure) {
        boolean isPlain = announced.equalsIgnoreCase("http") || announced.equalsIgnoreCase("ws");
        return isSecure && isPlain ? announced.toLowerCase(Locale.ROOT) + "s" : announced;
    }

    private static Map<String, String> metadata(Instance instance) {
        if (instance.version().isEmpty()) {
            return instance.metadata();
        }
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        metadata.putIfAbsent(VERSION, instance.version());
        return Collections.unmodifiableMap(metadata);
    }
}
