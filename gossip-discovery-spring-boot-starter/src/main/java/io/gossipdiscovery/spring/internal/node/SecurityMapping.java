package io.gossipdiscovery.spring.internal.node;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.transport.encryption.KeySource;
import io.gossipdiscovery.spring.internal.properties.InvalidGossipPropertyException;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.Mode;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps and validates the encryption properties. Error messages never contain a configured key. */
final class SecurityMapping {
    /** A placeholder that Spring has left in a value, because it found no such property. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w.-]+)}");

    private SecurityMapping() {}

    static SecurityConfig toConfig(GossipDiscoveryProperties.Security set) {
        String keyFile = set.keyFile() == null ? "" : set.keyFile();
        set.key().forEach(key -> requireResolved("security.key", key));
        requireResolved("security.key-file", keyFile);

        return explained(
                PREFIX + ".security",
                () -> new SecurityConfig(SecurityMode.valueOf(set.mode().name()), set.key(), keyFile));
    }

    /** Reads the keys, so that the application does not start with an invalid one. Only a client may have read-only keys. */
    static void requireValidKeys(NodeConfig config, Mode mode) {
        boolean isFile = !config.security().keyFile().isBlank();
        KeySource keys = new KeySource(config);
        String property = PREFIX + (isFile ? ".security.key-file" : ".security.key");
        explained(
                config.security().usesUserKey() ? "The key in the home directory" : property,
                mode == Mode.CLIENT ? keys::readForClient : keys::read);
    }

    private static void requireResolved(String property, String value) {
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            String name = placeholder.group(1);
            throw new InvalidGossipPropertyException(
                    PREFIX + "." + property,
                    "refers to ${" + name + "}, but " + name + " is not set",
                    "Set "
                            + name
                            + " as in the other applications of the cluster. With another key, this"
                            + " application cannot join them.");
        }
    }

    /** Runs {@code creation}. If it rejects a value, throws an error that names the property. */
    private static <T> T explained(String property, Supplier<T> creation) {
        try {
            return creation.get();
        } catch (IllegalArgumentException e) {
            throw new InvalidGossipPropertyException(property, "is invalid", String.valueOf(e.getMessage()));
        }
    }
}
