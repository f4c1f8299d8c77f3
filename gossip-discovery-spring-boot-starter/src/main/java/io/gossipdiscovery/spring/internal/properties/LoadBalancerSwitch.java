package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties;
import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** The property that switches the load balancer of the module for calls on. */
public final class LoadBalancerSwitch {

    private static final String PREFIX = GossipDiscoveryProperties.PREFIX + ".load-balancer.";

    public static final String PROPERTY = PREFIX + "enabled";

    private LoadBalancerSwitch() {}

    public static boolean isOn(Environment environment) {
        return Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(false);
    }

    /** Stops the start if a setting of the load balancer would be ignored, because the load balancer is off. */
    public static void requireIfConfigured(Environment environment) {
        for (String name : List.of("fallback", "ejection-time", "choice")) {
            if (!isOn(environment) && StringUtils.hasText(environment.getProperty(PREFIX + name))) {
                throw new InvalidGossipPropertyException(
                        PREFIX + name,
                        "is set, but it needs the load balancer of gossip-discovery-calls, which is off",
                        "Add that dependency and set " + PROPERTY + "=true, or remove " + PREFIX + name + ".");
            }
        }
    }
}
