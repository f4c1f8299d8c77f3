package io.gossipdiscovery.model;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An instance of a service. Immutable.
 *
 * @param service the name that callers use. Look-ups ignore case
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

    public Instance {
        service = Limits.checkName("the service name", service);
        id = Limits.checkName("the instance id", id);
        host = Limits.checkName("the host", host);
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be 0 to 65535, but is " + port);
        }
        Objects.requireNonNull(status, "status");
        version = Limits.checkText("the version", version, Limits.NAME_BYTES);
        metadata = Limits.checkMetadata("metadata", metadata);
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
