package io.gossipdiscovery.internal.config;

/**
 * A setting that a message tells its reader to change. Each front end spells it in its own way, through {@link
 * NodeConfig#names}, for example as a Spring property or as an option of the agent.
 */
public enum SettingName {
    CLUSTER("cluster"),
    SEEDS("seeds"),
    BIND_ADDRESS("bind.address"),
    BIND_PORT("bind.port"),
    ADVERTISE_ADDRESS("advertise.address"),
    ADVERTISE_PORT("advertise.port"),
    KEY("security.key"),
    KEY_FILE("security.key-file"),
    NO_ENCRYPTION("security.mode=none"),
    INSTANCE_ADDRESS("registration.host and port"),
    CLIENT_MODE("mode=client"),
    JOIN_REQUIRED("join.required"),
    SHUTDOWN_GRACE("shutdown.grace");

    private final String property;

    SettingName(String property) {
        this.property = property;
    }

    /** Returns the Spring property below {@code gossip.discovery}. */
    public String property() {
        return property;
    }
}
