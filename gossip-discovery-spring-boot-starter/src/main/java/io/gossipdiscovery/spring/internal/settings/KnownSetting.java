package io.gossipdiscovery.spring.internal.settings;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A setting that the starter or one of our extensions reads.
 *
 * @param path the name below {@code gossip.discovery}. In a list of objects, {@code [*]} stands for
 *     the index
 */
record KnownSetting(String path, Shape shape) {

    /** Whether a setting is a single value, or can be followed by a list index or a map key. */
    enum Shape {
        VALUE,
        LIST,
        MAP
    }

    /**
     * The names of the settings that optional modules read. A trailing {@code []} marks a list.
     * These names are recognized even if the module is absent, because applications often share
     * their configuration.
     */
    private static final String OF_EXTENSIONS =
            """
            security.verify.bundle security.verify.name security.verify.except[]
            security.verify.allow-plaintext[]
            bridge.eureka bridge.consul bridge.dns bridge.prometheus bridge.open[] bridge.token-file
            bridge.tls-certificate bridge.tls-key bridge.copy-from[] bridge.no-probe[]
            bridge.datacenter bridge.domain
            sites.enabled sites.name sites.listen sites.address sites.weight-file
            sites.tls-certificate sites.tls-key sites.tls-trust
            sites.links[*].site sites.links[*].url[] sites.links[*].key-file
            sites.links[*].export[] sites.links[*].import[] sites.links[*].failover[]""";

    /** All settings. The starter's own come first. */
    static final List<KnownSetting> ALL = findAll();

    private static List<KnownSetting> findAll() {
        List<KnownSetting> all = new ArrayList<>();
        addComponents("", GossipDiscoveryProperties.class, all);
        Stream.of(OF_EXTENSIONS.split("\\s+"))
                .map(
                        it ->
                                new KnownSetting(
                                        it.replace("[]", ""),
                                        it.endsWith("[]") ? Shape.LIST : Shape.VALUE))
                .forEach(all::add);
        return List.copyOf(all);
    }

    private static void addComponents(String parent, Class<?> record, List<KnownSetting> all) {
        for (RecordComponent component : record.getRecordComponents()) {
            String path =
                    parent
                            + component
                                    .getName()
                                    .replaceAll("([A-Z])", "-$1")
                                    .toLowerCase(Locale.ROOT);
            Class<?> type = component.getType();
            if (type.isRecord()) {
                addComponents(path + ".", type, all);
            } else if (type == List.class) {
                Class<?> element =
                        ResolvableType.forType(component.getGenericType()).getGeneric().toClass();
                if (element.isRecord()) {
                    addComponents(path + "[*].", element, all);
                } else {
                    all.add(new KnownSetting(path, Shape.LIST));
                }
            } else {
                all.add(new KnownSetting(path, type == Map.class ? Shape.MAP : Shape.VALUE));
            }
        }
    }

    /** Returns whether the application may be less protected if this setting is not read. */
    boolean isSecurity() {
        return path.matches("security\\..*|.*\\.(key-file|token-file|tls-\\w+)");
    }

    /**
     * Returns the full property name, with {@code index} in place of the {@code *} in a path such
     * as {@code sites.links[*].url}.
     */
    ConfigurationPropertyName name(String index) {
        return ConfigurationPropertyName.of(PREFIX + "." + path.replace("*", index));
    }

    /** Returns the elements of the path, without dashes and indexes. */
    List<String> words() {
        return List.of(path.replace("-", "").replace("[*]", "").split("\\."));
    }
}
