package io.gossipdiscovery.spring;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.spring.internal.node.ConfigMapping;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.commons.util.InetUtilsProperties;

/** Binds properties like Spring Boot. */
public final class Settings {
    private Settings() {}

    /** Returns the configuration of a node that has the given {@linkplain #of properties}. */
    public static NodeConfig config(String... pairs) {
        return ConfigMapping.toConfig(of(pairs), new InetUtilsProperties());
    }

    /** Binds pairs of the form {@code name=value}, where the name has no prefix. */
    public static GossipDiscoveryProperties of(String... pairs) {
        Map<String, String> map = new LinkedHashMap<>();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            map.put(GossipDiscoveryProperties.PREFIX + "." + pair.substring(0, equals), pair.substring(equals + 1));
        }
        return new Binder(new MapConfigurationPropertySource(map))
                .bindOrCreate(GossipDiscoveryProperties.PREFIX, GossipDiscoveryProperties.class);
    }
}
