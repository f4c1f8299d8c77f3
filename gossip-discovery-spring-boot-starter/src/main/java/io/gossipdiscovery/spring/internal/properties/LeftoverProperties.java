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
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Warns of the properties of another registry that describe the registration, and whose replacement
 * is not set. It names no values, because they may be secret.
 */
public final class LeftoverProperties {

    private static final Logger log = LoggerFactory.getLogger(LeftoverProperties.class);

    private static final String NAME = "spring.application.name";
    private static final String SERVICE_NAME = PREFIX + ".service-name";
    private static final ConfigurationPropertyName METADATA = ConfigurationPropertyName.of(PREFIX + ".metadata");

    /** The default scheme, and the hosts that are the default on one machine and that stop the start on several. */
    private static final Set<String> NEED_NO_REPLACEMENT = Set.of("http", "localhost", "127.0.0.1");

    private static final String CONSUL_CLIENT = "org.springframework.cloud.consul.discovery.ConsulDiscoveryClient";

    private final Binder binder;
    private final Set<ConfigurationPropertyName> names = new HashSet<>();
    private final List<String> found = new ArrayList<>();

    private LeftoverProperties(Environment environment) {
        binder = Binder.get(environment);
        UnboundProperty.sourcesOf(environment).forEach(source -> source.forEach(names::add));
    }

    /**
     * Logs one warning if there are such properties.
     *
     * @param isSecure whether the application registers with TLS
     */
    public static void check(Environment environment, boolean isSecure) {
        List<String> found = find(environment, isSecure);
        if (!found.isEmpty()) {
            log.warn(
                    "Gossip registers this application without these properties of another registry. If they still matter, set their replacements below {}: {}",
                    PREFIX,
                    String.join(", ", found));
        }
    }

    /** Returns a text such as {@code eureka.instance.hostname -> registration.host} for each. */
    static List<String> find(Environment environment, boolean isSecure) {
        LeftoverProperties it = new LeftoverProperties(environment);

        String eureka = "eureka.instance.";
        it.value(eureka + (it.isSet(eureka + "prefer-ip-address") ? "ip-address" : "hostname"), "registration.host");
        it.value(
                eureka + (it.isSet(eureka + "secure-port-enabled") ? "secure-port" : "non-secure-port"),
                "registration.port");
        it.value(eureka + "secure-port-enabled", "registration.scheme");
        it.value(eureka + "virtual-host-name", "service-name");
        it.appname(eureka);
        if (isSecure && !it.isSet(eureka + "secure-port-enabled")) {
            it.plainPort(eureka + "non-secure-port");
        }
        it.metadata(eureka + "metadata-map");

        String consul = "spring.cloud.consul.discovery.";
        it.value(consul + (it.isSet(consul + "prefer-ip-address") ? "ip-address" : "hostname"), "registration.host");
        it.value(consul + "port", "registration.port");
        it.value(consul + "scheme", "registration.scheme");
        if (isSecure && !it.valueOf(consul + "scheme").equalsIgnoreCase("https")) {
            it.plainPort(consul + "port");
        }
        it.consulName(consul);
        it.value(consul + "instance-zone", "zone");
        it.value(consul + "health-check-path", "registration.health-check-path");
        it.value(consul + "health-check-url", "registration.health-check-path");
        it.metadata(consul + "metadata");

        String nacos = "spring.cloud.nacos.discovery.";
        it.value(nacos + "ip", "registration.host");
        it.value(nacos + "port", "registration.port");
        it.value(nacos + "secure", "registration.scheme");
        it.value(nacos + "service", "service-name");
        it.value(nacos + "cluster-name", "zone");
        it.value(nacos + "weight", "metadata.weight");
        it.metadata(nacos + "metadata");

        String zookeeper = "spring.cloud.zookeeper.discovery.";
        it.value(zookeeper + "instance-host", "registration.host");
        it.value(
                zookeeper + (it.isSet(zookeeper + "instance-ssl-port") ? "instance-ssl-port" : "instance-port"),
                "registration.port");
        it.metadata(zookeeper + "metadata");

        it.partition(nacos + "namespace", "public");
        it.partition(nacos + "group", "DEFAULT_GROUP");
        it.partition(consul + "default-query-tag", "");
        it.partition(zookeeper + "root", "/services");
        return it.found;
    }

    private void value(String old, String replacement) {
        String value = valueOf(old);
        boolean isDefault = NEED_NO_REPLACEMENT.contains(value)
                || value.equalsIgnoreCase(valueOf(NAME)) && replacement.equals("service-name");
        if (isSet(old) && !isDefault && !isSet(PREFIX + "." + replacement)) {
            found.add(old + " -> " + replacement);
        }
    }

    /** Eureka's callers use the virtual host name, whose default is {@code spring.application.name}, and not {@code appname}. */
    private void appname(String eureka) {
        String called = valueOr(eureka + "virtual-host-name", NAME);
        String appname = valueOf(eureka + "appname");
        if (!called.isBlank()
                && !appname.isBlank()
                && !called.equalsIgnoreCase(appname)
                && appname.equalsIgnoreCase(valueOf(SERVICE_NAME))) {
            found.add(eureka + "appname -> nothing (callers do not use that name, so service-name must not have it)");
        }
    }

    /** Consul's client replaces each run of characters other than letters and digits by a hyphen. */
    private void consulName(String consul) {
        String source = isSet(consul + "service-name") ? consul + "service-name" : NAME;
        String called = valueOf(source).replaceAll("[^\\p{L}\\p{Nd}]+", "-");
        boolean isFromConsul = ClassUtils.isPresent(CONSUL_CLIENT, null)
                || names.stream().anyMatch(ConfigurationPropertyName.of("spring.cloud.consul")::isAncestorOf);
        if (called.equals(valueOf(source))) {
            value(consul + "service-name", "service-name");
        } else if (isFromConsul && !called.equalsIgnoreCase(valueOr(SERVICE_NAME, NAME))) {
            found.add(source
                    + " -> service-name (with hyphens for dots and other signs, as callers have used it with Consul)");
        }
    }

    /** Both registries assume plain HTTP, even if the web server has TLS on another port. */
    private void plainPort(String old) {
        if (isSet(old) && !valueOf(old).equals(valueOf("server.port")) && !isSet(PREFIX + ".registration.scheme")) {
            found.add(old + " -> registration.scheme (http, unless that port has TLS)");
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

    private String valueOr(String property, String fallback) {
        return valueOf(isSet(property) ? property : fallback);
    }

    private String valueOf(String property) {
        return binder.bind(property, String.class).orElseGet(() -> "");
    }
}
