package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.internal.common.MetadataKeys;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;

import java.util.Map;

/**
 * The fields of a Eureka registration that {@link Instance} has no place for. Values are strings,
 * and an empty string means absent. Only values that differ from the defaults of Spring's Eureka
 * client are stored.
 */
public enum EurekaField {
    IP("ip"),
    /** The client's {@code lastDirtyTimestamp}, which it raises with each change. */
    DIRTY("t"),
    LEASE_SECONDS("lease"),
    RENEWAL_SECONDS("renew"),
    /** The status that an operator has set. */
    OVERRIDE("override"),
    VIP("vip"),
    SECURE_VIP("svip"),
    PORT("port"),
    PORT_ENABLED("plain"),
    SECURE_PORT("sport"),
    HOME_URL("home"),
    HEALTH_URL("health"),
    STATUS_URL("info"),
    SECURE_HEALTH_URL("shealth"),
    GROUP("group"),
    ASG("asg"),
    DATA_CENTER("dc"),
    /** The metadata of the data center, as a JSON object. */
    DATA_CENTER_METADATA("aws"),
    /** Identifies the token or the IP address of the client that registered the instance. */
    OWNER("by"),
    /**
     * The application name that the client sent, if it had to be sanitized to form a valid service
     * name.
     */
    ORIGINAL_APP("app"),
    /** The instance id that the client sent, if it had to be sanitized for the catalog. */
    ORIGINAL_ID("id"),
    /**
     * The host name that the client sent, if the catalog lists a different host, such as the IP
     * address in place of an invalid name.
     */
    ORIGINAL_HOST("host"),
    /** The metadata that only Eureka's clients see, as a JSON object. */
    PRIVATE_METADATA("meta");

    /**
     * The key under which this field is stored in the instance's metadata. Bridges of other
     * versions read it, so it must not change.
     */
    final String key;

    EurekaField(String key) {
        this.key = key;
    }

    /**
     * Returns the default value of this field for an instance. Fields that have their default value
     * are not stored.
     *
     * @param earlier the instance's values for the fields that are declared before this one. Some
     *     defaults depend on them: for example, {@code SECURE_VIP} defaults to the value of {@code
     *     VIP}
     */
    String usual(Instance instance, Map<EurekaField, String> earlier) {
        String health = earlier.getOrDefault(HEALTH_URL, "");
        Map<String, String> metadata = instance.metadata();
        String scheme = instance.secure() ? "https" : "http";
        return switch (this) {
            case IP -> instance.host();
            case DIRTY -> "0";
            case LEASE_SECONDS -> "90";
            case RENEWAL_SECONDS -> "30";
            case OVERRIDE -> "UNKNOWN";
            case VIP -> instance.service();
            case SECURE_VIP -> earlier.getOrDefault(VIP, "");
            case PORT -> String.valueOf(instance.port());
            case PORT_ENABLED -> String.valueOf(!instance.secure() && instance.port() != 0);
            case SECURE_PORT -> instance.secure() ? String.valueOf(instance.port()) : "443";
            case HOME_URL -> scheme + "://" + authority(instance) + "/";
            case HEALTH_URL ->
                    metadata.getOrDefault(MetadataKeys.MANAGEMENT_SCHEME, scheme)
                            + "://"
                            + authority(instance)
                            + metadata.getOrDefault(MetadataKeys.MANAGEMENT_PATH, "/actuator")
                            + "/"
                            + metadata.getOrDefault("health.path", "health");
            case STATUS_URL ->
                    health.endsWith("/health")
                            ? health.substring(0, health.lastIndexOf('/')) + "/info"
                            : "";
            case SECURE_HEALTH_URL ->
                    instance.secure() ? health.replaceFirst("^http:", "https:") : "";
            case DATA_CENTER -> "MyOwn";
            case GROUP,
                    ASG,
                    DATA_CENTER_METADATA,
                    OWNER,
                    ORIGINAL_APP,
                    ORIGINAL_ID,
                    ORIGINAL_HOST,
                    PRIVATE_METADATA ->
                    "";
        };
    }

    /** Shortens a URL for storage by replacing the instance's own host and port with {@code *}. */
    String shorten(String value, Instance instance) {
        if (!isUrl()) {
            return value;
        }
        return value.replace("/*", "/**").replace("//" + authority(instance) + "/", "//*/");
    }

    /** Reverses {@link #shorten}. */
    String lengthen(String stored, Instance instance) {
        if (!isUrl()) {
            return stored;
        }
        return stored.replace("//*/", "//" + authority(instance) + "/").replace("/**", "/*");
    }

    /**
     * Returns whether the host in a value of this field is allowed. For example, a URL must not
     * point to loopback if the node gossips over the network. Fields that hold no host or URL
     * accept any value.
     *
     * @param node the address of the local node
     */
    boolean allows(String value, Address node) {
        if (this == IP) {
            return InstanceHostValidator.at(node).allows(value);
        }
        if (this == ORIGINAL_HOST) {
            return value.matches("[\\p{L}\\w.-]+")
                    && InstanceHostValidator.at(node).allowsUrl("http://" + value);
        }
        return !isUrl() || value.isEmpty() || InstanceHostValidator.at(node).allowsUrl(value);
    }

    private boolean isUrl() {
        return name().endsWith("_URL");
    }

    private String authority(Instance instance) {
        Map<String, String> metadata = this == HOME_URL ? Map.of() : instance.metadata();
        String host = metadata.getOrDefault(Instance.MANAGEMENT_ADDRESS, instance.host());
        String port =
                metadata.getOrDefault(
                        MetadataKeys.MANAGEMENT_PORT, String.valueOf(instance.port()));
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
