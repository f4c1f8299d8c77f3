package io.gossipdiscovery.spring.internal.properties;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Detects properties that keep an application out of another registry, such as {@code
 * eureka.client.enabled=false}. They do not apply to gossip, so the application could get calls
 * unexpectedly.
 *
 * <p>Such a property is ambiguous. It may mean that the application should not be discovered at
 * all, or only that it has moved from the old registry to gossip. The application must therefore
 * state its intent by setting the matching gossip property.
 */
public enum OldRegistryOptOutCheck {
    /**
     * Properties that turn another registry's client off entirely, such as {@code
     * eureka.client.enabled=false}.
     */
    DISCOVERY(
            "gossip.discovery.enabled",
            "join the cluster",
            "eureka.client.enabled",
            "spring.cloud.consul.enabled",
            "spring.cloud.consul.discovery.enabled",
            "spring.cloud.nacos.discovery.enabled",
            "spring.cloud.zookeeper.enabled",
            "spring.cloud.zookeeper.discovery.enabled"),

    /**
     * Properties that turn off registration with the old registry, so that an application calls
     * other services but gets no calls itself.
     */
    REGISTRATION(
            "gossip.discovery.registration.enabled",
            "register and get calls",
            "eureka.client.register-with-eureka",
            "spring.cloud.consul.discovery.register",
            "spring.cloud.consul.service-registry.enabled",
            "spring.cloud.consul.service-registry.auto-registration.enabled",
            "spring.cloud.nacos.discovery.register-enabled",
            "spring.cloud.nacos.discovery.instance-enabled",
            "spring.cloud.zookeeper.discovery.register"),

    /**
     * Properties with which an application appears in another registry, but gets no calls until an
     * operator enables it.
     */
    INITIAL_STATUS(
            "gossip.discovery.registration.initial-status",
            "get calls at once",
            "eureka.instance.initial-status",
            "spring.cloud.zookeeper.discovery.initial-status",
            "spring.cloud.nacos.discovery.weight");

    /**
     * Matches the values that opt out of getting calls: anything that Spring converts to false, a
     * weight of zero, and statuses such as DOWN.
     */
    private static final Pattern OFF = Pattern.compile("false|off|no|0(\\.0*)?|starting|down|unknown");

    private static final Pattern OUT_OF_SERVICE = Pattern.compile("out.?of.?service");

    private static final Logger log = LoggerFactory.getLogger(OldRegistryOptOutCheck.class);

    private final String gossipProperty;
    private final String effect;
    private final List<String> properties;

    OldRegistryOptOutCheck(String gossipProperty, String effect, String... properties) {
        this.gossipProperty = gossipProperty;
        this.effect = effect;
        this.properties = List.of(properties);
    }

    /**
     * Fails if the application has opted out of another registry without setting the matching
     * gossip property. If only this machine can reach the node, it logs a warning instead.
     *
     * @throws InvalidGossipPropertyException with instructions for opting in or out of gossip
     */
    public void check(Environment environment, boolean isLoopback) {
        Binder binder = Binder.get(environment);
        if (!value(binder, gossipProperty).isEmpty() || TestIsolation.isIsolated(environment)) {
            return;
        }
        properties.stream()
                .filter(property -> OFF.matcher(value(binder, property)).matches())
                .findFirst()
                .ifPresent(property -> report(property, value(binder, property), isLoopback));
    }

    /**
     * Returns whether the application is configured to start out of service in another registry, as
     * with {@code eureka.instance.initial-status=OUT_OF_SERVICE}. Such an application is clearly
     * not meant to get calls, so the status also applies to gossip.
     */
    public static boolean isOutOfService(Environment environment) {
        Binder binder = Binder.get(environment);
        return INITIAL_STATUS.properties.stream()
                .anyMatch(it -> OUT_OF_SERVICE.matcher(value(binder, it)).matches());
    }

    private void report(String property, String value, boolean isLoopback) {
        String problem =
                "is " + value + ", but that does not apply to gossip, so this application would still " + effect;
        String fix = "If it must not %1$s, set %2$s=%4$s. If it should, set %2$s=%5$s, or remove %3$s."
                .formatted(
                        effect,
                        gossipProperty,
                        property,
                        this == INITIAL_STATUS ? "out-of-service" : "false",
                        this == INITIAL_STATUS ? "up" : "true");
        if (!isLoopback) {
            throw new InvalidGossipPropertyException(property, problem, fix);
        }
        log.warn("{} {}. {} Beyond loopback, the application would not start.", property, problem, fix);
    }

    private static String value(Binder binder, String property) {
        return binder.bind(property, String.class).orElseGet(() -> "").strip().toLowerCase(Locale.ROOT);
    }
}
