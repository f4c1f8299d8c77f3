package io.gossipdiscovery.model;

import io.gossipdiscovery.model.text.Printable;
import io.gossipdiscovery.model.text.UrlParts;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An instance of a service. Immutable.
 *
 * <p>Callers build URLs from service name, host and the metadata {@code scheme}, {@code
 * management.scheme}, {@code management.address} and {@code management.port}. If one of them is not
 * valid in a URL, or if a text exceeds its {@linkplain Limits limit}, the constructor throws an
 * {@link IllegalArgumentException}. The metadata name {@code cors} and a {@code weight} above
 * 10,000 are refused, too. Nodes drop such an instance if they receive it.
 *
 * @param service the name that callers use: letters, digits, hyphens and dots. Look-ups ignore case
 * @param id unique among the instances of the service
 * @param host the IP address or host name that callers use. This node does not look it up
 * @param port 0 if the instance has no port
 * @param secure whether callers must use TLS
 * @param version the version of the application, or empty
 * @param metadata additional facts for callers
 */
public record Instance(
        String service,
        String id,
        String host,
        int port,
        boolean secure,
        InstanceStatus status,
        String version,
        SortedMap<String, String> metadata) {

    /**
     * Metadata key for the host of the actuator, which Spring Boot Admin prefers to {@link #host}.
     */
    public static final String MANAGEMENT_ADDRESS = "management.address";

    /**
     * Maximum value of the metadata {@code weight}. Spring's load balancer needs memory for each
     * unit.
     */
    private static final int MAX_WEIGHT = 10_000;

    public Instance {
        service = Limits.checkName("the service name", service);
        id = Limits.checkName("the instance id", id);
        host = Limits.checkName("the host", host);
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be 0 to 65535, but is " + port);
        }
        Objects.requireNonNull(status, "status");
        version = Limits.checkPrintable("the version", version);
        metadata = Limits.checkMetadata("metadata", metadata);
        checkUrlPart("the service name", service, UrlParts::isServiceName);
        checkUrlPart("the host of " + service, host, UrlParts::isHost);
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

    /** Creates an instance that is {@code UP}, without TLS, version or metadata. */
    public static Instance of(String service, String id, String host, int port) {
        return new Instance(
                service,
                id,
                host,
                port,
                false,
                InstanceStatus.UP,
                "",
                Collections.emptySortedMap());
    }

    public Instance withPort(int port) {
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    public Instance withSecure(boolean secure) {
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    public Instance withStatus(InstanceStatus status) {
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    public Instance withVersion(String version) {
        return new Instance(service, id, host, port, secure, status, version, metadata);
    }

    public Instance withMetadata(Map<String, String> metadata) {
        return new Instance(
                service, id, host, port, secure, status, version, new TreeMap<>(metadata));
    }

    /** Returns {@code service/id}, or just the id if the id starts with the service name. */
    public String name() {
        return id.startsWith(service) ? id : service + "/" + id;
    }

    /** Returns the service and id, which identify the instance in the cluster. */
    public Key key() {
        return new Key(service.toLowerCase(Locale.ROOT), id);
    }

    /**
     * Identifies an instance in the cluster.
     *
     * @param service the name of the service in lower case
     */
    public record Key(String service, String id) {
        @Override
        public String toString() {
            return service + "/" + id;
        }
    }
}
