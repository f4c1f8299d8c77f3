package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the port properties of the optional {@code gossip-discovery-bridge} module without
 * depending on it.
 */
public final class BridgePorts {
    private static final String PREFIX = GossipDiscoveryProperties.PREFIX + ".bridge.";
    private static final List<String> APIS = List.of("eureka", "consul", "dns", "prometheus");

    private BridgePorts() {}

    /** Throws if a bridge port or a link to a site is configured, but its module is missing. */
    public static void requireExtension(Environment environment) {
        require(
                "sites",
                "io.gossipdiscovery.sites.internal.LinkNode",
                LinkPropertiesCheck.present(environment));
        require("bridge", "io.gossipdiscovery.bridge.internal.Bridge", present(environment));
    }

    /** Returns the properties that set a port. */
    static List<String> present(Environment environment) {
        return APIS.stream()
                .filter(api -> !port(environment, api).isEmpty())
                .map(api -> PREFIX + api)
                .toList();
    }

    private static void require(String module, String className, List<String> settings) {
        if (!settings.isEmpty() && !ClassUtils.isPresent(className, null)) {
            throw new InvalidGossipPropertyException(
                    settings.get(0),
                    "is set, but the application lacks the %s module".formatted(module),
                    "Add the dependency io.gossipdiscovery:gossip-discovery-%s, or remove the property."
                            .formatted(module));
        }
    }

    /**
     * Disables fixed bridge ports in a test, so that it does not open those configured for
     * production. Port 0 is still allowed.
     */
    static void turnOffFixedOnes(ConfigurableEnvironment environment) {
        Map<String, Object> off = new HashMap<>();
        for (String api : APIS) {
            if (!port(environment, api).matches("0?")) {
                off.put(PREFIX + api, "");
                off.put(PREFIX + "open", "");
            }
        }
        if (!off.isEmpty()) {
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("gossipDiscoveryTestBridge", off));
        }
    }

    private static String port(Environment environment, String api) {
        return Binder.get(environment).bind(PREFIX + api, String.class).orElseGet(() -> "").strip();
    }
}
