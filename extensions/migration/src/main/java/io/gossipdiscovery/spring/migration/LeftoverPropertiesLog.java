package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Logs at startup which properties of other registries are present, and which gossip properties
 * replace them. It logs no values, because URLs and tokens may be secret.
 */
final class LeftoverPropertiesLog implements SmartInitializingSingleton {
    private static final String PREFIX = "gossip.discovery";
    private static final String NO_SETTING = "see the migration guide";

    private static final Logger log = LoggerFactory.getLogger(LeftoverPropertiesLog.class);

    /**
     * Maps the properties of one registry to gossip properties.
     *
     * @param replacements one line per property, of the form {@code OLD NEW}, such as {@code
     *     client.service-url seeds}. Both names omit their prefix, and the first matching line is
     *     used. A trailing {@code .*} in NEW stands for the rest of the old name. NEW is {@code ?}
     *     if the old property affects routing but has no gossip equivalent
     */
    private record Table(
            KnownRegistry registry, String title, String prefix, String replacements) {}

    private static final List<Table> TABLES =
            List.of(
                    new Table(
                            KnownRegistry.EUREKA,
                            "Eureka",
                            "eureka",
                            """
                            client.service-url seeds
                            client.register-with-eureka registration.enabled
                            client.region region
                            client.healthcheck.enabled registration.health-group
                            instance.appname service-name
                            instance.virtual-host-name service-name
                            instance.instance-id instance-id
                            instance.hostname registration.host
                            instance.ip-address registration.host
                            instance.non-secure-port registration.port
                            instance.secure-port registration.port
                            instance.secure-port-enabled registration.scheme
                            instance.initial-status registration.initial-status
                            instance.metadata-map.zone zone
                            instance.metadata-map metadata.*"""),
                    new Table(
                            KnownRegistry.CONSUL,
                            "Consul",
                            "spring.cloud.consul.discovery",
                            """
                            register registration.enabled
                            service-name service-name
                            instance-id instance-id
                            hostname registration.host
                            ip-address registration.host
                            port registration.port
                            scheme registration.scheme
                            instance-zone zone
                            health-check-interval registration.health-check-interval
                            health-check-path registration.health-group
                            health-check-url registration.health-group
                            query-passing registration.health-group
                            heartbeat.use-actuator-health registration.health-group
                            heartbeat.actuator-health-group registration.health-group
                            tags metadata
                            default-query-tag ?
                            server-list-query-tags ?
                            datacenters ?
                            metadata metadata.*"""),
                    new Table(
                            KnownRegistry.NACOS,
                            "Nacos",
                            "spring.cloud.nacos.discovery",
                            """
                            server-addr seeds
                            namespace cluster
                            group cluster
                            register-enabled registration.enabled
                            service service-name
                            ip registration.host
                            port registration.port
                            secure registration.scheme
                            cluster-name zone
                            weight metadata.weight
                            metadata metadata.*"""),
                    new Table(
                            KnownRegistry.ZOOKEEPER,
                            "ZooKeeper",
                            "spring.cloud.zookeeper.discovery",
                            """
                            root cluster
                            register registration.enabled
                            instance-id instance-id
                            instance-host registration.host
                            instance-port registration.port
                            metadata metadata.*"""));

    private final Environment environment;

    LeftoverPropertiesLog(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Set<ConfigurationPropertyName> names = new LinkedHashSet<>();
        ConfigurationPropertySources.get(environment)
                .forEach(
                        source -> {
                            if (source instanceof IterableConfigurationPropertySource listed) {
                                listed.forEach(names::add);
                            }
                        });
        TABLES.forEach(table -> report(table, names));
    }

    private void report(Table table, Set<ConfigurationPropertyName> names) {
        ConfigurationPropertyName prefix = ConfigurationPropertyName.of(table.prefix);
        List<String> open = new ArrayList<>();
        List<String> needless = new ArrayList<>();
        for (ConfigurationPropertyName name : names) {
            if (!prefix.isAncestorOf(name)) {
                continue;
            }
            String last = name.getLastElement(ConfigurationPropertyName.Form.DASHED);
            String replacement = replacement(table, name);
            if (last.equals(RegistryMerger.ID_KEY)
                    || last.equals("enabled") && replacement.isEmpty()) {
                // Skip our generated instance id and the old client's "enabled" flag.
                continue;
            }
            if (replacement.isEmpty() || names.stream().anyMatch(it -> isBelow(replacement, it))) {
                needless.add(name.toString());
            } else {
                open.add(name + " -> " + replacement + hint(replacement));
            }
        }
        String title = table.title;
        if (table.registry.isUsed(environment)) {
            if (!open.isEmpty()) {
                log.info(
                        "Gossip does not read these properties of {}. Copy those that must apply to it too: {}",
                        title,
                        sorted(open));
            }
            return;
        }
        if (!open.isEmpty()) {
            log.warn(
                    "These properties have no effect without the client of {}. Replace or remove them: {}",
                    title,
                    sorted(open));
        }
        if (!needless.isEmpty()) {
            log.info(
                    "These properties have no effect without the client of {}. You can remove them: {}",
                    title,
                    sorted(needless));
        }
    }

    /** Returns the full name of the property that replaces this one, or "" if none is needed. */
    private static String replacement(Table table, ConfigurationPropertyName name) {
        for (String line : table.replacements.split("\n")) {
            String[] oldAndNew = line.split(" ");
            String old = table.prefix + "." + oldAndNew[0];
            if (isBelow(old, name) && oldAndNew[1].equals("?")) {
                return NO_SETTING;
            }
            if (isBelow(old, name)) {
                String rest = name.subName(old.split("\\.").length).toString();
                return PREFIX
                        + "."
                        + oldAndNew[1].replace(
                                ".*", rest.isEmpty() || rest.startsWith("[") ? rest : "." + rest);
            }
        }
        return "";
    }

    /**
     * Returns a hint about the expected value of a gossip property, if the old registry's value
     * cannot simply be copied. Otherwise, returns an empty string.
     */
    private static String hint(String replacement) {
        return switch (replacement) {
            case PREFIX + ".seeds" ->
                    " (host:port of other applications, not needed on one machine)";
            case PREFIX + ".registration.health-group" -> " (the name of a health group)";
            case PREFIX + ".instance-id" -> " (rarely needed, because the default is unique)";
            case PREFIX + ".registration.scheme" -> " (http or https)";
            default -> "";
        };
    }

    private static boolean isBelow(String prefix, ConfigurationPropertyName name) {
        ConfigurationPropertyName parent = ConfigurationPropertyName.adapt(prefix, '.');
        return parent.equals(name) || parent.isAncestorOf(name);
    }

    private static String sorted(List<String> lines) {
        return lines.stream().sorted().collect(Collectors.joining(", "));
    }
}
