package io.gossipdiscovery.model;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.Printable;
import io.gossipdiscovery.internal.common.UrlParts;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * An instance of a service. Immutable. Create one with {@link #of}. Each {@code with} method
 * returns a copy.
 *
 * <p>All these methods throw an {@link IllegalArgumentException} if a value is not allowed. Nodes
 * drop such an instance if they receive it.
 *
 * <ul>
 *   <li>Service name, id, host, version and each name in the metadata have at most 128 bytes.
 *   <li>The metadata has at most 64 entries and 4 KB, and each value at most 1 KB.
 *   <li>Service name, host and the metadata {@code scheme}, {@code management.scheme}, {@code
 *       management.address} and {@code management.port} must be valid in a URL.
 *   <li>The metadata has no name {@code cors}, and no {@code weight} above 10,000.
 * </ul>
 */
public final class Instance {
    /**
     * Metadata key for the host of the actuator, which Spring Boot Admin prefers to {@link #host}.
     */
    public static final String MANAGEMENT_ADDRESS = "management.address";

    /**
     * Maximum value of the metadata {@code weight}. Spring's load balancer needs memory for each
     * unit.
     */
    private static final int MAX_WEIGHT = 10_000;

    private final String service;
    private final String id;
    private final String host;
    private final int port;
    private final boolean secure;
    private final InstanceStatus status;
    private final String version;
    private final SortedMap<String, String> metadata;

    private Instance(
            String service,
            String id,
            String host,
            int port,
            boolean secure,
            InstanceStatus status,
            String version,
            SortedMap<String, String> metadata) {
        this.service = service;
        this.id = id;
        this.host = host;
        this.port = port;
        this.secure = secure;
        this.status = status;
        this.version = version;
        this.metadata = metadata;
    }

    private static String checkService(String service) {
        Limits.checkName("the service name", service);
        checkUrlPart("the service name", service, UrlParts::isServiceName);
        return service;
    }

    private static String checkHost(String service, String host) {
        checkUrlPart(
                "the host of " + service, Limits.checkName("the host", host), UrlParts::isHost);
        return host;
    }

    private static int checkPort(int port) {
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be 0 to 65535, but is " + port);
        }
        return port;
    }

    private SortedMap<String, String> checkMetadata(Map<String, String> entries) {
        SortedMap<String, String> metadata = Limits.checkMetadata("metadata", entries);
        if (isTooHeavy(metadata.getOrDefault("weight", ""))) {
            throw new IllegalArgumentException(
                    "the metadata weight of " + service + " is more than " + MAX_WEIGHT);
        }
        if (metadata.containsKey("cors")) {
            throw new IllegalArgumentException(
                    "the metadata of "
                            + service
                            + " has the name 'cors', which makes Spring Cloud Gateway fail to update the CORS rules of all routes");
        }
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            Predicate<String> isValid =
                    switch (entry.getKey()) {
                        case "scheme", "management.scheme" -> UrlParts::isScheme;
                        case "management.port" -> UrlParts::isPort;
                        case MANAGEMENT_ADDRESS -> UrlParts::isHost;
                        default -> any -> true;
                    };
            checkUrlPart(entry.getKey(), entry.getValue(), isValid);
        }
        return metadata;
    }

    private static boolean isTooHeavy(String weight) {
        try {
            return !weight.isEmpty() && Integer.parseInt(weight) > MAX_WEIGHT;
        } catch (NumberFormatException e) {
            return false; // callers use their default weight
        }
    }

    private static void checkUrlPart(String what, String text, Predicate<String> isValid) {
        if (!isValid.test(text)) {
            throw new IllegalArgumentException(
                    what + " is '" + Printable.of(text) + "', which callers cannot use in a URL");
        }
    }

    /**
     * Creates an instance that is {@code UP}, without TLS, version or metadata.
     *
     * @param service the name that callers use: letters, digits, hyphens and dots
     * @param id unique among the instances of the service
     * @param host the IP address or host name that callers use. The node does not look it up
     * @param port 0 to 65535; 0 if the instance has no port
     */
    public static Instance of(String service, String id, String host, int port) {
        return new Instance(
                checkService(service),
                Limits.checkName("the instance id", id),
                checkHost(service, host),
                checkPort(port),
                false,
                InstanceStatus.UP,
                "",
                Collections.emptySortedMap());
    }

    /** Returns the name that callers use. Look-ups ignore case. */
    public String service() {
        return service;
    }

    /** Returns the id, which is unique among the instances of the service. */
    public String id() {
        return id;
    }

    /** Returns the IP address or host name that callers use. */
    public String host() {
        return host;
    }

    /** Returns the port, or 0 if the instance has none. */
    public int port() {
        return port;
    }

    /** Returns whether callers must use TLS. */
    public boolean secure() {
        return secure;
    }

    /** Returns the status that the instance announces. */
    public InstanceStatus status() {
        return status;
    }

    /** Returns the version of the application, or an empty text. */
    public String version() {
        return version;
    }

    /** Returns additional facts for callers. The map cannot be changed. */
    public SortedMap<String, String> metadata() {
        return metadata;
    }

    /** Returns a copy with another name of the service. */
    public Instance withService(String service) {
        return new Instance(
                checkService(service), id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with another id. */
    public Instance withId(String id) {
        Limits.checkName("the instance id", id);
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with another host. */
    public Instance withHost(String host) {
        checkHost(service, host);
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with another port. */
    public Instance withPort(int port) {
        checkPort(port);
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy that callers reach with or without TLS. */
    public Instance withSecure(boolean secure) {
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with another status. */
    public Instance withStatus(InstanceStatus status) {
        Objects.requireNonNull(status, "status");
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with another version of the application. */
    public Instance withVersion(String version) {
        Limits.checkPrintable("the version", version);
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    /** Returns a copy with this metadata in place of the current one. */
    public Instance withMetadata(Map<String, String> metadata) {
        return new Instance(
                service, id, host, port, secure, status, version, checkMetadata(metadata));
    }

    /** Returns {@code service/id}, or just the id if the id starts with the service name. */
    public String name() {
        return id.startsWith(service) ? id : service + "/" + id;
    }

    /** Returns the service and id, which identify the instance in the cluster. */
    public Key key() {
        return new Key(service.toLowerCase(Locale.ROOT), id);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Instance that
                && port == that.port
                && secure == that.secure
                && status == that.status
                && id.equals(that.id)
                && service.equals(that.service)
                && host.equals(that.host)
                && version.equals(that.version)
                && metadata.equals(that.metadata);
    }

    @Override
    public int hashCode() {
        return Objects.hash(service, id, host, port, status.name());
    }

    @Override
    public String toString() {
        return "Instance[service=%s, id=%s, host=%s, port=%s, secure=%s, status=%s, version=%s, metadata=%s]"
                .formatted(service, id, host, port, secure, status, version, metadata);
    }

    /**
     * Identifies an instance in the cluster.
     *
     * @param service the name of the service in lower case
     * @param id the id of the instance
     */
    public record Key(String service, String id) {
        @Override
        public String toString() {
            return service + "/" + id;
        }
    }
}
