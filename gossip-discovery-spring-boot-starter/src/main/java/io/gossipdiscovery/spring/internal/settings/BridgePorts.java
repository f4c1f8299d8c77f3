package io.gossipdiscovery.spring.internal.settings;

import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the port settings of the optional {@code gossip-discovery-bridge} module without depending
 * on it.
 */
public final class BridgePorts {
    private static final String PREFIX = GossipDiscoveryProperties.PREFIX + ".bridge.";
    private static final List<String> APIS = List.of("eureka", "consul", "dns", "prometheus");

    private BridgePorts() {}

    /** Throws if a bridge port or a site link is configured, but the bridge module is missing. */
    public static void requireExtension(Environment environment) {
        List<String> set = new ArrayList<>(LinkSettings.present(environment));
        APIS.stream()
                .filter(api -> !port(environment, api).isEmpty())
                .forEach(api -> set.add(PREFIX + api));
        if (!set.isEmpty()
                && !ClassUtils.isPresent("io.gossipdiscovery.bridge.internal.Bridge", null)) {
            throw new InvalidGossipPropertyException(
                    set.get(0),
                    "is set, but the application lacks the bridge",
                    "Add the dependency io.gossipdiscovery:gossip-discovery-bridge, or remove the setting.");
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
