package io.gossipdiscovery.spring.internal.properties;

import static io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/**
 * Warns of the properties of another registry that describe the registration, and whose replacement
 * is not set. It names no values, because they may be secret.
 */
public final class LeftoverProperties {

    private static final Logger log = LoggerFactory.getLogger(LeftoverProperties.class);

    private static final ConfigurationPropertyName METADATA = ConfigurationPropertyName.of(PREFIX + ".metadata");

    /** The default scheme, and the hosts that are the default on one machine and that stop the start on several. */
    private static final Set<String> NEED_NO_REPLACEMENT = Set.of("http", "localhost", "127.0.0.1");

    private final Binder binder;
    private final Set<ConfigurationPropertyName> names = new HashSet<>();
    private final List<String> found = new ArrayList<>();

    private LeftoverProperties(Environment environment) {
        binder = Binder.get(environment);
        ConfigurationPropertySources.get(environment).forEach(source -> {
            if (source instanceof IterableConfigurationPropertySource listed) {
                listed.forEach(names::add);
            }
        });
    }

    /** Logs one warning if there are such properties. */
    public static void check(Environment environment) {
        List<String> found = find(environment);
        if (!found.isEmpty()) {
            log.warn(
                    "Gossip registers this application without these properties of another registry. If they still matter, set their replacements below {}: {}",
                    PREFIX,
                    String.join(", ", found));
        }
    }

    /** Returns a text such as {@code eureka.instance.hostname -> registration.host} for each. */
    static List<String> find(Environment environment) {
        LeftoverProperties it = new LeftoverProperties(environment);

        String eureka = "eureka.instance.";
        it.value(eureka + (it.isSet(eureka + "prefer-ip-address") ? "ip-address" : "hostname"), "registration.host");
        it.value(
                eureka + (it.isSet(eureka + "secure-port-enabled") ? "secure-port" : "non-secure-port"),
                "registration.port");
        it.value(eureka + "secure-port-enabled", "registration.scheme");
        it.value(eureka + "virtual-host-name", "service-name");
        it.value(eureka + "appname", "service-name");
        it.metadata(eureka + "metadata-map");

        String consul = "spring.cloud.consul.discovery.";
        it.value(consul + (it.isSet(consul + "prefer-ip-address") ? "ip-address" : "hostname"), "registration.host");
        it.value(consul + "port", "registration.port");
        it.value(consul + "scheme", "registration.scheme");
        it.value(consul + "service-name", "service-name");
        it.value(consul + "instance-zone", "zone");
        it.metadata(consul + "metadata");

        String nacos = "spring.cloud.nacos.discovery.";
        it.value(nacos + "ip", "registration.host");
        it.value(nacos + "port", "registration.port");
        it.value(nacos + "secure", "registration.scheme");
        it.value(nacos + "service", "service-name");
        it.value(nacos + "cluster-name", "zone");
        it.value(nacos + "weight", "metadata.weight");
        it.metadata(nacos + "metadata");

        it.partition(nacos + "namespace", "public");
        it.partition(nacos + "group", "DEFAULT_GROUP");
        it.partition(consul + "default-query-tag", "");
        it.partition("spring.cloud.zookeeper.discovery.root", "/services");
        return it.found;
    }

    private void value(String old, String replacement) {
        String value = valueOf(old);
        boolean isDefault = NEED_NO_REPLACEMENT.contains(value)
                || value.equalsIgnoreCase(valueOf("spring.application.name")) && replacement.equals("service-name");
        if (isSet(old) && !isDefault && !isSet(PREFIX + "." + replacement)) {
            found.add(old + " -> " + replacement);
        }
    }

    /**
     * Checks a property that kept instances apart. The cluster name counts as its replacement only
     * if it contains the old value, because a developer's instance usually has that of the shared
     * configuration.
     */
    private void partition(String old, String usual) {
        String value = valueOf(old);
        String name = value.substring(value.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        if (isSet(old)
                && !value.equals(usual)
                && !valueOf(PREFIX + ".cluster").toLowerCase(Locale.ROOT).contains(name)) {
            found.add(old + " -> cluster (it no longer keeps this instance apart from the others of its cluster)");
        }
    }

    /** Names no keys, because Spring Boot changes their spelling in the name of a property. */
    private void metadata(String old) {
        ConfigurationPropertyName map = ConfigurationPropertyName.of(old);
        if (!names.contains(METADATA.append("zone"))) {
            value(old + ".zone", "zone");
        }
        boolean lacksEntry = names.stream()
                .filter(map::isAncestorOf)
                .map(it -> METADATA.append(it.subName(map.getNumberOfElements())))
                .filter(it -> !it.equals(METADATA.append("zone")) && !it.equals(METADATA.append(RegistryMerger.ID_KEY)))
                .anyMatch(it -> !names.contains(it));
        if (lacksEntry) {
            found.add(old + ".* -> metadata.* (with the same keys)");
        }
    }

    private boolean isSet(String property) {
        String value = valueOf(property);
        return !value.isBlank() && !value.equalsIgnoreCase("false");
    }

    private String valueOf(String property) {
        return binder.bind(property, String.class).orElseGet(() -> "");
    }
}
